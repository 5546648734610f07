import {
  AppInputs,
  isForwardOnly,
  RepairRun,
  RunStatement,
  statement,
  stepOf,
} from '../../common';
import { keepsRaftData } from '../../status/consul/keepsData';
import { gatherRepairFacts } from '../facts/gatherRepairFacts';
import { describePinChange } from '../steps/pins';

/** Reports a survivor that lost its data before the point of no return, but after the data was saved. */
export function findLostSurvivor(
  run: RepairRun,
  inputs: AppInputs | undefined,
): RunStatement | undefined {
  const { action } = run.plan.steps[0] ?? {};
  const isSaved = stepOf(run, 'save-data')?.outcome === 'done';
  if (!inputs || action?.type !== 'save-data' || !isSaved || isForwardOnly(run))
    return undefined;
  const [best] = action.servers;
  if (!describePinChange(inputs, best, true)) return undefined;
  const facts = gatherRepairFacts(inputs);
  const isKept = facts?.survivors.some(it => it.nodeId === best.nodeId);
  const slot = facts?.context.slots.find(it => it.name === best.pod);
  if (!facts || !slot || isKept) return undefined;
  const isSamePod = slot.pod?.uid === best.podUid;
  const lost = isSamePod ? 'container' : 'pod';
  return keepsRaftData(facts.context, slot, best.nodeId, lost)
    ? undefined
    : statement('survivor-lost', { pod: best.pod, lost });
}
