import { evidence } from '../../assess/checks/check';
import { execCommand } from '../../shell/execIn';
import { quote } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { discardDataCommand } from '../commands';
import { Guard } from '../consul/guards/Guard';

/**
 * The log of a server that an earlier repair left out, and that came back with
 * its data, has grown apart from that of the others: its length tells nothing.
 *
 * @returns `undefined` where no server that is left is such a one.
 * @internal
 */
export function previouslyExcludedLog({
  context,
  survivors,
}: RepairFacts): ReturnType<Guard['check']> {
  const { set, slots, inputs } = context;
  const found = survivors.find(({ nodeId }) =>
    inputs.leftOut?.includes(nodeId),
  );
  if (!found) return undefined;
  const { name, ordinal, nodeId, pin, askedAt } = found;
  const giveUp = discardDataCommand(
    context,
    slots.filter(slot => slot.ordinal === ordinal),
  );
  const how = giveUp ? `: “${giveUp}”` : '';
  return {
    outcome: 'fail',
    sentence: `${name} was left out by an earlier repair, and its log has grown apart from that of the others. Save its data, in case something is missing later; then end it, and delete them with the file node-id${how}.`,
    evidence: [
      evidence(`Consul/${name}`, '/v1/agent/self NodeID', nodeId, askedAt),
    ],
    command: execCommand(set, name, `cat ${quote(`${pin.dataPath}/node-id`)}`),
  };
}
