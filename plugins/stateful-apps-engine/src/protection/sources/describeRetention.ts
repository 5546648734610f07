import { groupBy } from '../../common';
import { AssessContext } from '../../status/context';
import {
  snapshotClassFor,
  usableSnapshots,
} from '../../status/volumes/snapshots';
import { appData } from '../evidence/appData';

/** Says how many snapshots each expired set leaves in the storage, if any. */
export function describeRetained(context: AssessContext): string | undefined {
  const { length } = appData(context).claims.filter(name => {
    const claim = context.claims.get(name);
    return (
      claim &&
      snapshotClassFor(context, claim).found?.deletionPolicy === 'Retain'
    );
  });
  return length > 0
    ? `Under deletionPolicy: Retain, retention frees no storage: each expired set leaves ${length} VolumeSnapshotContent${length > 1 ? 's' : ''}, for an administrator to delete.`
    : undefined;
}

/** What retention keeps beyond its tiers, as sentences that follow the reason of a protection. */
export function describeRetention(context: AssessContext): string {
  const { snapshotSchedule, snapshots } = context.inputs;
  const { maxSets } = snapshotSchedule ?? {};
  if (maxSets === undefined) return '';
  const { size } = new Set(
    snapshots?.items.flatMap(it => (it.auto ? it.set : [])),
  );
  const sets = groupBy(
    usableSnapshots(context).filter(it => it.auto),
    it => it.set ?? '',
  ).filter(set => set.length >= set[0].auto!.setSize);
  const healthy = sets.find(set => set.every(it => !it.isOfUnhealthyApp));
  return [
    healthy &&
      healthy !== sets[0] &&
      `The newest set was taken while the app was not healthy. The set ${healthy[0].set} is the last one from before, and does not expire.`,
    // One more set exists between its creation and the next deletion.
    size > maxSets + 1 &&
      `${size} scheduled sets exist, and the tiers of retention keep at most ${maxSets}. The others are of earlier volumes or another installation, or were not deleted.`,
    describeRetained(context),
  ]
    .map(it => (it ? ` ${it}` : ''))
    .join('');
}
