import { listNames, RepairRisk, shellCommand } from '../../../../common';
import { IdentitySlot } from '../../../../status/context';
import { losesDataTo } from '../../../../status/losses/losesDataTo';
import {
  canDelayKarpenter,
  DO_NOT_DISRUPT,
  drainUnder,
  NodeDrain,
} from '../../../../status/placement/nodeDrain';
import { RepairFacts } from '../../../facts/RepairFacts';
import { Guard } from '../../../judge/prechecks/Guard';
import { createRisk } from '../../../judge/riskRules';
import { saveDataStep } from '../../shared/consulSteps';

interface DrainedPod extends NodeDrain {
  slot: IdentitySlot;
  /** Whether Karpenter alone drains the node, and waits for this pod. */
  isHeld: boolean;
  /**
   * Whether the drain would destroy a survivor's data. If the data is safe, the
   * drain may itself be waiting for the repair, behind a PodDisruptionBudget.
   */
  losesSurvivor: boolean;
}

/** The pods on nodes that are being drained or removed. */
export function drainedPods({ context, survivors }: RepairFacts): DrainedPod[] {
  return context.slots.flatMap(slot => {
    const drain = drainUnder(context, slot);
    if (!drain) return [];
    const isSurvivor = survivors.some(it => it.ordinal === slot.ordinal);
    return {
      ...drain,
      slot,
      isHeld:
        drain.isKarpenter &&
        !drain.isCordoned &&
        slot.pod?.isDoNotDisrupt === true &&
        canDelayKarpenter(slot.pod),
      losesSurvivor: isSurvivor && losesDataTo(drain, context, slot),
    };
  });
}

function describeDelay(
  { context: { set } }: RepairFacts,
  { slot, isKarpenter, isCordoned }: DrainedPod,
): string {
  if (!isKarpenter || slot.pod?.isDoNotDisrupt || !canDelayKarpenter(slot.pod))
    return 'Then plan again if the node stays, or restore the saved file: dist-packages/docs/reference/plans.md#a-survivors-node-is-being-removed.';
  const annotate = shellCommand`kubectl -n ${set.namespace} annotate --overwrite pod ${slot.name} ${DO_NOT_DISRUPT}`;
  return `To delay the eviction${isCordoned ? '' : ' and allow the repair'}, run “${annotate}”.`;
}

/** Refuses a repair during which a drain could destroy a survivor's data, and says how to save that data. */
export function drainedSurvivor(
  facts: RepairFacts,
): ReturnType<Guard['check']> {
  const pods = drainedPods(facts).filter(it => it.losesSurvivor && !it.isHeld);
  const pod = pods.find(it => it.isRemoval) ?? pods.at(0);
  if (!pod) return undefined;
  const { slot, node, condition, evidence } = pod;
  const danger = `${slot.name} has data and runs on ${node}, which ${condition}. A drain would evict it during the repair.`;
  const save = saveDataStep(facts).commands.join(' && ');
  return {
    outcome: 'fail',
    evidence: [evidence],
    ...(pod.isRemoval
      ? {
          sentence: `${danger} Save the data now with the command. ${describeDelay(facts, pod)}`,
          command: save,
        }
      : {
          sentence: `${danger} Stop any drain, and uncordon the node with the command. If you cannot, save the data now: dist-packages/docs/repair.md#prepare.`,
          command: shellCommand`kubectl uncordon ${node}`,
        }),
  };
}

/** Karpenter's annotation only delays a drain, because a NodePool or a spot interruption can set a deadline. */
export function heldDrainRisks(facts: RepairFacts): RepairRisk[] {
  const isRebuild = facts.survivors.some(it => !it.keepsData);
  const held = drainedPods(facts).filter(
    it => it.isHeld && (it.losesSurvivor || isRebuild),
  );
  if (held.length === 0) return [];
  const nodes = listNames([...new Set(held.map(it => it.node))]);
  const pods = listNames(held.map(it => it.slot.name));
  return [
    createRisk('NodeBeingRemoved', {
      sentence: `Karpenter is removing ${nodes}. The annotation on ${pods} delays that only until Karpenter's deadline, if it has one. An eviction during the repair can lose the data that is not saved yet. Remove the annotation afterwards, so that the drain can finish.`,
    }),
  ];
}
