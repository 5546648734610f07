import {
  AppInputs,
  knownLosses,
  RepairRequest,
  RepairRun,
  RestoreRequest,
  UNREPLICATED,
} from '../../common';
import { whatIsChecked } from '../../status/checked';
import { createContext } from '../../status/createContext';
import { describeFullPartition } from '../../status/rollout/replacement';
import { Planner } from '../facts/OperationCase';
import { PLANNERS } from '../plan/planners';

function describeRecovery(run: RepairRun): string {
  const { survivors, loss } = run.plan;
  const known = knownLosses(run);
  const since = loss?.highest ? ` after ${loss.highest.at}` : '';
  return [
    `Recovered the data of ${survivors[0]?.name ?? 'the surviving server'}. Every server has it and accepts writes.`,
    ...known,
    `Any writes${since} ${UNREPLICATED}`,
  ].join(' ');
}

/** What a run has achieved once all its steps are done and verified. A restore words its own result. */
export function describeResult(
  run: RepairRun,
  request: Exclude<RepairRequest, RestoreRequest>,
  inputs: AppInputs | undefined,
): string {
  if (request.repair === 'quorum') return describeRecovery(run);
  const planner: Planner = PLANNERS[request.repair];
  const held =
    inputs && request.repair === 'roll-back'
      ? describeFullPartition(inputs.statefulSet)
      : '';
  const result = `${planner.result(run, request)} ${held}`.trimEnd();
  return inputs && whatIsChecked(createContext(inputs)) === 'pods'
    ? `${result} For this app, only the readiness of pods and volumes is checked, not the data or the app's own state.`
    : result;
}
