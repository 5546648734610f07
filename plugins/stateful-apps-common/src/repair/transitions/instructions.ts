import { createContext } from '../../assess/context/createContext';
import { listNames } from '../../assess/listNames';
import { AppInputs, RepairRun, ServerPin } from '../../model';
import { isOnLostNode } from '../facts/isOnLostNode';
import { discardDataCommand } from '../commands';
import { peersOf } from '../steps/peersOf';
import { recoverCommands } from '../consul/steps/commands';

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
