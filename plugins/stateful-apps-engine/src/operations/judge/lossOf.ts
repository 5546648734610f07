import { listNames, LossStatement, PodFacts } from '../../common';
import { describeLostEdits } from '../../forecast/replicaFacts';
import { terminatingClaimsOf } from '../../status/losses/deletionCost';
import { locateData } from '../../status/volumes/dataLocation';
import { outlivesClaim } from '../../status/volumes/survival';
import { OperationCase, StatedLoss } from '../facts/OperationCase';
import { describeOverwrite, overwrittenPages } from './overwrittenPages';
import { Round } from './Round';

/** The PVCs that the plan deletes, or lets Kubernetes delete. */
function lostClaims({ context }: OperationCase, round: Round): string[] {
  const terminating = round.stopped
    .flatMap(slot => (slot.pod ? terminatingClaimsOf(context, slot) : []))
    .map(({ name }) => name)
    .filter(name => !round.keptClaims.includes(name));
  return [
    ...round.deletedClaims,
    ...[...round.releasedClaims].reverse(),
    ...terminating,
  ];
}

/** Nobody can have edited the pages of a pod whose containers never started. */
function mayHaveRun({ phase, containers }: PodFacts): boolean {
  return (
    phase !== 'Pending' ||
    containers.some(it => !it.init && (it.containerId || it.restartCount > 0))
  );
}

/** The API's statement has no list of PVCs. */
function withoutClaims({ claims: _, ...loss }: StatedLoss): LossStatement {
  return loss;
}

/**
 * Everything that a plan's steps lose.
 *
 * @param stated - The operation's own statement, which is kept and completed.
 */
export function lossOf(
  subject: OperationCase,
  rounds: readonly Round[],
  stated: StatedLoss | undefined,
): LossStatement | undefined {
  const { context, identities, view } = subject;
  const claims = [
    ...new Set(rounds.flatMap(round => lostClaims(subject, round))),
  ].filter(name => !stated?.claims?.includes(name));
  const stopped = rounds.flatMap(round => round.stopped);
  const kept = rounds.flatMap(round => round.keptClaims);
  const edits = describeLostEdits(
    context,
    stopped
      .filter(({ pod }) => pod && mayHaveRun(pod))
      .flatMap(({ ordinal }) => identities.get(ordinal) ?? [])
      .filter(
        ({ volumes }) =>
          !volumes.some(
            it => it.holdsData && kept.includes(it.claim?.name ?? ''),
          ),
      ),
  );
  const overwritten = overwrittenPages(context, rounds);
  const losesVolumes = claims.length > 0 || edits;
  if (!losesVolumes && overwritten.length === 0)
    return stated && withoutClaims(stated);
  // Raft replicates only the data directory, not the server's other PVCs.
  const replicated = context.slots.flatMap(slot => {
    const { isCertain, volume } = locateData(context, slot);
    return isCertain ? (volume?.claimName ?? []) : [];
  });
  const hasOtherCopy =
    view.kind === 'consul' &&
    view.quorum?.leader !== undefined &&
    stated?.hasOtherCopy !== false &&
    claims.every(claim => replicated.includes(claim));
  const retained = claims.filter(name =>
    outlivesClaim(
      context.persistentVolumes.get(context.claims.get(name)?.volumeName ?? ''),
    ),
  );
  const destroyed = claims.filter(name => !retained.includes(name));
  const sentences = [
    stated?.sentence,
    overwritten.length > 0 && describeOverwrite(overwritten),
    destroyed.length > 0 &&
      `The data on ${destroyed.length > 1 ? 'PVCs' : 'PVC'} ${listNames(destroyed)} is deleted.`,
    retained.length > 0 &&
      `PVC ${listNames(retained)} is deleted. Its data stays on the retained PersistentVolume, which no new pod mounts.`,
    hasOtherCopy && !stated && 'The remaining servers have a copy.',
    edits,
  ];
  const replicas = [
    ...(stated?.replicas ?? []),
    ...overwritten,
    ...(losesVolumes ? stopped.map(({ name }) => name) : []),
  ];
  return {
    sentence: sentences.filter(Boolean).join(' '),
    ...(hasOtherCopy && { hasOtherCopy }),
    ...(claims.length === 0 && !stated && { isPagesOnly: true }),
    ...(stated?.isForeignBackup && { isForeignBackup: true }),
    atLeast: 0,
    replicas: [...new Set(replicas)],
  };
}
