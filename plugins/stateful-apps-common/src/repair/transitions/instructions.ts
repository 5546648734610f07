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
    ? ` If all servers run and none comes to lead, some wait for servers of before: delete all pods once more, as in step ${step}. The data are saved.`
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
    return ` ${best.pod} runs, and may not have read its peers.json. Ask for this repair anew: its plan rests on what there is now.`;
  }

  const context = createContext(inputs);
  const pods = failed.map(({ pod }) => pod);
  const slots = context.slots.filter(({ name }) => pods.includes(name));
  const giveUp = discardDataCommand(context, slots);
  const isHeld = slots.some(({ pod }) => isOnLostNode(context, pod));
  const names = listNames(pods);
  const [its, it] = failed.length > 1 ? ['their', 'them'] : ['its', 'it'];
  const why = ` Nothing was heard of ${names} since, and without the vote of ${best.pod} there is no leader. Bring ${it} back if you can: ${best.pod} has the longest log, and what only it has would be lost.`;
  if (!giveUp || isHeld) {
    return `${why} Else ask for this repair anew: its plan says how to go on without ${it}.`;
  }
  const alone = left.map(({ pod }) => pod);
  const peers = peersOf(
    told.peers.filter(({ id }) => left.some(({ nodeId }) => nodeId === id)),
  );
  const others = listNames(alone);
  // A `peers.json` that is left lying is read at the next start, whenever that is.
  const recover = recoverCommands(context.set, left, peers).join(
    '”, and at once “',
  );
  return `${why} Else delete ${its} data first: “${giveUp}”. Wait until that has ended, as nobody may ever start on them again. Only then have ${others} go on without ${it}: “${recover}”.`;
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
      ? ['do not start', 'their', 'they join']
      : ['does not start', 'its', 'it joins'];
  const giveUp = discardDataCommand(context, silent);
  const how = giveUp ? `: “${giveUp}”` : '';
  return ` Nothing was heard of ${names} since, and ${quorum.leader} leads. If ${names} ${start} again, delete ${its} data, and ${joins} anew${how}.`;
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
      ? ' Clients are still kept away.'
      : '',
    isLeft('prove-copy', 'remove-rescue')
      ? ` Pod ${rescue[0]} still runs with a full copy of the data: delete it once all is well again.`
      : '',
  ].join('');
}

const MAY_LIE = ' The file raft/peers.json may still lie in';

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
    ? `${MAY_LIE} ${outdated}: delete it before Consul starts there again. If nobody leads then, ask for this repair anew.`
    : '';
  const toKeep = stays
    ? `${MAY_LIE} ${best}: leave it there, as ${best} leads by it once Consul starts again.`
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
    why: `${why} Go on by hand with step ${next + 1} of ${steps.length}${
      began ? ', which may be done in part' : ''
    }: ${plan.steps[next].sentence}${left}`,
  };
}
