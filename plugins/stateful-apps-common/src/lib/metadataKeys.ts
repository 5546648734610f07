/** Matches the keys whose prefix is one of these domains, or a subdomain. */
function inDomains(domains: string): RegExp {
  const names = domains.trim().split(/\s+/).join('|').replaceAll('.', '\\.');
  return new RegExp(`^(?:[^/]+\\.)?(?:${names})/`);
}

const TRACKING = inDomains(`
  argoproj.io fluxcd.io meta.helm.sh kapp.k14s.io config.k8s.io tanka.dev
  applyset.kubernetes.io objectset.rio.cattle.io configsync.gke.io qbec.io
  configmanagement.gke.io skaffold.dev spinnaker.io werf.io`);

const CONTROLLERS = inDomains(`
  stateful-apps.io statefulset.kubernetes.io apps.kubernetes.io pv.kubernetes.io
  volume.kubernetes.io volume.beta.kubernetes.io volume.alpha.kubernetes.io
  storage.kubernetes.io kubectl.kubernetes.io`);
const CONTROLLER_KEYS =
  /^(?:controller-revision-hash$|pod-template-hash$|helm\.sh\/(?!chart$))/;

/** These tools find their own snapshots by label, also to delete them. */
const BACKUP_TOOLS = inDomains('velero.io kasten.io snapscheduler.backube');

const INJECTORS = inDomains(`
  azure.workload.identity iam.amazonaws.com eks.amazonaws.com iam.gke.io
  pod-identity.alibabacloud.com spiffe.io vault.hashicorp.com istio.io dapr.io
  vault.security.banzaicloud.io admission.datadoghq.com cni.cncf.io gke-gcsfuse`);
const INJECTOR_KEYS = /inject|^aadpodidbinding$/i;

/** Whether a label or annotation asks for a sidecar, a Secret or a cloud identity. An opt-out does not. */
export function requestsInjection(key: string, value: string): boolean {
  return (
    (INJECTORS.test(key) || INJECTOR_KEYS.test(key)) &&
    !['false', 'disabled', 'none'].includes(value)
  );
}

/** Why a label or annotation is neither copied to another object nor a default, as a clause. */
export function whyReserved(key: string): string | undefined {
  if (TRACKING.test(key)) return 'a GitOps tool tracks its objects by it';
  if (CONTROLLERS.test(key) || CONTROLLER_KEYS.test(key))
    return 'it is reserved for Kubernetes, Helm or this plugin';
  return undefined;
}

/** Whether an app's label or annotation may be copied. Only an administrator extends a policy's exemption to other objects. */
export function isCopyable(key: string, value: string): boolean {
  return (
    !whyReserved(key) &&
    !requestsInjection(key, value) &&
    !BACKUP_TOOLS.test(key) &&
    !/exempt|bypass|gatekeeper\.sh\/|kyverno\.io\/|polic.*(?:skip|ignore|except)|(?:skip|ignore).*polic/i.test(
      key,
    )
  );
}

/** Whether a label names an app by convention, so that tools may select by it without this plugin knowing. */
export function namesApp(key: string): boolean {
  return /^(?:app|k8s-app|application|name|release|cluster-name|app\.kubernetes\.io\/(?:name|instance))$/.test(
    key,
  );
}

const SUFFIX = '-auxiliary';

/** The value that a selecting label has on an object that only accompanies the app. */
export function auxiliaryValue(value: string): string {
  return value.endsWith(SUFFIX)
    ? value
    : `${value.slice(0, 63 - SUFFIX.length) || 'app'}${SUFFIX}`;
}

/** Reverses `auxiliaryValue`. A value that it had to cut is restored only from `known`. */
export function originalLabels(
  labels: Readonly<Record<string, string>>,
  known: Readonly<Record<string, string>> = {},
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [
      key,
      Object.hasOwn(known, key) && auxiliaryValue(known[key]) === value
        ? known[key]
        : value.replace(new RegExp(`${SUFFIX}$`), ''),
    ]),
  );
}
