import { ForecastOutcome } from '../common';
import { isDataOpaque } from '../status/workload';
import { describeFiles, describeReactions } from './describePods';
import { ForecastCase } from './ForecastCase';
import { mayStopData } from './memberData';
import { reportNoReturn, Simulation } from './simulation/Simulation';

/** Why a scale leaves the number of voters as it is, and the command that changes it. */
export function describeMembership(
  { context: { set }, members }: ForecastCase,
  replicas: number,
): string[] {
  const { addCommand, removeCommand, scaleHint } = set.app.provider ?? {};
  if (!members || replicas === set.replicas || replicas === 0) return [];
  if (scaleHint) return [scaleHint];
  const isUp = replicas > set.replicas;
  const leaving = members.states.flatMap(({ slot, report }) =>
    slot.ordinal >= set.startOrdinal + replicas && report?.id
      ? `${slot.name} is ${report.id}`
      : [],
  );
  const { isAssumed = true, silent = [] } = members.membership ?? {};
  const areRemoved = !isAssumed && silent.length + leaving.length === 0;
  if (!isUp && areRemoved) return [];
  const command = isUp ? addCommand : removeCommand;
  const ids = leaving.length > 0 && !isUp ? ` (${leaving.join(', ')})` : '';
  return [
    'Scaling does not change the membership.',
    `${
      isUp ? 'Add each new member' : 'Remove each leaving member'
    } first, one at a time, unless its pod does that${command ? `: ${command}` : ''}${ids}.`,
  ];
}

function outcomeSentences(
  simulation: Simulation,
  outcome: ForecastOutcome,
): string[] {
  const { marks, members, replicas, steps, subject, waiting } = simulation;
  if (outcome === 'data-lost') {
    return members && !isDataOpaque(simulation.set)
      ? ['No member that is known to have the data is left.']
      : steps.flatMap(({ lost }) => lost).slice(0, 1);
  }
  if (replicas === 0) return ['No pods run. The data stays on the PVCs.'];
  if (!members) return [subject.view.quorum?.sentence ?? ''];
  const absent = [...waiting.keys()].map(it => simulation.nameOf(it));
  const rest = [
    ...(absent.length > 0 ? [reportNoReturn(absent)] : []),
    ...(members.isInDoubt ? simulation.notKnown : []),
    members.quorum.sentence,
  ];
  if (outcome === 'unknown') return [];
  if (outcome === 'quorum-lost') {
    return ['Quorum is lost and does not recover automatically.', ...rest];
  }
  if (outcome === 'at-risk' && (marks.has('narrow') || marks.has('hurried'))) {
    return [
      'The pods have no readiness probe, so the rollout may stop the next member before the previous member has rejoined.',
      'Add a readiness probe, or set minReadySeconds.',
    ];
  }
  const hadQuorum = steps.every(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) >= (quorum?.needed ?? 0),
  );
  if (!hadQuorum) {
    return ['Writes stop temporarily and resume automatically.', ...rest];
  }
  if (mayStopData(simulation)) return ['The quorum is kept.', ...rest];
  return marks.has('stopped')
    ? ['Writes may pause while a new leader is elected.', ...rest]
    : ['Writes continue.', ...rest];
}

/** Summarizes the outcome for an app that has a member health provider. */
export function memberSentences(
  simulation: Simulation,
  outcome: ForecastOutcome,
): string[] {
  const sentences = [
    ...outcomeSentences(simulation, outcome),
    ...(isDataOpaque(simulation.set)
      ? [...describeFiles(simulation), ...describeReactions(simulation)]
      : []),
    ...describeMembership(simulation.subject, simulation.replicas),
  ];
  return [...new Set(sentences)];
}
