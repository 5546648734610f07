import {
  AppOptions,
  grantFix,
  HTML_VOLUMES,
  isAdmissionOutage,
  isPolicyDenial,
  isQuotaExceeded,
  isUnprivileged,
  NAME_THE_POLICY,
  PreflightFinding,
  replicasOf,
} from '../../common';
import { addsNoPod, schedulesNoPod } from './changes';
import { statefulSetExists } from './existingObjects';
import { AdmissionFacts, PreflightFacts } from './PreflightFacts';

const ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce';
const WARN_LABEL = 'pod-security.kubernetes.io/warn';
const UID_RANGE_ANNOTATION = 'openshift.io/sa.scc.uid-range';

const POD_SECURITY = /violates? PodSecurity/;
const OPENSHIFT_SCC = /security context constraint/;

const USE_RESTRICTED =
  'Set `podSecurity` to `restricted` ("Pod security" in the form), or choose another namespace.';
const USE_ARBITRARY_UID =
  'Set `podSecurity` to `arbitrary-uid` ("Pod security" in the form).';
const CHECK_EVENTS = 'If no pod appears, check the events of the StatefulSet.';
const ALLOW_POD_DRY_RUN = `An exact check requires another role in this namespace. ${grantFix('create-preflight', {})}.`;

function finding(
  level: PreflightFinding['level'],
  sentence: string,
  next?: string,
): PreflightFinding {
  return { check: 'admission', level, sentence, ...(next && { next }) };
}

/** How to get an object past the rule that rejected it. */
export function fixForPolicy(kind: string, isNewApp: boolean): string {
  const isClaim = kind === 'PersistentVolumeClaim';
  const settings =
    '`statefulApps.defaultLabels` or `statefulApps.defaultAnnotations`';
  const existing = isClaim
    ? 'create the PVC with it yourself, because PVC templates are immutable'
    : 'add it with kubectl';
  const metadata = isNewApp
    ? `an administrator can add it to ${settings}`
    : `${existing}. Only new apps get ${settings}`;
  const inputs =
    (isClaim && 'change the size or StorageClass, or ') ||
    (['Pod', 'StatefulSet'].includes(kind) &&
      "set the input that it concerns (such as `resources`, `image` or Consul's `readinessProbe`), or ");
  return `If the rule requires a label or annotation, ${metadata}. For another rule, ${inputs || ''}choose another namespace.`;
}

function fixFor(facts: PreflightFacts, kind: string, message: string): string {
  if (isQuotaExceeded(message))
    return 'Request fewer `resources` or less storage, raise the ResourceQuota, or choose another namespace.';
  if (OPENSHIFT_SCC.test(message)) return USE_ARBITRARY_UID;
  if (POD_SECURITY.test(message)) return USE_RESTRICTED;
  const fix = fixForPolicy(kind, !statefulSetExists(facts));
  return kind !== 'StatefulSet' && isPolicyDenial(message)
    ? `${fix} ${NAME_THE_POLICY}`
    : fix;
}

function meetsRestricted(options: AppOptions): boolean {
  return options.kind === 'consul'
    ? isUnprivileged(options)
    : options.podSecurity !== undefined;
}

/** The API server ran the pod through its whole admission chain. */
function podFindings(
  facts: PreflightFacts,
  pod: Exclude<AdmissionFacts['pod'], { outcome: 'unknown' }>,
): PreflightFinding[] {
  const { ref, options } = facts.request;
  if (pod.outcome === 'rejected') {
    // A replaced pod frees its share of the quota first; the dry run does not.
    const mayFit = isQuotaExceeded(pod.message) && addsNoPod(facts);
    return [
      finding(
        mayFit ? 'warning' : 'refusal',
        `Namespace ${ref.namespace} rejects a new pod of this app: ${pod.message}`,
        fixFor(facts, 'Pod', pod.message),
      ),
    ];
  }
  if (options.podSecurity === 'arbitrary-uid' && !pod.hasUid) {
    return [unassignedUid(facts, true)];
  }
  return [finding('pass', `Namespace ${ref.namespace} admits the app's pods.`)];
}

/** The default images start as root, which `runAsNonRoot` forbids. Another image may name a user of its own. */
function unassignedUid(
  { request: { ref, options } }: PreflightFacts,
  isCertain: boolean,
): PreflightFinding {
  const startsAsRoot =
    /^(docker\.io\/)?(library\/)?(nginx|hashicorp\/consul)([:@]|$)/.test(
      options.image,
    );
  return finding(
    isCertain && startsAsRoot ? 'refusal' : 'warning',
    `Namespace ${ref.namespace} ${
      isCertain ? 'assigns no UID' : 'is not known to assign a UID'
    } to pods. Without a UID, an image that starts as root does not run with \`arbitrary-uid\`.`,
    'Set `podSecurity` to `restricted`, unless the platform assigns UIDs as OpenShift does.',
  );
}

/**
 * Without a pod dry run, Pod Security shows only as a warning on the
 * StatefulSet. That warning follows the `warn` level, which defaults to the
 * `enforce` level, so the labels determine whether it means a rejection.
 */
function inferredFindings(
  facts: PreflightFacts,
  { statefulSet, labels, annotations }: AdmissionFacts,
): PreflightFinding[] {
  const { ref, options } = facts.request;
  const warnings = 'warnings' in statefulSet ? statefulSet.warnings : undefined;
  const violation = warnings?.find(text => POD_SECURITY.test(text));
  const wasEvaluated =
    warnings && (labels[WARN_LABEL] ?? 'restricted') === 'restricted';
  const violates = wasEvaluated ? violation : !meetsRestricted(options);
  const findings: PreflightFinding[] = [];
  if (labels[ENFORCE_LABEL] === 'restricted' && violates) {
    findings.push(
      finding(
        'refusal',
        `Namespace ${ref.namespace} enforces Pod Security \`restricted\` and rejects the app's pods${violation ? `: they ${violation}` : '.'}`,
        USE_RESTRICTED,
      ),
    );
  } else if (violation) {
    findings.push(
      finding(
        'warning',
        `The app's pods ${violation}. They do not start if the cluster enforces this level.`,
        `${USE_RESTRICTED} ${ALLOW_POD_DRY_RUN}`,
      ),
    );
  }
  const isOpenShift = UID_RANGE_ANNOTATION in annotations;
  const isArbitrary = options.podSecurity === 'arbitrary-uid';
  if (isArbitrary && !isOpenShift) findings.push(unassignedUid(facts, false));
  if (isOpenShift && !isArbitrary) {
    findings.push(
      finding(
        'warning',
        `OpenShift assigns the UIDs in namespace ${ref.namespace}. Pods that need root or a fixed UID start only with the anyuid or nonroot SCC.`,
        `${USE_ARBITRARY_UID} ${ALLOW_POD_DRY_RUN}`,
      ),
    );
  }
  return findings;
}

function allFindings(
  facts: PreflightFacts,
  admission: AdmissionFacts,
): PreflightFinding[] {
  const { statefulSet, pod } = admission;
  const [outage] = [pod, statefulSet].flatMap(it =>
    it.outcome === 'rejected' && isAdmissionOutage(it.message)
      ? it.message
      : [],
  );
  // The controller retries, so a new app only starts late. An existing one would lose each pod that it replaces.
  if (
    outage &&
    (statefulSet.outcome !== 'rejected' ||
      isAdmissionOutage(statefulSet.message))
  ) {
    return [
      finding(
        facts.current ? 'refusal' : 'warning',
        `The API server rejects new pods at the moment: ${outage}`,
        'Fix that first: a pod that is replaced does not return until then.',
      ),
      ...inferredFindings(facts, admission),
    ];
  }
  if (statefulSet.outcome === 'rejected') {
    return [
      finding(
        'refusal',
        `Namespace ${facts.request.ref.namespace} rejects the StatefulSet: ${statefulSet.message}`,
        fixFor(facts, 'StatefulSet', statefulSet.message),
      ),
    ];
  }
  if (pod.outcome !== 'unknown') return podFindings(facts, pod);
  const findings = inferredFindings(facts, admission);
  if (findings.length > 0 || statefulSet.outcome !== 'unknown') return findings;
  return [
    finding(
      'unknown',
      `Admission could not be checked: ${statefulSet.message}`,
      CHECK_EVENTS,
    ),
  ];
}

/** Whether the controller must create a PVC. A replica reuses the PVC that has its name. */
function needsClaim(facts: PreflightFacts): boolean {
  const {
    request: { ref, options },
    claims,
  } = facts;
  if (addsNoPod(facts)) return false;
  const volume = options.kind === 'consul' ? 'data' : HTML_VOLUMES.html;
  const existing = claims?.known ? claims.items.map(it => it.name) : [];
  return Array.from(
    { length: replicasOf(options) },
    (_, ordinal) => `${volume}-${ref.name}-${ordinal}`,
  ).some(name => !existing.includes(name));
}

/** The controller creates no pod whose PVC is rejected. */
function claimFindings(
  facts: PreflightFacts,
  { claim }: AdmissionFacts,
): PreflightFinding[] {
  if (claim?.outcome !== 'rejected' || !needsClaim(facts)) return [];
  const sentence = `Namespace ${facts.request.ref.namespace} rejects a new PVC of this app, so its pod cannot be created: ${claim.message}`;
  return [
    isAdmissionOutage(claim.message)
      ? finding('warning', sentence, 'Kubernetes retries until that is fixed.')
      : finding(
          'refusal',
          sentence,
          fixFor(facts, 'PersistentVolumeClaim', claim.message),
        ),
  ];
}

/** The StatefulSet of a new app is written even if none of its pods can exist, so a skipped dry run is reported. */
function uncheckedFindings(
  facts: PreflightFacts,
  { pod, claim }: AdmissionFacts,
  found: readonly PreflightFinding[],
): PreflightFinding[] {
  const isReported = found.some(it =>
    ['refusal', 'unknown'].includes(it.level),
  );
  if (isReported || statefulSetExists(facts)) return [];
  const skipped = Object.entries({
    pods: found.length === 0 ? pod : undefined,
    PVCs: needsClaim(facts) ? claim : undefined,
  }).flatMap(([kind, it]) =>
    it?.outcome === 'unknown' ? { kind, ...it } : [],
  );
  if (skipped.length === 0) return [];
  const [{ message }] = skipped;
  const isDenied = /cannot create resource/.test(message);
  return [
    finding(
      'unknown',
      `Admission of the app's ${skipped.map(it => it.kind).join(' and ')} was not checked: ${
        isDenied ? 'permission denied for the dry run.' : message
      }`,
      isDenied ? `${CHECK_EVENTS} ${ALLOW_POD_DRY_RUN}` : CHECK_EVENTS,
    ),
  ];
}

/** What admission control would do with the app's StatefulSet, pods and PVCs. */
export function admissionFindings(facts: PreflightFacts): PreflightFinding[] {
  const { admission, namespace } = facts;
  if (namespace.state === 'missing' && namespace.mayCreate) {
    const sentence =
      'Admission was not checked, because the namespace does not exist yet.';
    return [finding('unknown', sentence, CHECK_EVENTS)];
  }
  if (!admission) return [];
  const findings = [
    ...allFindings(facts, admission),
    ...claimFindings(facts, admission),
  ];
  findings.push(...uncheckedFindings(facts, admission, findings));
  // Running pods are not admitted again, so an earlier request still succeeds.
  if (!schedulesNoPod(facts)) return findings;
  return findings.map(each =>
    each.level === 'refusal' ? { ...each, level: 'warning' } : each,
  );
}
