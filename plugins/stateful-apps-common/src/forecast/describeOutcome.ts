import { LEAVE_SECONDS } from '../assess/consul/leave';
import { ForecastOutcome, ForecastQuestion } from '../model';
import { hasQuorum, quorumOf } from './consul/raftState';
import { ForecastCase } from './ForecastCase';
import { keepsData } from './replicaFacts';
import { reportNoReturn, Simulation } from './simulation/Simulation';
import { joinNames, pluralizeVerb } from './wording';

/** Pods that stay away. */
function absentees(course: Simulation): string[] {
  const names = [...course.waiting.keys()].map(each => course.nameOf(each));
  return names.length === 0 ? [] : [reportNoReturn(names)];
}

/** Those that it happens to, where all of them come back. */
function backSoon({ steps }: Simulation): string {
  const names = steps[0].identities;
  return `${joinNames(names)} ${pluralizeVerb(
    names,
    'is',
    'are',
  )} away for some seconds, and ${pluralizeVerb(
    names,
    'comes',
    'come',
  )} back with ${pluralizeVerb(names, 'its', 'their')} data.`;
}

/** Servers that have the data alone, and lose them with their pods. */
function lastCopies(course: Simulation): string[] {
  const names = (course.raft?.servers ?? []).flatMap(
    ({ ordinal, voter, alive }) => {
      const view = ordinal !== undefined && course.identity(ordinal);
      const isLast = voter && alive && view;
      return isLast && keepsData(course.set, view, 'pod') !== 'yes'
        ? [view.name]
        : [];
    },
  );
  return names.length === 0
    ? []
    : [
        `Do not delete or restart ${joinNames(
          names,
        )}: no other copy of the data is left.`,
      ];
}

/** Said only of a Consul that has a leader in the end. */
function writesOf({ marks, raft }: Simulation): string[] {
  if (!raft || !hasQuorum(raft)) return [];
  return marks.has('stopped')
    ? ['Writes stop for a while and go on by themselves.']
    : ['Writes go on.'];
}

function whyAtRisk({ marks, remedy, set }: Simulation): string[] {
  if (marks.has('narrow')) {
    return [
      'Writes go on only if nothing takes longer than usual: the last vote leaves in the seconds in which another one comes.',
      ...(remedy ? [remedy] : []),
    ];
  }
  return [
    `It may go either way: a server has ${set.terminationGracePeriodSeconds} s to leave Consul, which takes up to ${LEAVE_SECONDS} s.`,
    'If it leaves in time, writes go on. If it is killed before, it still counts as a voter, and the quorum is lost.',
    'With terminationGracePeriodSeconds: 30 it has the time.',
  ];
}

function consulSentences(
  course: Simulation,
  outcome: ForecastOutcome,
): string[] {
  const quorum = course.raft
    ? quorumOf(course.raft).view
    : course.subject.view.quorum;
  const counted = quorum ? [quorum.sentence] : [];
  switch (outcome) {
    case 'continues':
      return ['Writes go on all the time.', ...counted];
    case 'interrupted':
    case 'blocked':
      return [...writesOf(course), ...counted];
    case 'reduced':
      return course.replicas + course.subject.outside.length === 0
        ? ['Nothing runs any more; the data stay in the claims.']
        : [...writesOf(course), ...absentees(course), ...counted];
    case 'at-risk':
      return whyAtRisk(course);
    case 'quorum-lost':
      return [
        'The quorum is lost and does not come back by itself.',
        ...absentees(course),
        ...counted,
        ...lastCopies(course),
      ];
    case 'data-lost':
      return course.pods.size > 0
        ? ['All data are lost: an empty cluster takes the place of this one.']
        : ['All data are lost.'];
    default:
      return counted;
  }
}

function otherSentences(
  course: Simulation,
  outcome: ForecastOutcome,
): string[] {
  switch (outcome) {
    case 'continues':
      return ['The others go on all the time.'];
    case 'interrupted':
      return [backSoon(course)];
    case 'reduced':
      return course.replicas === 0
        ? ['Nothing runs any more; the data stay in the claims.']
        : ['The others go on.', ...absentees(course)];
    case 'data-lost':
      return course.steps.flatMap(step => step.lost).slice(0, 1);
    default:
      return absentees(course);
  }
}

/** How it ends. @internal */
export function describeOutcome(
  course: Simulation,
  outcome: ForecastOutcome,
): string {
  const { isConsul, steps, subject } = course;
  const blocker = steps.flatMap(step => step.blockers).at(0);
  const sentences = (isConsul ? consulSentences : otherSentences)(
    course,
    outcome,
  );
  if (outcome === 'blocked') {
    return ['It does not end by itself.', blocker?.sentence, ...sentences]
      .filter(Boolean)
      .join(' ');
  }
  if (outcome === 'unknown') {
    const why =
      subject.view.kind === 'other'
        ? 'How this app bears it is not known: only Consul and web servers are looked into.'
        : 'How it ends is not known.';
    return [why, ...sentences].join(' ');
  }
  return sentences.join(' ');
}

/** Why nothing would happen. @internal */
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
        ? `No pod of ${name} is on ${question.node}.`
        : `No pod of ${name} is on a node ${question.node}, and no such node is known.`;
    case 'scale':
      return `${name} has ${view.set.replicas} replicas already.`;
    default:
      return `${name} has no pods.`;
  }
}
