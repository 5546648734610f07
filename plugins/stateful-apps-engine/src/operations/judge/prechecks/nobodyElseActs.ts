import {
  GuardResult,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  listNames,
  MANAGED_BY,
  shellCommand,
  StatefulSetFacts,
} from '../../../common';
import { keepsRaftData } from '../../../status/consul/keepsData';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { serverContainer } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { isGenerationObserved } from '../../../status/identityState';
import {
  partitionCommand,
  replacesUnavailable,
  UNREADY_IS_REPLACED,
} from '../../../status/rollout/replacement';
import { describeSource } from '../../../status/source/describeSource';
import { findSource } from '../../../status/source/findSource';
import { showStatefulSetCommand } from '../../facts/commands';
import { RepairFacts } from '../../facts/RepairFacts';
import { missingPause, pausedBy } from '../../facts/sourcePause';
import { Guard } from './Guard';

type RolloutSubject = Pick<RepairFacts, 'context' | 'consul' | 'rollout'>;

/** Replicas whose pods have a newer template and do not start. */
function brokenSlots({ context }: RolloutSubject): IdentitySlot[] {
  const { currentRevision } = context.set.status;
  return context.slots.filter(slot => {
    const { pod, role } = slot;
    if (role !== 'replica' || !pod || pod.deletionTimestamp) return false;
    const isLater = pod.revision !== currentRevision;
    return isLater && serverContainer(context, slot)?.state !== 'running';
  });
}

/** Whether the pod can be deleted without losing the data of a Raft peer. */
function isSafeToDelete(
  { context, consul }: RolloutSubject,
  slot: IdentitySlot,
): boolean {
  const isInRaft = [...consul.serverStatuses.keys()].some(
    entry => entry.raft && entry.slot === slot,
  );
  return !isInRaft || keepsRaftData(context, slot, undefined, 'pod');
}

/**
 * Instructions to pause a rollout for a quorum repair. A stuck rollout replaces
 * the survivor once there is a leader or, with `Parallel`, once it is unready.
 * Pods below the partition are recreated from the previous template, including
 * those that the new template broke.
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
  const resume = partitionCommand(set, partition);
  const free = broken.filter(slot => isSafeToDelete(subject, slot));
  const pods = free.map(({ name }) => name);
  const names = listNames(pods);
  const remade = names
    ? `, which also deletes ${names} to be recreated from the previous template`
    : '';
  const danger = replacesUnavailable(set) ? ` ${UNREADY_IS_REPLACED}` : '';
  return {
    sentence: `The rollout would replace servers during the repair.${danger} Pause the rollout now with the command${remade}. After the repair, fix the template and resume the rollout: “${resume}”.`,
    command: names
      ? [hold, shellCommand`kubectl -n ${namespace} delete pod ${pods}`].join(
          ' && ',
        )
      : hold,
  };
}

/**
 * Maintenance operations omit `consul`, because the forecast
 * checks their pods. They omit `source`, because their writes decide on a pause.
 */
type Subject = Pick<RepairFacts, 'context' | 'rollout' | 'source'> &
  Partial<Pick<RepairFacts, 'consul'>>;

/**
 * Reminds the operator to resume a paused rollout, which nothing else does. The
 * previous partition, such as that of a canary, is no longer known.
 */
function resumeReminder({ partition }: StatefulSetFacts): string {
  return partition > 0
    ? ` Partition ${partition} pauses rollouts. If you raised it for this repair, restore its previous value once the app is healthy and the template is fixed.`
    : '';
}

/** A missing marker does not prove that nothing manages the StatefulSet. */
function markersOf(context: AssessContext): string {
  const { set } = context;
  const source = findSource(set)?.source;
  if (source?.tool === 'Helm')
    return `${describeSource(source)} changes the StatefulSet only when it is upgraded`;
  if (source) {
    const who = pausedBy(context);
    return who
      ? `${who} confirmed that ${describeSource(source)} is paused`
      : `${describeSource(source)} manages the StatefulSet`;
  }
  return set.labels[LABEL_INSTANCE] &&
    set.labels[LABEL_MANAGED_BY] !== MANAGED_BY
    ? `no marker of an operator or of Flux was found. Argo CD may track the StatefulSet by its label ${LABEL_INSTANCE}`
    : 'no marker of an operator, Argo CD or Flux was found';
}

export const nobodyElseActsGuard = {
  name: 'NobodyElseActs',
  check({
    context,
    rollout,
    source,
    consul,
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
    // Whatever a quorum repair writes, a sync could replace the only server that has data.
    const unpaused = source && missingPause(context);
    if (unpaused) return unpaused;
    const isChanging = !isGenerationObserved(context.set);
    if (rollout.moving || isChanging) {
      const held =
        consul && !isChanging && pauseRolloutHint({ context, consul, rollout });
      const sentence =
        rollout.sentence ??
        'The controller is still processing a change to the StatefulSet.';
      const fix = held
        ? held.sentence
        : 'Wait until it finishes, or roll it back.';
      return {
        outcome: 'fail',
        sentence: `${sentence} ${fix}`,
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
    const others = markersOf(context);
    const resume = consul ? resumeReminder(context.set) : '';
    return {
      outcome: 'pass',
      sentence: `No rollout is in progress, and ${others}.${resume}`,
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
