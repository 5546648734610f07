import {
  describeSource,
  findSource,
  pauseCommand,
} from '../../../advise/source';
import { evidence } from '../../../assess/checks/check';
import { keepsRaftData } from '../../../assess/consul/keepsData';
import { AssessContext, IdentitySlot } from '../../../assess/context';
import { serverContainer } from '../../../assess/contextQueries';
import { hasJoinedCluster } from '../../../assess/identityState';
import {
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
} from '../../../create/manifests';
import { listNames } from '../../../lib/format';
import { shellCommand } from '../../../lib/shell';
import { AdviceSource, GuardResult, StatefulSetFacts } from '../../../model';
import { partitionCommand, showStatefulSetCommand } from '../../commands';
import { findSourcePause } from '../../confirmations';
import { RepairFacts, Survivor } from '../facts/RepairFacts';
import { dataVolumeOf } from '../facts/serverState';
import { Guard } from './Guard';

/**
 * Whoever drains a node cordons it first, and nothing tells whether the drain
 * goes on. It would evict a server that the repair keeps, and an emptyDir goes
 * with its pod. What lies on a claim does not, and the drain itself may wait
 * for the repair: a disruption budget holds it while the quorum is lost.
 *
 * @returns `undefined` where no drain would take the data of a server that is
 * left.
 * @internal
 */
function cordonedSurvivor(
  context: AssessContext,
  survivors: readonly Survivor[],
): ReturnType<Guard['check']> {
  for (const { name, ordinal, nodeId } of survivors) {
    const slot = context.slots.find(it => it.ordinal === ordinal);
    const node = context.nodes.get(slot?.pod?.nodeName ?? '');
    if (!slot || !node?.unschedulable) continue;
    // A hostPath outlives the pod, too, and the next one may start elsewhere.
    const hasClaim = dataVolumeOf(context, slot)?.claimName !== undefined;
    if (hasClaim && keepsRaftData(context, slot, nodeId, 'pod')) continue;
    return {
      outcome: 'fail',
      sentence: `${name} has data and runs on ${node.name}, which is cordoned. A drain would evict it during the repair. Stop any drain, and uncordon the node with the command.`,
      evidence: [evidence(`Node/${node.name}`, 'spec.unschedulable', true)],
      command: shellCommand`kubectl uncordon ${node.name}`,
    };
  }
  return undefined;
}

type RolloutSubject = Pick<RepairFacts, 'context' | 'consul' | 'rollout'>;

/** Identities whose pods do not get to run a later template. */
function brokenSlots({ context }: RolloutSubject): IdentitySlot[] {
  const { currentRevision } = context.set.status;
  return context.slots.filter(slot => {
    const { pod, role } = slot;
    if (role !== 'replica' || !pod || pod.deletionTimestamp) return false;
    const isLater = pod.revision !== currentRevision;
    return isLater && serverContainer(context, slot)?.state !== 'running';
  });
}

/** Whether no data go with a pod that raft counts on. */
function isFree(
  { context, consul }: RolloutSubject,
  slot: IdentitySlot,
): boolean {
  const isInRaft = [...consul.serverStatuses.keys()].some(
    entry => entry.raft && entry.slot === slot,
  );
  return !isInRaft || keepsRaftData(context, slot, undefined, 'pod');
}

/**
 * How a person holds a roll-out while a lost quorum is repaired. One that is
 * stuck would go on in the middle of it, once there is a leader, and take the
 * server that was kept. Below the partition, pods are made anew by the template
 * of before, also those that the later one has broken.
 *
 * @internal
 */
function pauseRolloutHint(
  subject: RolloutSubject,
): Required<Pick<GuardResult, 'sentence' | 'command'>> {
  const { set } = subject.context;
  const { namespace, startOrdinal, partition } = set;
  const broken = brokenSlots(subject);
  const last = Math.max(
    ...subject.rollout.turns.keys(),
    ...broken.map(({ ordinal }) => ordinal),
  );
  const hold = partitionCommand(set, last + 1 - startOrdinal);
  const letGo = partitionCommand(set, partition);
  const free = broken.filter(slot => isFree(subject, slot));
  const pods = free.map(({ name }) => name);
  const names = listNames(pods);
  const remade = names
    ? `, which also deletes ${names} to be recreated from the previous template`
    : '';
  return {
    sentence: `The rollout would replace servers during the repair. Pause it with the command${remade}. After the repair, fix the template and resume the rollout: “${letGo}”.`,
    command: names
      ? [hold, shellCommand`kubectl -n ${namespace} delete pod ${pods}`].join(
          ' && ',
        )
      : hold,
  };
}

/** Without Consul and its survivors for a small repair: the forecast knows what its pods can bear. */
type Subject = Pick<RepairFacts, 'context' | 'rollout' | 'source'> &
  Partial<Pick<RepairFacts, 'consul' | 'survivors'>>;

/**
 * What was held for a repair has to go on after it, and nothing else says so.
 * Nobody knows by now how far a canary had held it before.
 */
function afterwards({ partition }: StatefulSetFacts): string {
  return partition > 0
    ? ` Partition ${partition} pauses rollouts. If you raised it for this repair, restore its previous value once the app is healthy and the template is fixed.`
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
    : `${tool} reverts changes when it syncs. Pause it and confirm that with the command, or make the change in its source.`;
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
        rollout.sentence ??
        'The controller is still processing a change to the StatefulSet.';
      const wayOn = held
        ? held.sentence
        : 'Wait until it finishes, or roll it back.';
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
      ? `${paused.saidBy} confirmed that ${tool} is paused`
      : markersOf(context.set);
    const letGo = consul ? afterwards(context.set) : '';
    return {
      outcome: 'pass',
      sentence: `No rollout is in progress, and ${others}.${letGo}`,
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
