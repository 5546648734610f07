import {
  AppInputs,
  asSentence,
  compareHarms,
  Forecast,
  ForecastQuestion,
  isPolicyDenial,
  matchesLabels,
  worstImpact,
} from '../common';
import { isLive, unknownReason } from '../status/contextQueries';
import { coveringBudgets } from '../status/replication/selectors';
import {
  describeCaveats,
  describeNextTemplate,
  summarizeAnswer,
} from './caveats';
import {
  describeCauses,
  describeNoEffect,
  describeOutcome,
} from './describeOutcome';
import { describeInterruption, staysDown } from './describePods';
import { createForecastCase, ForecastCase, isServing } from './ForecastCase';
import {
  asUnknown,
  classifyImpact,
  classifyOutcome,
  predictVerdict,
} from './outcome';
import { simulateDrain } from './questions/drain';
import { simulateNodeLoss, simulatePodLoss } from './questions/loss';
import { simulateReplacement } from './questions/replaceNodes';
import { simulateRollout } from './questions/rollOut';
import { simulateScale } from './questions/scale';
import { simulateZoneOutage } from './questions/zoneOutage';
import { withReturningPods } from './returningPods';
import { selectNodes } from './selectNodes';
import { Simulation } from './simulation/Simulation';
import { withUnmountedClaims } from './unmountedClaims';

/** @returns the causes of the outcome, if the final state does not show them. */
function simulate(
  simulation: Simulation,
  question: ForecastQuestion,
): string[] | undefined {
  const { nodes } = simulation.subject.context.inputs;
  switch (question.type) {
    case 'replace-nodes':
      return simulateReplacement(
        simulation,
        selectNodes(nodes, question).names,
        question.node !== undefined,
      );
    case 'zone-outage':
      return simulateZoneOutage(simulation, selectNodes(nodes, question).names);
    case 'lose-pods':
      simulatePodLoss(simulation, question.ordinals, 'lost');
      break;
    case 'delete-pods':
      simulatePodLoss(simulation, question.ordinals, 'deleted');
      break;
    case 'lose-node':
      simulateNodeLoss(simulation, question.node);
      break;
    case 'drain-node':
      simulateDrain(simulation, question.node);
      break;
    case 'scale':
      simulateScale(simulation, question.replicas);
      break;
    case 'roll-out':
      simulateRollout(simulation);
      break;
    default:
      throw new TypeError(
        `Unknown forecast scenario: ${JSON.stringify(question)}`,
      );
  }
  return undefined;
}

/**
 * Simulates a scenario once, with every unknown taken as either the best or the
 * worst case.
 */
export function runQuestion(
  subject: ForecastCase,
  question: ForecastQuestion,
  isOptimistic: boolean,
): Forecast {
  const simulation = new Simulation(subject, isOptimistic);
  const causes = simulate(simulation, question);
  const outcome = classifyOutcome(simulation);
  const verdict = predictVerdict(simulation, outcome);
  const result =
    outcome === 'unaffected'
      ? describeNoEffect(subject, question)
      : (causes && describeCauses(simulation, outcome, causes)) ||
        describeOutcome(simulation, outcome);
  const caveats = [
    describeNextTemplate(simulation) ?? [],
    describeCaveats(simulation, question),
  ].flat();
  const sentence = [result, ...caveats.filter(it => !result.includes(it))].join(
    ' ',
  );
  const summary = summarizeAnswer(simulation, sentence, caveats);
  const answer: Forecast = {
    outcome,
    impact: classifyImpact(simulation, outcome),
    sentence,
    ...(summary && { summary }),
    ...(outcome === 'reduced' && staysDown(simulation) && { staysDown: true }),
    ...(verdict && { verdict }),
    ...(outcome === 'interrupted' && describeInterruption(simulation)),
    steps: simulation.steps,
    notKnown: [...simulation.notKnown],
  };
  const startsPods =
    question.type === 'scale'
      ? question.replicas > subject.view.set.replicas
      : outcome !== 'unaffected';
  const { podRejection } = subject.context.inputs.recovery ?? {};
  return startsPods && podRejection
    ? withRejectedPods(answer, podRejection)
    : answer;
}

/** The simulation assumes that the API server admits new pods, which the last recovery check has put in doubt. */
function withRejectedPods(answer: Forecast, rejection: string): Forecast {
  const { outcome, impact: before, sentence, steps, notKnown } = answer;
  // A change that is blocked at once stops no pod.
  const impact =
    before.harm === 'none' && !before.isUnknown
      ? before
      : worstImpact([before, { harm: 'at-risk' }]);
  const effect = isPolicyDenial(rejection)
    ? 'A new pod may not start'
    : 'No new pod would start';
  const cause = `${effect}, because the API server rejected one in the last recovery check: ${asSentence(rejection)}`;
  return ['continues', 'interrupted', 'reduced'].includes(outcome)
    ? {
        outcome: 'at-risk',
        impact,
        sentence: `${cause} The steps hold only once that is fixed.`,
        steps,
        notKnown,
      }
    : { outcome, impact, sentence: `${sentence} ${cause}`, steps, notKnown };
}

/** What a forecast for one app takes for granted. */
export function notCheckedByForecast({ recovery }: AppInputs): string[] {
  return recovery?.podRejection
    ? []
    : ['Whether admission rules and quotas allow new pods and PVCs now.'];
}

/** A forecast needs live data for the StatefulSet and its pods, and for the nodes that it selects. */
function whyNoForecast(
  { context }: ForecastCase,
  { type }: ForecastQuestion,
): string | undefined {
  const selectsNodes = type === 'replace-nodes' || type === 'zone-outage';
  const unread = (
    [
      'statefulsets',
      'pods',
      ...(selectsNodes ? ['nodes' as const] : []),
    ] as const
  ).find(resource => !isLive(context, resource));
  return (
    unread && `The current state is unknown: ${unknownReason(context, unread)}.`
  );
}

/**
 * Simulates a scenario in the worst and the best case. If their outcomes
 * differ, the outcome is `unknown`.
 */
export function answerQuestion(
  subject: ForecastCase,
  question: ForecastQuestion,
): Forecast {
  const why = whyNoForecast(subject, question);
  if (why) {
    return {
      outcome: 'unknown',
      impact: { harm: 'none', isUnknown: true },
      sentence: why,
      steps: [],
      notKnown: [why],
    };
  }
  const atWorst = runQuestion(subject, question, false);
  if (atWorst.notKnown.length === 0) return atWorst;
  const atBest = runQuestion(subject, question, true);
  if (atBest.outcome === atWorst.outcome) return atWorst;
  const { steps, notKnown } = atWorst;
  const cases = [atBest.impact, atWorst.impact];
  return {
    outcome: 'unknown',
    impact: asUnknown({
      harm: cases.map(it => it.harm).sort(compareHarms)[0],
      ...(cases.every(it => it.isBlocked) && { isBlocked: true }),
    }),
    sentence: `The outcome depends on unknown data. Worst case: ${atWorst.sentence} Best case: ${atBest.sentence}`,
    summary: `The outcome depends on unknown data. ${notKnown[0]}`,
    steps,
    notKnown,
  };
}

/** Answers a scenario without counting on any pod that is not ready now. */
export function answerForNow(
  subject: ForecastCase,
  question: ForecastQuestion,
): Forecast {
  const now = answerQuestion({ ...subject, onlyReadyPods: true }, question);
  const absent = subject.view.identities.filter(it => !isServing(it));
  return absent.length === 0 || now.outcome === 'unaffected'
    ? now
    : withReturningPods(now, answerQuestion(subject, question), absent);
}

/** The pods of siblings on the same nodes stop too, unless a shared PDB holds their eviction. */
function withoutLostSiblings(
  inputs: AppInputs,
  question: ForecastQuestion,
): AppInputs {
  if (
    !inputs.siblings ||
    !(
      'node' in question ||
      'zone' in question ||
      question.type === 'replace-nodes'
    )
  )
    return inputs;
  const isEviction =
    question.type === 'drain-node' || question.type === 'replace-nodes';
  const shared = inputs.disruptionBudgets.filter(
    it => isEviction && matchesLabels(it, inputs.statefulSet.templateLabels),
  );
  const { names } = selectNodes(inputs.nodes, question);
  const siblings = inputs.siblings.map(it => ({
    ...it,
    ready: it.ready.filter(
      pod =>
        !names.has(pod.nodeName ?? '') ||
        shared.some(budget => matchesLabels(budget, pod.labels)),
    ),
  }));
  return { ...inputs, siblings };
}

/**
 * Predicts a scenario step by step: the quorum, what is lost and what blocks
 * progress. Uses the same rules as the assessment.
 *
 * Pure; does not throw for a question that fits its type.
 *
 * @param inputs - as for an assessment, but with all nodes of the cluster.
 */
export function forecast(
  inputs: AppInputs,
  question: ForecastQuestion,
): Forecast {
  const subject = createForecastCase(withoutLostSiblings(inputs, question));
  const answer = withUnmountedClaims(
    subject,
    question,
    answerForNow(subject, question),
  );
  const budget =
    question.type === 'roll-out' &&
    answer.outcome !== 'blocked' &&
    answer.steps.length > 0 &&
    coveringBudgets(subject.context).find(it => it.disruptionsAllowed === 0);
  if (budget)
    return {
      ...answer,
      summary: undefined,
      sentence: `PodDisruptionBudget ${budget.name} allows no disruption, so the operation restart is refused. A rollout by kubectl or Helm ignores the PDB: ${answer.sentence}`,
    };
  const { owner } = inputs.statefulSet;
  if (!owner || question.type !== 'scale' || answer.steps.length === 0)
    return answer;
  const warning = `${owner.kind} ${owner.name} controls the StatefulSet, and its operator may revert the change.`;
  return {
    ...answer,
    summary: undefined,
    sentence: `${answer.sentence} ${warning}`,
  };
}
