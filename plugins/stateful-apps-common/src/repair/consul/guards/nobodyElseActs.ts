import { describeSource } from '../../../advise/source/describeSource';
import { findSource } from '../../../advise/source';
import { pauseCommand } from '../../../advise/source/pauseCommand';
import { evidence } from '../../../assess/checks/check';
import { hasJoinedCluster } from '../../../assess/identities/isTakenIn';
import {
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
} from '../../../create/marks';
import { AdviceSource, GuardResult, StatefulSetFacts } from '../../../model';
import { findSourcePause } from '../../confirmations';
import { RepairFacts } from '../../facts/RepairFacts';
import { cordonedSurvivor } from '../../guards/cordonedSurvivor';
import { Guard } from './Guard';
import { pauseRolloutHint } from '../../guards/holdRollout';
import { showStatefulSetCommand } from '../../guards/showSet';

/** Without Consul and its survivors for a small repair: the forecast knows what its pods can bear. */
type Subject = Pick<RepairFacts, 'context' | 'rollout' | 'source'> &
  Partial<Pick<RepairFacts, 'consul' | 'survivors'>>;

/**
 * What was held for a repair has to go on after it, and nothing else says so.
 * Nobody knows by now how far a canary had held it before.
 */
function afterwards({ partition }: StatefulSetFacts): string {
  return partition > 0
    ? ` Partition ${partition} holds roll-outs back. If it was raised for this repair, set it back to what it was before, once all is well, and the template too.`
    : '';
}

function whyNotPaused(set: StatefulSetFacts, source: AdviceSource): string {
  const tool = describeSource(source);
  if (source.tool === 'Operator') {
    return `The StatefulSet is controlled by ${tool}, whose operator can revert changes. Make the change in ${tool}. Or pause the operator first, and confirm that with the command.`;
  }
  return source.isInferred
    ? `The label ${LABEL_INSTANCE} suggests that ${tool} manages the StatefulSet and would revert changes. If it does, pause it first: "${pauseCommand(
        set,
        source,
      )}". Then confirm with the command.`
    : `${tool} puts back what its source says. Pause it and say so by the command, or repair from there.`;
}

/** A missing marker does not prove that nothing manages the StatefulSet. */
function markersOf(set: StatefulSetFacts): string {
  const source = findSource(set)?.source;
  if (source?.tool === 'Helm')
    return `${describeSource(
      source,
    )} changes the StatefulSet only when it is upgraded`;
  if (source)
    return `this operation does not conflict with ${describeSource(source)}`;
  return set.labels[LABEL_INSTANCE] &&
    set.labels[LABEL_MANAGED_BY] !== MANAGED_BY
    ? `no marker of an operator or of Flux was found. Argo CD may track the StatefulSet by its label ${LABEL_INSTANCE}`
    : 'no marker of an operator, Argo CD or Flux was found';
}

/** @internal */
export const nobodyElseActsGuard = {
  name: 'NobodyElseActs',
  check({
    context,
    rollout,
    source,
    consul,
    survivors = [],
  }: Subject): Omit<GuardResult, 'guard'> {
    const { name, deletionTimestamp, status } = context.set;
    const object = `StatefulSet/${name}`;
    const command = showStatefulSetCommand(context.set);
    if (deletionTimestamp) {
      return {
        outcome: 'fail',
        sentence: 'The StatefulSet is being deleted.',
        evidence: [
          evidence(object, 'metadata.deletionTimestamp', deletionTimestamp),
        ],
        command,
      };
    }
    // Helm changes objects only when a person runs it.
    const active = source && source.tool !== 'Helm' ? source : undefined;
    const tool = active && describeSource(active);
    const paused = active && findSourcePause(context, active);
    if (active && paused && !paused.saidBy) {
      return {
        outcome: active.isInferred ? 'unknown' : 'fail',
        sentence: whyNotPaused(context.set, active),
        evidence: [
          evidence(object, 'managed by', `${active.tool} ${active.name}`),
        ],
        command: paused.command,
      };
    }
    const isChanging = !hasJoinedCluster(context.set);
    if (rollout.moving || isChanging) {
      const held =
        consul && !isChanging && pauseRolloutHint({ context, consul, rollout });
      const sentence =
        rollout.sentence ?? 'A change of the StatefulSet is being taken up.';
      const wayOn = held
        ? held.sentence
        : 'Wait until it has ended, or undo it.';
      return {
        outcome: 'fail',
        sentence: `${sentence} ${wayOn}`,
        evidence: [
          evidence(
            object,
            'status.updateRevision',
            status.updateRevision ?? '',
          ),
        ],
        command: held ? held.command : command,
      };
    }
    const cordoned = cordonedSurvivor(context, survivors);
    if (cordoned) return cordoned;
    const others = paused
      ? `${tool} is paused by the word of ${paused.saidBy}`
      : markersOf(context.set);
    const letGo = consul ? afterwards(context.set) : '';
    return {
      outcome: 'pass',
      sentence: `No roll-out is under way, and ${others}.${letGo}`,
      evidence: [
        evidence(
          object,
          'status.currentRevision',
          status.currentRevision ?? '',
        ),
      ],
      command,
    };
  },
} satisfies Guard;
