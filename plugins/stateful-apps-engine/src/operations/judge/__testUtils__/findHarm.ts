import { RepairPlan } from '../../../common';
import { GeneratedApp } from './hazards';

/**
 * Plays a plan against the truth about an app. It reads the actions itself, and
 * shares no code with the judge.
 *
 * @returns the harm that the plan does, one sentence each.
 */
export function findHarm(
  { inputs: { statefulSet: set, pods }, truth }: GeneratedApp,
  { steps, loss, risks = [] }: RepairPlan,
): string[] {
  const harm: string[] = [];
  const hasRisk = (code: string) => risks.some(it => it.code === code);
  let replaced = 0;
  const all = pods.map((_, ordinal) => ordinal);
  const ordinalOf = (name: string) => Number(name.split('-').at(-1));
  const up = new Set(all.filter(it => !truth.down.includes(it)));
  const doomed = new Set(truth.terminatingClaims);
  const current = new Set(all.filter(it => !truth.lagging.includes(it)));
  let voters = all.length;
  let restarting: number[] = [];
  const majority = () => Math.floor(voters / 2) + 1;
  const isQuorate = truth.needsMajority
    ? hasRisk('MajorityRemoved')
    : !truth.isReplicated || all.length === 1;

  const loseData = (ordinal: number) => {
    const name = `${set.name}-${ordinal}`;
    current.delete(ordinal);
    const copies = truth.isReplicated
      ? [...current].filter(it => up.has(it)).length
      : 0;
    const isNamed =
      loss?.replicas?.includes(name) ||
      (truth.isEphemeral && hasRisk('EmptyDirCleared'));
    if (!isNamed && (copies === 0 || !truth.isEphemeral)) {
      harm.push(`The data of ${name} is lost, and the plan does not say so.`);
    }
    if (copies === 0 && !truth.isEphemeral && restarting.includes(ordinal)) {
      harm.push(`${name} restarts without the only copy of its data.`);
    }
    if (loss?.hasOtherCopy && copies < majority()) {
      harm.push(`No up-to-date majority has the data of ${name}.`);
    }
  };
  const failOver = () => {
    if (up.size > 0 && [...up].every(it => truth.lagging.includes(it)))
      harm.push('An outdated replica becomes the primary.');
  };
  const stop = (ordinal: number, isRemoved = false) => {
    const hadMajority = up.size >= majority();
    const wasUp = up.delete(ordinal);
    if (wasUp && ordinal === truth.primary) failOver();
    if (!isRemoved) restarting.push(ordinal);
    if (isRemoved && wasUp && truth.leaves) voters -= 1;
    if (wasUp && !isRemoved) replaced += 1;
    if (truth.isUnpaced && replaced > 1 && !hasRisk('UnpacedRollout')) {
      harm.push('Several replicas are down at once, without a warning.');
    }
    if (!isQuorate && hadMajority && up.size < majority()) {
      harm.push(`Stopping replica ${ordinal} gives up the majority.`);
    }
    if (wasUp && up.size < truth.minAvailable) {
      harm.push(`Stopping replica ${ordinal} violates the PDB.`);
    }
    if (wasUp && !isRemoved && !truth.canStart) {
      harm.push(`Replica ${ordinal} is stopped, and cannot start again.`);
    }
    if (isRemoved && set.claimRetention.whenScaled === 'Delete') {
      doomed.add(ordinal);
    }
    if (doomed.delete(ordinal) || truth.isEphemeral) loseData(ordinal);
  };
  const recover = () => {
    for (const ordinal of truth.canStart ? restarting : []) {
      up.add(ordinal);
      current.add(ordinal);
    }
    restarting = [];
  };

  for (const { action } of steps) {
    if (action?.type === 'await' && action.until !== 'leader') recover();
    if (action?.type === 'delete-claim') doomed.add(ordinalOf(action.claim));
    if (action?.type === 'reserve-volume')
      doomed.delete(ordinalOf(action.claim));
    if (action?.type === 'delete-pods') {
      for (const { pod } of action.pods) stop(ordinalOf(pod));
    }
    if (action?.type === 'swap-volumes') {
      for (const { pod } of action.swaps) stop(ordinalOf(pod));
    }
    if (action?.type !== 'change-set' || action.isPaced) continue;
    const replicas = 'replicas' in action.change && action.change.replicas;
    for (const ordinal of [...all].reverse()) {
      if (replicas === false) {
        stop(ordinal);
        recover();
      } else if (ordinal >= replicas) stop(ordinal, true);
    }
    if (
      replicas &&
      replicas > all.length &&
      truth.bootstrapsAlone &&
      !steps.some(it => it.action?.type === 'apply-settings')
    ) {
      harm.push('The new servers form clusters of their own.');
    }
  }
  return harm;
}
