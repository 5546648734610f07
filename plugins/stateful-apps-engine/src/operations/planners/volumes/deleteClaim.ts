import {
  ClaimFacts,
  listFirst,
  originalLabels,
  parseAsideClaim,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { replicaOfClaim } from '../../../status/volumes/snapshots';
import { outlivesClaim } from '../../../status/volumes/survival';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import {
  blockingSnapshotNotes,
  claimOf,
  mountedGuard,
  storageGuard,
} from '../shared/claimGuards';
import { deleteClaimStep } from '../shared/steps';

function snapshotWarning(
  { inputs }: AssessContext,
  { name, creationTimestamp = '' }: ClaimFacts,
): string | undefined {
  const origin = parseAsideClaim(name)?.claim;
  const names = (inputs.snapshots?.items ?? [])
    .filter(
      ({ claim, takenAt = '' }) =>
        claim === name || (claim === origin && takenAt <= creationTimestamp),
    )
    .map(it => it.name)
    .sort();
  return names.length > 0
    ? `Some storage drivers lose the snapshots of a deleted volume, so VolumeSnapshot ${listFirst(names)} may stop working.`
    : undefined;
}

/** Deletes one PVC that a scale-down or a restore left. */
function planDeleteClaim(
  subject: OperationCase<'claimUsers'>,
  name: string,
): OperationResult {
  const claim = claimOf(subject, name);
  if ('guard' in claim) return claim;
  const { context, view } = subject;
  const { set } = context;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const mounted = mountedGuard(subject, [name]);
  if (mounted) return mounted;
  if (claim.deletionTimestamp) {
    return refuse(`PVC ${name} is already being deleted.`);
  }
  const leftover = view.leftoverClaims.find(it => it.name === name);
  if (!leftover) {
    return refuse(
      `PVC ${name} is not a leftover: a replica of ${set.name} mounts it when its pod starts.`,
    );
  }
  const aside = parseAsideClaim(name);
  const labels = aside
    ? originalLabels(claim.labels, set.matchLabels)
    : claim.labels;
  // `data-a-b-0` fits both template `data` of `a-b` and template `data-a` of `b`.
  const other = Object.entries(set.matchLabels).find(
    ([key, value]) => (labels[key] ?? value) !== value,
  );
  if (other) {
    return refuse(
      `PVC ${name} may belong to another StatefulSet: its label ${other[0]} is not ${other[1]}.`,
    );
  }

  const { volume = '' } = leftover;
  const fate = outlivesClaim(context.persistentVolumes.get(volume))
    ? `The data of PVC ${name} stays on PersistentVolume ${volume}, which only a cluster administrator can bind again or delete.`
    : `The data on PVC ${name} is deleted permanently.`;
  const isFormer = !context.claims.has(name);
  const [origin, consequence] = (isFormer && [
    `which no PVC template of ${set.name} names`,
    `No replica of ${set.name} uses this PVC.`,
  ]) ||
    (aside && [
      'which a restore left',
      'Without this PVC, the restore that left it cannot be undone.',
    ]) || [
      'and its ordinal is outside the range of replicas',
      'A later scale-up gives this replica a new, empty PVC.',
    ];
  const lastCopy =
    (isFormer || !view.quorum?.leader) && 'It may be the last copy.';
  return {
    guards: [
      storageGuard(subject, 'pass', `No pod mounts PVC ${name}, ${origin}.`),
    ],
    why: consequence,
    loss: {
      sentence: [fate, lastCopy, snapshotWarning(context, claim)]
        .filter(Boolean)
        .join(' '),
      claims: [name],
      atLeast: 0,
      replicas: isFormer
        ? []
        : [`${set.name}-${replicaOfClaim(set, aside?.claim ?? name)}`],
    },
    notes: blockingSnapshotNotes(subject, [claim], 'delete'),
    untouched: ['the StatefulSet and its pods', 'all other PVCs'],
    steps: () => [deleteClaimStep(claim, `Delete PVC ${name} and its data.`)],
  };
}

export const deleteClaimPlanner = definePlanner('delete-claim', {
  needs: ['claimUsers'],
  activity: 'Deleting a PVC',
  plan: (subject, { claim }) => planDeleteClaim(subject, claim),
  result: (_run, { claim }) => `Deleted PVC ${claim}.`,
});
