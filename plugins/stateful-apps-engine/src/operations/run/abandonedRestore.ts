import {
  listNames,
  needsFinalizer,
  RepairRun,
  shellCommand,
  SNAPSHOT_KEYS,
  stepOf,
} from '../../common';
import { finalizerCommand } from '../planners/snapshots/swapSteps';

/**
 * What a volume restore leaves in a namespace that is being deleted.
 *
 * @param isCertain - The deletion also removes the RoleBindings, so it is often only suspected.
 * @returns an empty string if the run has changed no volume, or has settled them all.
 */
export function describeAbandonedRestore(
  run: RepairRun,
  isCertain: boolean,
): string {
  const swaps = run.plan.steps.flatMap(({ action }) =>
    action?.type === 'swap-volumes' ? action.swaps : [],
  );
  const reserve = stepOf(run, 'reserve-volumes');
  const swap = stepOf(run, 'swap-volumes');
  const settle = stepOf(run, 'settle-volumes');
  if (!reserve?.startedAt || settle?.outcome === 'done') return '';
  const { namespace } = run.ref;
  const earlier = swaps.flatMap(it => it.volume || []);
  const restored = run.steps.flatMap(({ notes }) =>
    notes.flatMap(it => it.incoming?.volume ?? []),
  );
  const isRetained = reserve.outcome === 'done' && !settle?.startedAt;
  const isHeld =
    needsFinalizer(swaps) && swap?.startedAt && swap.outcome !== 'done';
  // kubectl patches the other PVCs even if one is already gone.
  const release = finalizerCommand(
    shellCommand`kubectl -n ${namespace}`,
    swaps.flatMap(it => (it.claimUid ? it.claim : [])),
    'remove',
  );
  return [
    isCertain
      ? `Namespace ${namespace} is being deleted, so the restore cannot finish.`
      : `If namespace ${namespace} is being deleted, the restore cannot finish.`,
    isRetained
      ? 'Its PersistentVolumes are retained until you delete them.'
      : 'Check which of its PersistentVolumes are retained.',
    earlier.length > 0 && `The earlier data is on ${listNames(earlier)}.`,
    `The restored data is on ${listNames([...new Set(restored)])}.`,
    isHeld &&
      `The finalizer ${SNAPSHOT_KEYS.finalizer} keeps the namespace Terminating. In that case, remove it: \`${release}\`.`,
  ]
    .filter(Boolean)
    .join(' ');
}
