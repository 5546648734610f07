import { PodFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { ClusterStore } from '../watch/types';

/** The pod fields that can change a probe's result. */
function podFingerprint(pod: PodFacts): string {
  const containers = pod.containers.map(
    ({ containerId, ready }) => `${containerId} ${ready}`,
  );
  return [pod.uid, pod.phase, pod.deletionTimestamp, ...containers].join(' ');
}

/** Changes whenever an app's pods or their nodes change in a way that probes may show. */
export function fingerprintOf(pods: PodFacts[], store: ClusterStore): string {
  const nodes = new Set(pods.flatMap(pod => pod.nodeName ?? []));
  return [
    ...pods.map(podFingerprint),
    ...[...nodes].map(node => {
      const facts = store.find('nodes', node);
      return `${node} ${facts?.ready} ${facts?.taints.length}`;
    }),
  ].join('\n');
}
