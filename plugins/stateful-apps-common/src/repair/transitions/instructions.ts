import { assessConsul } from '../../assess/consul/assessConsul';
import { createContext } from '../../assess/context';
import { listNames } from '../../lib/format';
import { AppInputs, RepairMove, RepairRun, ServerPin } from '../../model';
import { discardDataCommand } from '../commands';
import { isOnLostNode } from '../consul/facts/serverState';
import { peersOf, recoverCommands } from '../consul/steps/commands';
import { unreadPeers } from './progress';
import { whoReturned } from './whoReturned';

/**
 * What a person does where no new cluster forms to restore the data into. A
 * server that has met one of before waits for it, and does not form another: so
 * it is where a machine is lost while the pods are deleted.
 *
 * @returns nothing where no new cluster has to form.
 */
export function bootstrapInstructions({ plan: { steps } }: RepairRun): string {
  const isRebuilt = steps.some(it => it.action?.type === 'restore-snapshot');
  const step = steps.findIndex(it => it.isPointOfNoReturn) + 1;
  return isRebuilt
    ? ` If all servers are running but no leader is elected, some are waiting for former servers: delete all pods again, as in step ${step}. The data is saved.`
    : '';
}

/**
 * What a person does where none of the servers that were to go on together
 * leads. The best of them alone has a vote: where it does not start again, the
 * others wait for it for ever.
 *
 * @param inputs - with what was said since they were told.
 * @returns nothing where none of them answers.
 */
export function continueWithoutInstructions(
  { plan }: RepairRun,
  inputs: AppInputs,
): string {
  const [told] = plan.steps.flatMap(({ action }) =>
    action?.type === 'recover-peers' ? [action] : [],
  );
  if (!told) return '';
  // Its pod may be another by now.
  const answers = ({ nodeId }: ServerPin) =>
    [...inputs.probes.values()].some(
      probe => probe.kind === 'consul' && probe.nodeId === nodeId,
    );
  const left = told.servers.filter(answers);
  const failed = told.servers.filter(server => !left.includes(server));
  if (left.length === 0) return '';
  const [best] = told.servers;
  if (left.includes(best)) {
    return ` ${best.pod} is running, but may not have read its peers.json. Start this repair again to get a plan for the current state.`;
  }

  const context = createContext(inputs);
  const pods = failed.map(({ pod }) => pod);
  const slots = context.slots.filter(({ name }) => pods.includes(name));
  const giveUp = discardDataCommand(context, slots);
  const isHeld = slots.some(({ pod }) => isOnLostNode(context, pod));
  const names = listNames(pods);
  const [its, it] = failed.length > 1 ? ['their', 'them'] : ['its', 'it'];
  const why = ` There has been no response from ${names}, and no leader can be elected without ${best.pod}. Bring ${it} back if you can: ${best.pod} has the longest log, and entries that only it has would be lost.`;
  if (!giveUp || isHeld) {
    return `${why} Otherwise, start this repair again: its plan shows how to recover without ${it}.`;
  }
  const alone = left.map(({ pod }) => pod);
  const peers = peersOf(
    told.peers.filter(({ id }) => left.some(({ nodeId }) => nodeId === id)),
  );
  const others = listNames(alone);
  // A `peers.json` that is left lying is read at the next start, whenever that is.
  const recover = recoverCommands(context.set, left, peers).join(
    '”, then immediately “',
  );
  return `${why} Otherwise, first delete ${its} data: “${giveUp}”. Wait for the deletion to finish, because no server may ever start on that data again. Only then recover ${others} without ${it}: “${recover}”.`;
}

/**
 * What a person does about servers that were kept beside the best one and do not
 * start again: another leads with the data by now, and they can join it empty.
 *
 * @param inputs - with what was said since they could have joined.
 * @returns nothing where all of them answer, or nobody leads.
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
  const giveUp = discardDataCommand(context, silent);
  const how = giveUp ? `: “${giveUp}”` : '';
  return ` There has been no response from ${names}, and ${quorum.leader} is the leader. If ${names} ${start} again, delete ${its} data, so that ${joins} empty${how}.`;
}

/** What a repair has put in place and not taken away again, for the person who goes on. */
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

/** Whether the best server is still the one that is to lead. */
function isAwaited(run: RepairRun, inputs: AppInputs): boolean {
  const { quorum } = assessConsul(createContext(inputs));
  return !quorum.leader && !whoReturned(run, inputs);
}

/**
 * What a person does with each `peers.json` that may not have been read. By
 * that of the best server alone somebody leads: it stays, unless another one
 * leads by now, or a server is back that was left out.
 *
 * @param inputs - left out where the app is not seen.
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
 * Ends a repair where nothing may be undone and nothing more be done alone, and
 * says where it stands. Nobody is asked to tell servers once more that they are
 * all there is: one of them may lead by now, and a person looks for it first.
 *
 * @param inputs - left out where the app is not seen.
 */
export function requireOperator(
  run: RepairRun,
  step: number,
  why: string,
  inputs?: AppInputs,
): RepairMove {
  const { plan, steps } = run;
  const isTold = plan.steps[step].action?.type === 'recover-peers';
  const next = isTold ? step + 1 : step;
  const began = steps[next].startedAt !== undefined;
  const left = describeLeftovers(run) + unreadPeersInstructions(run, inputs);
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} Continue manually with step ${next + 1} of ${steps.length}${
      began ? ', which may be partly done' : ''
    }: ${plan.steps[next].sentence}${left}`,
  };
}
