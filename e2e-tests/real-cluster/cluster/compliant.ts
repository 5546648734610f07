import { TEAM_LABEL } from './admissionRules';
import { Kubectl } from './Kubectl';
import { manifest } from './manifest';

type Manifest = Record<string, any>;

/** The label of the tests' own manifests. It differs from the configured default, which an app's own value overrides. */
const OWN_LABELS = { [TEAM_LABEL]: 'shop' };

/** Without a request, the scheduler would reserve the whole limit. */
export const RESOURCES = {
  requests: { memory: '16Mi' },
  limits: { memory: '1Gi' },
};

/** A liveness probe that changes neither when a pod is ready nor when it restarts. */
export const IDLE_PROBE = {
  exec: { command: ['true'] },
  initialDelaySeconds: 86_400,
};

function addLabel({ metadata }: Manifest): void {
  metadata.labels = { ...metadata.labels, ...OWN_LABELS };
}

function completePod(pod: Manifest): void {
  addLabel(pod);
  const { containers, initContainers = [] } = pod.spec;
  for (const container of [...containers, ...initContainers]) {
    const { requests, limits } = container.resources ?? {};
    container.resources = {
      requests: { ...RESOURCES.requests, ...requests },
      limits: { ...RESOURCES.limits, ...limits },
    };
  }
  for (const container of containers) {
    if (!container.readinessProbe) container.livenessProbe ??= IDLE_PROBE;
  }
}

/** Copies of these objects, with what the default admission rules require. A bare pod's owner is its namespace. */
export async function compliant(
  kubectl: Kubectl,
  namespace: string,
  objects: Manifest[],
): Promise<Manifest[]> {
  const copies = objects.map(object => structuredClone(object));
  for (const object of copies) {
    if (object.kind === 'PersistentVolumeClaim') addLabel(object);
    if (['StatefulSet', 'Deployment'].includes(object.kind)) {
      completePod(object.spec.template);
      object.spec.volumeClaimTemplates?.forEach(addLabel);
    }
    if (object.kind === 'CronJob')
      completePod(object.spec.jobTemplate.spec.template);
    if (object.kind === 'Pod') {
      completePod(object);
      const [{ apiVersion, kind, metadata }] = await kubectl.get([
        `namespace/${namespace}`,
      ]);
      object.metadata.ownerReferences = [
        { apiVersion, kind, name: namespace, uid: metadata.uid },
      ];
    }
  }
  return copies;
}

/** Applies objects so that the default admission rules admit them. */
export async function applyCompliant(
  kubectl: Kubectl,
  namespace: string,
  objects: Manifest[],
): Promise<void> {
  await kubectl.apply(
    manifest(await compliant(kubectl, namespace, objects)),
    namespace,
  );
}

/** A pod that runs one container once. */
export function barePod(name: string, container: object): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { restartPolicy: 'Never', containers: [{ name, ...container }] },
  };
}
