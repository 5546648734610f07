import { evidence } from '../../assess/checks/check';
import { keepsRaftData } from '../../assess/consul/keepsData';
import { AssessContext } from '../../assess/context/AssessContext';
import { shellCommand } from '../../lib/shell';
import { dataVolumeOf } from '../facts/dataVolumeOf';
import { Survivor } from '../consul/facts/RepairFacts';
import { Guard } from '../consul/guards/Guard';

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
export function cordonedSurvivor(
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
      sentence: `${name} has data and runs on ${node.name}, which is cordoned: a drain would evict it in the middle of the repair. End the drain, if there is one, and uncordon the node by the command.`,
      evidence: [evidence(`Node/${node.name}`, 'spec.unschedulable', true)],
      command: shellCommand`kubectl uncordon ${node.name}`,
    };
  }
  return undefined;
}
