import { AssessContext } from '../../assess/context/AssessContext';
import { hasData } from '../../assess/context/hasData';
import { unknownReason } from '../../assess/context/whyUnknown';
import { applySeparationRules } from '../placement';
import { Occupancy } from './Occupied';
import { schedulableNodes } from './openNodes';
import { Placement } from './Place';
import { filterByVolumes } from './withVolumes';

/**
 * Looks for a node for the next pod of an identity: one that takes pods, can
 * use its volumes and breaks no rule that keeps the pods apart. Room for CPU
 * and memory and node selectors are not looked at.
 *
 * @internal
 */
export function findPlacement(
  context: AssessContext,
  ordinal: number,
  { pods, closed }: Occupancy,
): Placement {
  if (!hasData(context, 'nodes')) {
    return { found: 'unknown', why: unknownReason(context, 'nodes') };
  }
  const name = `${context.set.name}-${ordinal}`;
  const slot = { ordinal, name, role: 'replica' as const };
  const open = schedulableNodes(context, closed);
  if (open.length === 0) {
    return {
      found: 'no',
      blocker: {
        reason: 'NoNode',
        object: `Pod/${name}`,
        sentence: `No node takes pods: ${name} waits for one.`,
      },
    };
  }
  // What its pod has now, the next one can have as well.
  const home = context.slots.find(each => each.ordinal === ordinal)?.pod;
  const again = open.find(node => node.name === home?.nodeName);
  if (again) return { found: 'yes', node: again.name };

  const able = filterByVolumes(context, slot, open);
  if ('found' in able) return able;
  const siblings = [...pods].flatMap(([other, node]) =>
    other === ordinal ? [] : [node],
  );
  const free = applySeparationRules(context, slot, able, siblings);
  if ('found' in free) return free;
  const unused = free.find(node => !siblings.includes(node.name));
  return { found: 'yes', node: (unused ?? free[0]).name };
}
