import { ANNOTATION_SNAPSHOTS } from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { timeSince } from '../../assess/contextQueries';
import {
  dataClaims,
  savedClaims,
  singleCopies,
} from '../../assess/volumes/copies';
import {
  findForeignSnapshot,
  snapshotClassFor,
  usableSnapshots,
  whyNeverRestored,
} from '../../assess/volumes/snapshots';
import { listFirst } from '../../lib/format';
import { ClaimFacts } from '../../model';
import { AdviceCase, AdviceCheck, PatchPlan } from '../AdviceCheck';

/** A daily schedule of snapscheduler. It selects PVCs by label, and without one would select all in the namespace. */
function schedule(
  { context, set }: AdviceCase,
  claims: readonly ClaimFacts[],
): PatchPlan | undefined {
  // The controller gives each PVC of a template the labels of the selector.
  const labels =
    set.claimTemplates.length > 0 ? set.matchLabels : claims[0].labels;
  const stable = Object.entries(labels).filter(
    ([key]) => !/(chart|version)$/.test(key),
  );
  if (stable.length === 0) return undefined;
  const classes = new Set(
    claims.map(it => snapshotClassFor(context, it).found?.name),
  );
  const [snapshotClassName] = classes.size === 1 ? classes : [];
  const type = {
    apiVersion: 'snapscheduler.backube/v1',
    kind: 'SnapshotSchedule',
  };
  const metadata = { name: `${set.name}-daily`, namespace: set.namespace };
  return {
    type: 'create',
    object: { ...type, ...metadata },
    remakes: false,
    body: () => ({
      ...type,
      metadata,
      spec: {
        schedule: '0 3 * * *',
        claimSelector: { matchLabels: Object.fromEntries(stable) },
        retention: { maxCount: 7 },
        ...(snapshotClassName && { snapshotTemplate: { snapshotClassName } }),
      },
    }),
  };
}

/** Data on a PVC has no known second copy. `NoBackup` covers Consul, and `NoPersistence` data without a PVC. */
export const singleCopy: AdviceCheck = {
  reason: 'SingleCopy',
  check(subject) {
    const { context, set, kind } = subject;
    if (kind === 'consul' || !context.inputs.snapshots) return undefined;
    const single = singleCopies(context);
    if (!single?.isCertain) return undefined;
    const saved = savedClaims(context);
    const claims = [
      ...new Set(single.slots.flatMap(slot => dataClaims(context, slot))),
    ]
      .flatMap(name => context.claims.get(name) ?? [])
      .filter(it => it.phase === 'Bound' && !saved.has(it.name));
    if (claims.length === 0) return undefined;
    const obstacle =
      whyNeverRestored(set) ??
      context.inputs.snapshots.unreadable ??
      claims.map(it => snapshotClassFor(context, it).missing).find(Boolean);
    const age = timeSince(
      context,
      usableSnapshots(context).find(it =>
        claims.some(({ name }) => name === it.claim),
      )?.takenAt,
    );
    const patch = obstacle ? undefined : schedule(subject, claims);
    const how = obstacle
      ? `Back it up with the app's own tools. ${obstacle}`
      : `Take a snapshot now. For one a day, install snapscheduler and ${
          patch
            ? 'apply this schedule, which keeps seven'
            : 'give the PVC a label for a SnapshotSchedule to select'
        }.`;
    const unsaved = findForeignSnapshot(context, claims)
      ? 'only snapshots of an earlier StatefulSet of this name'
      : 'no known snapshot or backup';
    return {
      severity: 'medium',
      sentence: `The data on PVC ${listFirst(claims.map(it => it.name))} has only one known copy, and ${
        age
          ? `its newest snapshot is ${Math.floor(age / 86_400_000)} days old`
          : unsaved
      }. Other backup tools are not detected.`,
      risk: 'Data that is deleted by mistake or lost with its volume is lost permanently.',
      remedy: `${how} If a tool backs it up, name that tool in the StatefulSet's annotation ${ANNOTATION_SNAPSHOTS}.`,
      evidence: claims
        .slice(0, 4)
        .map(({ name }) =>
          evidence(
            `PersistentVolumeClaim/${name}`,
            'VolumeSnapshots',
            age ? 'none is recent' : 'none is known to be ready',
          ),
        ),
      patch,
      ...(!patch && { where: 'In your backup tool.' }),
      ...(!obstacle && { requests: [{ repair: 'snapshot-volumes' }] }),
    };
  },
};
