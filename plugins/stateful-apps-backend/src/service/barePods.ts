import { StatefulSetCandidate } from '@stateful-apps/backstage-plugin-common';
import { FleetWatcher } from '../watch/types';

/** Pods that run and that nobody controls, in every cluster, as the annotations of entities select them. */
export function* unownedPods(
  fleet: Pick<FleetWatcher, 'clusters'>,
): Generator<StatefulSetCandidate> {
  for (const [cluster, { watcher }] of fleet.clusters()) {
    for (const pod of watcher?.store.all('pods') ?? []) {
      const { owner, phase, namespace, name, labels } = pod;
      const statefulSet = { namespace, name, labels, templateLabels: {} };
      if (!owner && phase === 'Running') yield { cluster, statefulSet };
    }
  }
}
