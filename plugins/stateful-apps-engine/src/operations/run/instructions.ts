import {
  AppInputs,
  listNames,
  RepairMove,
  RepairRun,
  ServerPin,
} from '../../common';
import { assessConsul } from '../../status/consul/assessConsul';
import { createContext } from '../../status/createContext';
import { discardDataCommand } from '../facts/commands';
import { isOnLostNode } from '../facts/serverState';
import { peersOf, recoverCommands } from '../planners/shared/consulCommands';
import { unreadPeers } from '../steps/progress';
import { describePause } from './paced';
import { whoReturned } from './whoReturned';

/**
 * Instructions for a rebuild in which no new cluster forms. A server that has
 * met a former server waits for it instead of bootstrapping, which happens if a
 * host is lost while the pods are deleted.
 *
 * @returns an empty string if the repair is not a rebuild.
 */
export function bootstrapInstructions({ plan: { steps } }: RepairRun): string {
  const isRebuilt = steps.some(it => it.action?.type === 'restore-snapshot');
  const step = steps.findIndex(it => it.isPointOfNoReturn) + 1;
  return isRebuilt
    ? ` If all servers are running but no leader is elected, some are waiting for former servers: delete all pods again, as in step ${step}. The data is saved.`
    : '';
}

/**
 * Instructions for recovered servers that elect no leader. Only the best
 * survivor is a voter, so the others wait indefinitely if it does not restart.
 *
 * @param inputs - With only the probes since the recovery.
 * @returns an empty string if none of the servers responds.
 */
export function continueWithoutInstructions(
  { plan }: RepairRun,
  inputs: AppInputs,
): string {
  const [recovery] = plan.steps.flatMap(({ action }) =>
    action?.type === 'recover-peers' ? [action] : [],
  );
  if (!recovery) return '';
  // Match by node ID, because the pod may have been replaced.
  const responds = ({ nodeId }: ServerPin) =>
    [...inputs.probes.values()].some(
      probe => probe.kind === 'consul' && probe.nodeId === nodeId,
    );
  const left = recovery.servers.filter(responds);
  const failed = recovery.servers.filter(server => !left.includes(server));
  if (left.length === 0) return '';
  const [best] = recovery.servers;
  if (left.includes(best)) {
    return ` ${best.pod} is running, but may not have read its peers.json. Start this repair again to get a plan for the current state.`;
  }

  const context = createContext(inputs);
  const pods = failed.map(({ pod }) => pod);
  const slots = context.slots.filter(({ name }) => pods.includes(name));
  const discard = discardDataCommand(context, slots);
  const isHeld = slots.some(({ pod }) => isOnLostNode(context, pod));
  const names = listNames(pods);
  const [its, it] = failed.length > 1 ? ['their', 'them'] : ['its', 'it'];
  const why = ` There has been no response from ${names}, and no leader can be elected without ${best.pod}. Bring ${it} back if you can: ${best.pod} has the longest log, and entries that only it has would be lost.`;
  if (!discard || isHeld) {
    return `${why} Otherwise, start this repair again: its plan shows how to recover without ${it}.`;
  }
  const alone = left.map(({ pod }) => pod);
  const peers = peersOf(
    recovery.peers.filter(({ id }) => left.some(({ nodeId }) => nodeId === id)),
  );
  const others = listNames(alone);
  // The restart must follow immediately: Consul reads a leftover `peers.json`
  // at its next start.
  const recover = recoverCommands(context.set, left, peers).join(
    '”, then immediately “',
  );
  return `${why} Otherwise, first delete ${its} data: “${discard}”. Wait for the deletion to finish, because no server may ever start on that data again. Only then recover ${others} without ${it}: “${recover}”.`;
}

/**
 * Instructions for other survivors that do not restart. The leader has the data
 * by now, so they can rejoin empty.
 *
 * @param inputs - With only the probes since they could have joined.
 * @returns an empty string if all of them respond, or if there is no leader.
 */
export function rejoinInstructions(
  { plan }: RepairRun,
  inputs: AppInputs,
): string {
  const context = createContext(inputs);
  const { views, quorum } = assessConsul(context);
  const kept = plan.steps.flatMap(({ action }) =>
    action?.type === 'recover-peers'
      ? action.servers.slice(1).map(({ pod }) => pod)
      : [],
  );
  const silent = context.slots.filter(
    slot =>
      kept.includes(slot.name) &&
      views.every(view => view.slot !== slot) &&
      !isOnLostNode(context, slot.pod),
  );
  if (!quorum.leader || silent.length === 0) return '';
  const names = listNames(silent.map(({ name }) => name));
  const [start, its, joins] =
    silent.length > 1
      ? ['do not start', 'their', 'they rejoin']
      : ['does not start', 'its', 'it rejoins'];
  const discard = discardDataCommand(context, silent);
  const how = discard ? `: “${discard}”` : '';
  return ` There has been no response from ${names}, and ${quorum.leader} is the leader. If ${names} ${start} again, delete ${its} data, so that ${joins} empty${how}.`;
}

/**
 * Lists the temporary changes that a repair has not reverted, for the operator
 * who continues it.
 */
export function describeLeftovers({ plan, steps }: RepairRun): string {
  const isLeft = (puts: string, takes: string) => {
    const has = (type: string, isSo: (step: number) => boolean) =>
      plan.steps.some(
        ({ action }, index) => action?.type === type && isSo(index),
      );
    return (
      has(puts, index => steps[index].startedAt !== undefined) &&
      !has(takes, index => steps[index].outcome === 'done')
    );
  };
  const rescue = plan.steps.flatMap(({ action }) =>
    action?.type === 'prove-copy' ? [action.rescuePod] : [],
  );
  return [
    isLeft('hold-clients', 'release-clients')
      ? ' Client traffic is still blocked.'
      : '',
    isLeft('prove-copy', 'remove-rescue')
      ? ` Pod ${rescue[0]} is still running with a full copy of the data: delete it once the app is healthy.`
      : '',
  ].join('');
}

const MAY_REMAIN = ' The file raft/peers.json may still exist in';

/** Whether the best survivor is still expected to become the leader. */
function isAwaited(run: RepairRun, inputs: AppInputs): boolean {
  const { quorum } = assessConsul(createContext(inputs));
  return !quorum.leader && !whoReturned(run, inputs);
}

/**
 * Instructions for each `peers.json` that may be unread. The best survivor
 * needs its file to become the leader, so that file is kept unless there is a
 * leader already or an excluded server has returned.
 *
 * @param inputs - `undefined` if the app is not visible.
 */
function unreadPeersInstructions(run: RepairRun, inputs?: AppInputs): string {
  const unread = unreadPeers(run, inputs).map(({ pod }) => pod);
  if (unread.length === 0) return '';
  const [{ name: best }] = run.plan.survivors;
  const stays =
    unread.includes(best) && inputs !== undefined && isAwaited(run, inputs);
  const outdated = listNames(unread.filter(pod => !stays || pod !== best));
  const toDelete = outdated
    ? `${MAY_REMAIN} ${outdated}: delete it before Consul restarts there. If there is no leader then, start this repair again.`
    : '';
  const toKeep = stays
    ? `${MAY_REMAIN} ${best}: keep it, because it makes ${best} the leader when Consul restarts.`
    : '';
  return toDelete + toKeep;
}

/**
 * Ends a repair that can neither roll back nor continue, and names the step at
 * which an operator continues. That is never the `peers.json` step: a server
 * may be the leader already, so the operator checks for a leader first.
 *
 * @param inputs - `undefined` if the app is not visible.
 */
export function requireOperator(
  run: RepairRun,
  step: number,
  why: string,
  inputs?: AppInputs,
): RepairMove {
  const { plan, steps } = run;
  const pause = describePause(run);
  if (pause) return { move: 'end', state: 'needs-person', why: why + pause };
  const { action } = plan.steps[step];
  // Waiting on does not help an expansion, and `why` says what does.
  if (
    action?.type === 'await' &&
    action.until === 'expanded' &&
    step === steps.length - 1
  )
    return { move: 'end', state: 'needs-person', why };
  const isRecovery = action?.type === 'recover-peers';
  const next = isRecovery ? step + 1 : step;
  const began = steps[next].startedAt !== undefined;
  const left = describeLeftovers(run) + unreadPeersInstructions(run, inputs);
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} Continue manually with step ${next + 1} of ${steps.length}${began ? ', which may be partly done' : ''}: ${plan.steps[next].sentence}${left}`,
  };
}
