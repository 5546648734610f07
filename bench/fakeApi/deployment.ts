import { Recorded, RecordedObject } from './Recorded';
import { DEPLOYMENT_PLACEHOLDER as NAME } from './Template';

export const PODS_PER_DEPLOYMENT = 10;

const HASH = '5d8f7c9b64';

/**
 * The objects that a Deployment adds to the watched resources, derived from the
 * recorded app: pods, their start events, a ClusterIP Service and its
 * EndpointSlice.
 */
export function deploymentObjects({ perApp }: Recorded): Recorded['perApp'] {
  const [recordedPod] = perApp.pods;
  const startEvents = perApp.events.filter(
    ({ involvedObject }) => involvedObject.uid === recordedPod.metadata.uid,
  );
  const pods: RecordedObject[] = [];
  const events: RecordedObject[] = [];
  for (let index = 0; index < PODS_PER_DEPLOYMENT; index++) {
    const name = `${NAME}-${HASH}-x7k2${index}`;
    const [pod, ...own] = renamed([recordedPod, ...startEvents], name, index);
    pod.metadata.labels = { app: NAME, 'pod-template-hash': HASH };
    Object.assign(pod.metadata.ownerReferences[0], {
      kind: 'ReplicaSet',
      name: `${NAME}-${HASH}`,
    });
    pod.spec.volumes[0] = { name: 'data', emptyDir: {} };
    pods.push(pod);
    events.push(...own);
  }

  const [service, slice] = renamed([
    ...perApp.services,
    ...perApp.endpointslices,
  ]);
  service.metadata.labels = { app: NAME };
  service.spec.clusterIP = '10.96.0.100';
  service.spec.clusterIPs = [service.spec.clusterIP];
  slice.metadata.labels = {
    app: NAME,
    'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
    'kubernetes.io/service-name': NAME,
  };
  const { hostname: _hostname, ...endpoint } = slice.endpoints[0];
  slice.endpoints = pods.map(({ metadata: { name, uid } }) => ({
    ...endpoint,
    targetRef: { ...endpoint.targetRef, name, uid },
  }));
  return { pods, events, services: [service], endpointslices: [slice] };
}

/** Replaces the app's names, and ends each UID in the digit `index`. */
function renamed(
  objects: RecordedObject[],
  podName = '',
  index = 0,
): RecordedObject[] {
  return JSON.parse(
    JSON.stringify(objects)
      .replaceAll('consul-0', podName)
      .replaceAll('consul', NAME)
      .replace(/("uid":"[0-9a-f-]{35})[0-9a-f]"/g, `$1${index}"`),
  );
}
