import {
  AppEndpoint,
  AppKindName,
  AppRef,
  PodFacts,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common';

/** A pod whose server can be probed. */
export interface ProbeTarget {
  ref: AppRef;
  kind: Exclude<AppKindName, 'other'>;
  pod: string;
  podUid: string;
  endpoint: AppEndpoint;
}

/** The pods of a StatefulSet that have an IP and a running server container. */
export function probeTargets(
  ref: AppRef,
  { app }: StatefulSetFacts,
  pods: PodFacts[],
): ProbeTarget[] {
  const { kind, endpoint } = app.candidate ?? app;
  if (kind === 'other' || !endpoint) return [];
  return pods
    .filter(pod => pod.owner && pod.podIP && runs(pod, endpoint.container))
    .map(pod => ({ ref, kind, pod: pod.name, podUid: pod.uid, endpoint }));
}

function runs(pod: PodFacts, container: string): boolean {
  return pod.containers.some(
    ({ name, state }) => name === container && state === 'running',
  );
}

/** The pod fields that can change a probe's result. */
export function podFingerprint(pod: PodFacts): string {
  const containers = pod.containers.map(
    ({ containerId, ready }) => `${containerId} ${ready}`,
  );
  return [pod.uid, pod.phase, pod.deletionTimestamp, ...containers].join(' ');
}
