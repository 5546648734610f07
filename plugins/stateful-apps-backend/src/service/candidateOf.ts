import { StatefulSetCandidate } from '@stateful-apps/backstage-plugin-common';
import { AppRecord } from '../state/AppRecord';

/** An app as the annotations of entities select it. */
export function candidateOf({
  view,
  statefulSet,
}: Pick<AppRecord, 'view' | 'statefulSet'>): StatefulSetCandidate {
  return { cluster: view.ref.cluster, statefulSet };
}
