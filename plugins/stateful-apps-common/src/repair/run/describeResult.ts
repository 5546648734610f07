import { whatIsChecked } from '../../assess/checked';
import { createContext } from '../../assess/createContext';
import {
  AppInputs,
  RepairRequest,
  RepairRun,
  RestoreRequest,
} from '../../model';
import { Planner } from '../facts/OperationCase';
import { knownLosses } from '../operations/quorum/dataLoss';
import { PLANNERS } from '../plan/planners';

function describeRecovery(run: RepairRun): string {
  const { survivors, loss } = run.plan;
  const known = knownLosses(run);
  const since = loss?.highest ? ` after ${loss.highest.at}` : '';
  return [
    `Recovered the data of ${
      survivors[0]?.name ?? 'the surviving server'
    }. Every server has it and accepts writes.`,
    ...known,
    `Any writes${since} that only the lost servers had are lost.`,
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
  const result = planner.result(run, request);
  return inputs && whatIsChecked(createContext(inputs)) === 'pods'
    ? `${result} For this app, only the readiness of pods and volumes is checked, not the data or the app's own state.`
    : result;
}
