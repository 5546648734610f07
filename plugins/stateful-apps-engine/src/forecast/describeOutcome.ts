import { ForecastOutcome, ForecastQuestion, LEAVE_SECONDS } from '../common';
import { isDataInferred } from '../status/volumes/volumeViews';
import { hasQuorum, quorumOf } from './consul/raftState';
import { memberSentences } from './describeMembers';
import {
  describeFiles,
  describeMissingEvidence,
  describeOutage,
  describePods,
} from './describePods';
import { ForecastCase } from './ForecastCase';
import { stoppedData } from './memberData';
import { keepsData } from './replicaFacts';
import { describeUnaffected } from './selectNodes';
import { reportNoReturn, Simulation } from './simulation/Simulation';
import { joinNames, pluralizeVerb } from './wording';

/** Names the pods that do not return. */
function absentees(simulation: Simulation): string[] {
  const names = [...simulation.waiting.keys()].map(each =>
    simulation.nameOf(each),
  );
  return names.length === 0 ? [] : [reportNoReturn(names)];
}

/** Describes a brief outage from which every affected pod returns. */
function backSoon({ steps }: Simulation): string {
  const names = steps[0].identities;
  const lostEdits = steps.flatMap(({ lost }) => lost).join(' ');
  const withWhat = lostEdits
    ? `. ${lostEdits}`
    : ` with ${pluralizeVerb(names, 'its', 'their')} data.`;
  return `${joinNames(names)} ${pluralizeVerb(names, 'is', 'are')} down for a few seconds and ${pluralizeVerb(names, 'returns', 'return')}${withWhat}`;
}

/**
 * Warns about servers that hold the only copies of the data and would lose them
 * with their pods.
 */
function lastCopies(simulation: Simulation): string[] {
  const names = (simulation.raft?.servers ?? []).flatMap(
    ({ ordinal, voter, alive }) => {
      const view = ordinal !== undefined && simulation.identity(ordinal);
      const isLast = voter && alive && view;
      return isLast && keepsData(simulation.set, view, 'pod') !== 'yes'
        ? [view.name]
        : [];
    },
  );
  return names.length === 0
    ? []
    : [
        `Do not delete or restart ${joinNames(names)}: no other copy of the data is left.`,
      ];
}

/** Applies only if Consul ends up with a leader. */
function writesOf({ marks, raft }: Simulation): string[] {
  if (!raft || !hasQuorum(raft)) return [];
  return marks.has('stopped')
    ? ['Writes stop temporarily and resume automatically.']
    : ['Writes continue.'];
}

function whyAtRisk({ marks, remedy, set }: Simulation): string[] {
  if (marks.has('narrow')) {
    return [
      'Writes continue only if nothing is slower than usual: the last voter leaves just as a new server becomes a voter.',
      ...(remedy ? [remedy] : []),
    ];
  }
  return [
    `The result depends on timing: the grace period is ${set.terminationGracePeriodSeconds} s, and a server takes up to ${LEAVE_SECONDS} s to leave Consul.`,
    'If it leaves in time, writes continue. If it is killed first, it still counts as a voter, and quorum is lost.',
    'Set terminationGracePeriodSeconds: 30 to give it enough time.',
  ];
}

function consulSentences(
  simulation: Simulation,
  outcome: ForecastOutcome,
): string[] {
  const quorum = simulation.raft
    ? quorumOf(simulation.raft).view
    : simulation.subject.view.quorum;
  const counted = quorum ? [quorum.sentence] : [];
  switch (outcome) {
    case 'continues':
      return ['Writes continue without interruption.', ...counted];
    case 'interrupted':
    case 'blocked':
      return [...writesOf(simulation), ...counted];
    case 'reduced':
      return simulation.replicas + simulation.subject.outside.length === 0
        ? ['No pods run. The data stays on the PVCs.']
        : [...writesOf(simulation), ...absentees(simulation), ...counted];
    case 'at-risk':
      return whyAtRisk(simulation);
    case 'quorum-lost':
      return [
        'Quorum is lost and does not recover automatically.',
        ...absentees(simulation),
        ...counted,
        ...lastCopies(simulation),
      ];
    case 'data-lost':
      return simulation.pods.size > 0
        ? ['All data is lost: an empty cluster replaces this one.']
        : ['All data is lost.', ...absentees(simulation)];
    default:
      return counted;
  }
}

function otherSentences(
  simulation: Simulation,
  outcome: ForecastOutcome,
): string[] {
  const outage = describeOutage(simulation);
  switch (outcome) {
    case 'continues':
      return ['The other replicas run without interruption.'];
    case 'interrupted':
      return [
        backSoon(simulation),
        ...(simulation.fewestReady === 0 ? ['The app is down meanwhile.'] : []),
      ];
    case 'reduced':
      if (outage) return [outage];
      return simulation.replicas === 0
        ? ['No pods run: the app is down.', ...describeFiles(simulation)]
        : [
            simulation.pods.size > 0
              ? 'The other replicas keep running.'
              : 'The app is down.',
            ...absentees(simulation),
          ];
    case 'data-lost':
      return [
        ...simulation.steps.flatMap(step => step.lost).slice(0, 1),
        ...(outage ? [outage] : absentees(simulation)),
      ];
    default:
      return absentees(simulation);
  }
}

/** Summarizes the outcome. */
export function describeOutcome(
  simulation: Simulation,
  outcome: ForecastOutcome,
): string {
  const { isConsul, steps, subject } = simulation;
  if (isDataInferred(simulation.set) && !subject.members)
    return describePods(simulation);
  const blocker = steps
    .flatMap(step => step.blockers)
    .find(it => it.reason !== 'EmptyDir');
  const ownSentences = subject.members ? memberSentences : otherSentences;
  const sentences = (isConsul ? consulSentences : ownSentences)(
    simulation,
    outcome,
  );
  if (
    subject.view.quorum?.voters === 1 &&
    outcome === 'interrupted' &&
    simulation.fewestReady === 0
  ) {
    sentences.unshift('The app is down until its new pod is ready.');
  }
  if (outcome === 'blocked') {
    return ['The change is blocked.', blocker?.sentence, ...sentences]
      .filter(Boolean)
      .join(' ');
  }
  if (outcome === 'unknown') {
    return ['The outcome is unknown.', ...sentences].join(' ');
  }
  return sentences.join(' ');
}

const HEADLINES: Partial<Record<ForecastOutcome, string>> = {
  blocked: 'The node replacement is blocked.',
  unknown: 'The outcome is unknown.',
  'quorum-lost': 'Quorum can be lost, and does not recover automatically.',
  'data-lost': 'Data can be lost permanently.',
};

/** Summarizes a scenario that names the causes of its outcome itself. */
export function describeCauses(
  simulation: Simulation,
  outcome: ForecastOutcome,
  causes: string[],
): string {
  const { quorum } = simulation.subject.view;
  const sentences = [
    HEADLINES[outcome],
    outcome === 'unknown' && quorum?.sentence,
    ...causes,
    ...Object.values(stoppedData(simulation)),
    describeMissingEvidence(simulation),
  ];
  return [...new Set(sentences)].filter(Boolean).join(' ');
}

/** Why nothing would happen. */
export function describeNoEffect(
  { view, context }: ForecastCase,
  question: ForecastQuestion,
): string {
  const { name } = view.ref;
  switch (question.type) {
    case 'lose-pods':
    case 'delete-pods': {
      const names = question.ordinals.map(ordinal => `${name}-${ordinal}`);
      return `There is no pod ${joinNames(names)}.`;
    }
    case 'lose-node':
    case 'drain-node':
      return context.nodes.has(question.node)
        ? describeUnaffected(name, question)
        : `No pod of ${name} runs on ${question.node}, and no such node is known.`;
    case 'replace-nodes':
    case 'zone-outage':
      return describeUnaffected(name, question);
    case 'scale':
      return `${name} already has ${view.set.replicas} ${view.set.replicas === 1 ? 'replica' : 'replicas'}.`;
    default:
      return `${name} has no pods.`;
  }
}
