import { ForecastQuestion, hasUnlocatedData } from '../common';
import { canDelayKarpenter } from '../status/placement/nodeDrain';
import { boundVolumes } from '../status/placement/scheduler';
import { isOperatorBudget } from '../status/replication/selectors';
import { awaitingUpdate } from '../status/rollout/replacement';
import { whyPauseIsIgnored } from '../status/workload';
import {
  describeDoubtfulFiles,
  describeMissingEvidence,
  describeReactions,
  stoppedSlots,
} from './describePods';
import { budgetsOf } from './simulation/evictions';
import { templateBlocker } from './simulation/placePods';
import { Simulation } from './simulation/Simulation';
import { joinNames, pluralizeVerb } from './wording';

const SUMMARY_SENTENCES = 3;

/** Says which template the stopped pods get, if it is not the one that they have. */
export function describeNextTemplate(
  simulation: Simulation,
): string | undefined {
  const { subject, stopped, waiting, pods } = simulation;
  const failure = [...waiting.keys()]
    .map(it => templateBlocker(simulation, it))
    .find(Boolean);
  if (failure) return failure.sentence;
  const names = awaitingUpdate(subject.context)
    .filter(it => stopped.has(it.ordinal) && pods.has(it.ordinal))
    .map(it => it.name);
  return names.length > 0
    ? `${joinNames(names)} ${pluralizeVerb(names, 'gets', 'get')} the pending pod template, which is assumed to work.`
    : undefined;
}

/** What an operator, an autoscaler or an older Kubernetes would change about an answer. */
export function describeCaveats(
  simulation: Simulation,
  { type }: ForecastQuestion,
): string[] {
  const {
    subject: { context },
    set,
    marks,
    waiting,
    stopped,
  } = simulation;
  if (stopped.size === 0) return [];
  if (type === 'roll-out')
    return [whyPauseIsIgnored(set, context.inputs.nodes) ?? []].flat();
  if (type !== 'drain-node' && type !== 'replace-nodes') return [];
  const slots = stoppedSlots(simulation);
  const moved = slots.find(it =>
    budgetsOf(simulation, it.ordinal).some(isOperatorBudget),
  );
  const kept = slots.find(
    ({ pod }) =>
      (pod?.isDoNotDisrupt ||
        Date.parse(pod?.doNotDisruptUntil ?? '') > context.now) &&
      canDelayKarpenter(pod),
  );
  const until = kept?.pod?.doNotDisruptUntil;
  const isPinned = slots.some(
    it =>
      waiting.has(it.ordinal) &&
      boundVolumes(context, it).some(volume => volume?.pinnedToNodes),
  );
  const unlocated = [...stopped]
    .flatMap(it => simulation.identity(it) ?? [])
    .find(it => type === 'drain-node' && hasUnlocatedData(it));
  return [
    unlocated &&
      `The volume of ${unlocated.name} has one replica, so replacing the node afterwards may lose its data.`,
    moved &&
      `This requires the running Postgres operator, which ${
        set.replicas > 1 ? 'switches over from' : 'recreates'
      } ${moved.name} once its node is cordoned.`,
    kept &&
      `Karpenter does not evict ${kept.name}, which has the annotation karpenter.sh/do-not-disrupt${until ? `, before ${until}` : ''}.`,
    type === 'replace-nodes' &&
      marks.has('held') &&
      waiting.size > 0 &&
      (isPinned
        ? 'A surge node does not help, because the volumes are local.'
        : 'A surge node frees the drain, if the upgrade adds it in the same zone first.'),
  ].flatMap(it => it || []);
}

/** The first sentence of an answer and the two that matter most, for a row of a list. `undefined` if it is that short. */
export function summarizeAnswer(
  simulation: Simulation,
  text: string,
  caveats: readonly string[],
): string | undefined {
  const sentences = text.split(/(?<=\.) /);
  if (sentences.length <= SUMMARY_SENTENCES) return undefined;
  const { steps, marks } = simulation;
  const blockers = steps.flatMap(it => it.blockers);
  const firstOf = (passage: string) => passage.split(/(?<=\.) /)[0];
  const important = [
    sentences[0],
    ...steps.flatMap(it => it.lost).slice(0, 1),
    ...blockers
      .filter(
        it =>
          marks.has('held') &&
          ['DisruptionBudget', 'NodeLost'].includes(it.reason),
      )
      .map(it => it.sentence),
    ...caveats,
    describeDoubtfulFiles(simulation) ?? '',
    ...describeReactions(simulation).reverse(),
    describeMissingEvidence(simulation) ?? '',
  ].map(firstOf);
  const chosen = [
    ...new Set([
      ...important.filter(it => sentences.includes(it)),
      ...sentences,
    ]),
  ].slice(0, SUMMARY_SENTENCES);
  return [...new Set(sentences)].filter(it => chosen.includes(it)).join(' ');
}
