import { listFirst, RunStatement, statement } from '../../common';
import { answerQuestion } from '../../forecast/forecast';
import { describeScratch, joinNames } from '../../forecast/wording';
import { describeSharedService } from '../../status/replication/siblings';
import {
  apparentQuorum,
  isDataOpaque,
  whyPauseIsIgnored,
} from '../../status/workload';
import { OperationCase } from '../facts/OperationCase';
import { volumesClearedWith } from './clearedVolumes';
import { fewCopiesNotes } from './memberData';
import { roleNotes } from './prechecks/primary';
import { removedWithData, shardRemovedRisk } from './risks/replicaRisks';
import { readyCounts, Round } from './Round';

function downtime(
  subject: OperationCase,
  rounds: readonly Round[],
): RunStatement | string | undefined {
  const quorum = apparentQuorum(subject.context.set);
  for (const { round, before, during } of readyCounts(subject, rounds)) {
    const shared =
      during < before && describeSharedService(subject.context, during, before);
    if (shared) return shared;
    if (round.replicas === 0)
      return 'The app is down until you scale it up again.';
    if (during === before || round.isForced || subject.outside.length > 0)
      continue;
    if (during === 0) return statement('outage');
    if (
      quorum?.voters === 2 &&
      !subject.context.inputs.siblings?.some(it => it.quorumBy) &&
      round.replicas === undefined
    ) {
      return statement('pause', { because: quorum.because });
    }
  }
  return undefined;
}

/** A start script may wait until each name in the peer list resolves, which no precheck can see. */
function absentPeers(
  { context: { set } }: OperationCase,
  rounds: readonly Round[],
): string | undefined {
  const { peers = 0 } = set.workload ?? {};
  const replicas =
    rounds.findLast(it => it.replicas !== undefined)?.replicas ?? set.replicas;
  const isAffected =
    replicas < set.replicas || rounds.some(it => it.started.length > 0);
  if (!isDataOpaque(set) || !isAffected || replicas === 0 || peers <= replicas)
    return undefined;
  const names = Array.from(
    { length: peers - replicas },
    (_, index) => `${set.name}-${set.startOrdinal + replicas + index}`,
  );
  return `The peer list of the pod template names ${listFirst(names)}, which ${
    replicas === set.replicas
      ? 'the StatefulSet does not have'
      : 'the StatefulSet will not have'
  }. A new pod may wait for each listed peer, and not start until you shorten that list.`;
}

/** The failure tolerance before and after a scale-down of Consul that lowers it. */
function lostTolerance(
  subject: OperationCase,
  rounds: readonly Round[],
): string | undefined {
  const { consul, context, view } = subject;
  const before = view.quorum?.canLose;
  const replicas = rounds.find(it => it.replicas !== undefined)?.replicas;
  if (!consul || !before || !replicas || replicas >= context.set.replicas)
    return undefined;
  const { steps } = answerQuestion(subject, { type: 'scale', replicas });
  const after = steps.at(-1)?.quorum?.canLose;
  if (after === undefined || after >= before) return undefined;
  return `Consul tolerates ${before} server ${before === 1 ? 'failure' : 'failures'} now, and ${after || 'none'} afterwards.`;
}

/** The expected effects of a plan that need no consent. */
export function notesOf(
  subject: OperationCase,
  rounds: readonly Round[],
): Array<RunStatement | string> {
  const { set } = subject.context;
  const cleared = volumesClearedWith(
    subject,
    rounds.flatMap(it => it.stopped),
  ).filter(it => !it.holdsData);
  const scratch = cleared.filter(it => it.content !== 'maybe-data');
  const removed = removedWithData(subject, rounds);
  const { peers } = set.workload ?? {};
  const unlisted = rounds.flatMap(it =>
    it.replicas && peers
      ? it.started.filter(({ ordinal }) => ordinal - set.startOrdinal >= peers)
      : [],
  );
  return [
    downtime(subject, rounds),
    lostTolerance(subject, rounds),
    rounds.some(it => it.isRolling) &&
      whyPauseIsIgnored(set, subject.context.inputs.nodes),
    scratch.length > 0 && describeScratch(scratch),
    cleared.some(it => it.source === 'container') &&
      cleared.every(it => it.source === 'container' || scratch.includes(it)) &&
      'No volume holds data: files that the app wrote in its container are lost.',
    ...roleNotes(subject, rounds),
    ...fewCopiesNotes(subject, rounds),
    removed.length > 0 &&
      !shardRemovedRisk(subject, rounds) &&
      `Data that is only on ${joinNames(removed.map(it => it.name))} becomes unavailable.`,
    isDataOpaque(set) &&
      unlisted.length > 0 &&
      `${joinNames(unlisted.map(it => it.name))} ${unlisted.length > 1 ? 'are' : 'is'} not in the peer list of the pod template, and may not join until you extend that list.`,
    absentPeers(subject, rounds),
    rounds.some(it => it.started.length > 0) &&
      set.workload?.image?.restartNote,
  ].flatMap<RunStatement | string>(note => note || []);
}
