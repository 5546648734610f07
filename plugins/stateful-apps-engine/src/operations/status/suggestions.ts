import {
  AppInputs,
  AppView,
  GuardResult,
  isQuorumRepair,
  isRemedyFor,
  isRestore,
  offerRepairs,
  offersOf,
  offerVolumeOperations,
  operationOf,
  RepairGuard,
  RepairPlan,
  RepairRequest,
  RepairRun,
  startedChanges,
  stepOf,
} from '../../common';
import { planRepair } from '../plan/planRepair';
import { repeatOf, repeatOrUndo } from '../planners/finish/unfinished';

const keyOf = (request: RepairRequest): string =>
  JSON.stringify(Object.entries(request).sort());

function distinct(requests: RepairRequest[]): RepairRequest[] {
  return [...new Map(requests.map(it => [keyOf(it), it])).values()];
}

/** The operations that answer an app's status, best first. @internal */
export function suggestForStatus(view: AppView): RepairRequest[] {
  const { verdict, identities, kind } = view;
  if (verdict.reason === 'Healthy') return [];
  const offers = [...offerVolumeOperations(view), ...offerRepairs(view)];
  // A terminating PVC is urgent whatever else is wrong, and no pod may stop before its rescue.
  const rescues = offersOf('rescue-claim', view);
  if (rescues.length > 0) return rescues;
  if (kind === 'consul' && verdict.reason === 'QuorumLost')
    return [{ repair: 'quorum' }];
  const isDeferred = identities.some(({ volumes }) =>
    volumes.some(it => it.claim?.resize?.isDeferred),
  );
  const remedies = offers.filter(
    request =>
      !(isDeferred && 'size' in request) &&
      ('ordinal' in request
        ? identities.filter(it => it.ordinal === request.ordinal)
        : [verdict, ...identities]
      ).some(({ reason }) => isRemedyFor(reason, request)),
  );
  return distinct([...(verdict.next?.requests ?? []), ...remedies]);
}

/** Prechecks that fail because the app is unhealthy, so the status has their remedy. */
const BY_STATUS: readonly RepairGuard[] = [
  'HasLeader',
  'DataKept',
  'OthersHaveData',
  'QuorumKept',
  'DisruptionAllowed',
  'CanStart',
  'NobodyElseActs',
];

const MAX_DEPTH = 3;

/**
 * Gives each failed precheck the operations that help. An operation stays only
 * if its own plan passes, waits, or leads to one that does without returning to
 * a refused request.
 *
 * @param view - The app's status, from `withOperation`.
 * @internal
 */
export function withWaysForward(
  plan: RepairPlan,
  request: RepairRequest,
  { inputs, view }: { inputs: AppInputs; view: AppView },
): RepairPlan {
  const waysFrom = (
    { guard, outcome, next = [] }: GuardResult,
    path: string[],
  ): RepairRequest[] => {
    if (outcome !== 'fail' || path.length > MAX_DEPTH) return [];
    const { requests = [] } = view.verdict.next ?? {};
    // Finishing and rolling back are alternatives: neither resolves a refusal of the other.
    const isAlternative =
      view.operation && requests.some(it => path.includes(keyOf(it)));
    const remedies =
      BY_STATUS.includes(guard) && !isAlternative ? requests : [];
    return distinct([...next, ...remedies]).filter(candidate => {
      if (path.includes(keyOf(candidate))) return false;
      // These plans require a backup or the app's objects, which only the backend reads.
      if (isRestore(candidate) || operationOf(candidate).readsAppObjects)
        return true;
      const other = planRepair(inputs, candidate);
      return (
        other !== undefined &&
        (other.wait !== undefined ||
          other.guards.every(
            it =>
              it.outcome !== 'fail' ||
              waysFrom(it, [...path, keyOf(candidate)]).length > 0,
          ))
      );
    });
  };
  const shown = new Set<string>();
  const guards = plan.guards.map(guard => {
    const next = waysFrom(guard, [keyOf(request)]).filter(
      it => !shown.has(keyOf(it)),
    );
    for (const each of next) shown.add(keyOf(each));
    return { ...guard, next: next.length > 0 ? next : undefined };
  });
  return { ...plan, guards };
}

/**
 * The operations that finish, roll back or repeat an app's latest run.
 *
 * @param view - The app's status, from `withOperation`.
 * @internal
 */
export function suggestAfterRun(
  run: RepairRun,
  view: AppView,
): RepairRequest[] {
  if (run.state === 'running' || run.state === 'done') return [];
  if (view.operation?.id === run.id && stepOf(run, 'restore-keys')?.startedAt)
    return repeatOrUndo(run);
  // A quorum repair applies only while the status asks for it.
  const canRepeat =
    run.state === 'stopped' &&
    !isQuorumRepair(run.request) &&
    !run.isBackupRefused &&
    view.operation?.id !== run.id &&
    (operationOf(run.request).isRepeatable || startedChanges(run).length === 0);
  return canRepeat
    ? [repeatOf(run.request)]
    : (view.verdict.next?.requests ?? []);
}
