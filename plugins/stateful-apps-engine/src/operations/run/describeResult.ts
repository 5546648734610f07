import {
  AppInputs,
  inPresent,
  isQuorumRepair,
  knownLosses,
  operationOf,
  RepairRequest,
  RepairRun,
  RestoreRequest,
  RunStatement,
  statement,
} from '../../common';
import { whatIsChecked } from '../../status/checked';
import { createContext } from '../../status/createContext';
import { describeFullPartition } from '../../status/rollout/replacement';
import { Planner } from '../facts/OperationCase';
import { PLANNERS } from '../plan/planners';

type Result = { why: string; losses?: RunStatement[] };

function describeRecovery(run: RepairRun): Result {
  const { survivors, loss } = run.plan;
  const known = knownLosses(run);
  const since = loss?.highest ? ` after ${loss.highest.at}` : '';
  const unreplicated = statement('unreplicated', { since });
  const why = [
    `Recovered the data of ${survivors[0]?.name ?? 'the surviving server'}. Every server has it and accepts writes.`,
    ...known,
    inPresent(unreplicated),
  ].join(' ');
  return { why, losses: [unreplicated] };
}

/** What a run has achieved once all its steps are done and verified. A restore words its own result. */
export function describeResult(
  run: RepairRun,
  request: Exclude<RepairRequest, RestoreRequest>,
  inputs: AppInputs | undefined,
): Result {
  if (isQuorumRepair(request)) return describeRecovery(run);
  const planner = PLANNERS[request.repair] as Planner;
  const held =
    inputs && operationOf(request).isRollback
      ? describeFullPartition(inputs.statefulSet)
      : '';
  const result = `${planner.result(run, request)} ${held}`.trimEnd();
  const why =
    inputs && whatIsChecked(createContext(inputs)) === 'pods'
      ? `${result} For this app, only the readiness of pods and volumes is checked, not the data or the app's own state.`
      : result;
  return { why };
}
