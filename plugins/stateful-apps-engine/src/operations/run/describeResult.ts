import { whatIsChecked } from '../../assess/checked';
import { createContext } from '../../assess/createContext';
import { describeFullPartition } from '../../assess/rollout/replacement';
import { listNames } from '../../lib/format';
import {
  AppInputs,
  RepairRequest,
  RepairRun,
  RestoreRequest,
} from '../../model';
import { Planner } from '../facts/OperationCase';
import { endsWithRun } from '../judge/notes';
import { knownLosses } from '../operations/quorum/dataLoss';
import {
  changedNoKey,
  describePastLoss,
} from '../operations/restore/restoreLoss';
import { PLANNERS } from '../plan/planners';
import { describeEffects } from './describeRestore';

const UNREPLICATED = 'that only the lost servers had are lost.';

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

/** The part of the accepted loss that a completed run's result omits. */
function remainingLoss(run: RepairRun): string[] {
  const { request, why = '' } = run;
  const { loss } = run.plan;
  if (!loss || changedNoKey(run)) return [];
  if (request.repair === 'restore')
    return [describePastLoss(run, request) ?? loss.sentence];
  // The results of these operations name the emptied volume.
  if (
    loss.hasOtherCopy &&
    ['refresh-volume', 'recreate-claim'].includes(request.repair)
  )
    return [];
  if (!why.includes(UNREPLICATED)) return [loss.sentence];
  const { isSurvivorStale, openServices: open } = loss;
  const through = open?.length ? ` to Service ${listNames(open)}` : '';
  return [
    isSurvivorStale &&
      (run.plan.survivors[0]?.isLogHidden
        ? "The surviving server's log was hidden, so their number is unknown."
        : 'An unknown number of writes from a later leader were lost.'),
    open &&
      `Client traffic${through} was not blocked, so any writes between the start of the new cluster and the restore were lost.`,
  ].flatMap(it => it || []);
}

/**
 * The losses, warnings and tasks of a completed run that its result does not
 * state. Earlier releases stored shorter results, and kept tasks in a plan's
 * notes and risks.
 */
export function caveatsOfRun(run: RepairRun): string[] {
  const { why = '' } = run;
  const { risks = [], notes = [], followUp = [] } = run.plan;
  if (run.state !== 'done') return [];
  const sentences = [
    ...remainingLoss(run),
    ...knownLosses(run),
    ...describeEffects(run),
    // `FieldManaged` has the same task as `followUp`.
    ...risks
      .filter(it => it.code !== 'FieldManaged' || followUp.length === 0)
      // The result of a restore says whether memory ran out.
      .filter(it => it.code !== 'LowMemory' || run.request.repair !== 'restore')
      .map(it => it.sentence),
    ...notes.filter(it => !endsWithRun(it)),
    ...followUp,
  ];
  return sentences.filter(
    (sentence, at) =>
      ![why, ...sentences.slice(0, at)].some(it => it.includes(sentence)),
  );
}
