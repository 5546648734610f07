import { assessConsul } from '../../assess/consul/assessConsul';
import { createContext } from '../../assess/context/createContext';
import { listNames } from '../../assess/listNames';
import { AppInputs, RepairRun } from '../../model';
import { isOnLostNode } from '../facts/isOnLostNode';
import { discardDataCommand } from '../commands';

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
