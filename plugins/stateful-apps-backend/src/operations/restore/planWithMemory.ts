import {
  BackupView,
  RepairPlan,
  RepairRun,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import {
  memoryToRestore,
  planRestore,
  withMemoryCheck,
} from '@stateful-apps/engine/operations';
import { isDeepStrictEqual } from 'node:util';
import { BackupToRestore } from '../../consulBackups/types';
import { readMemory } from '../actions/requireMemory';
import { currentServers } from '../actions/servers';
import { RepairJournal } from '../journal/RepairJournal';
import { measuredMemory } from './prepare';

/** A silent server must not hold up the plan. The restore checks it again. */
const TIMEOUT_MS = 5_000;

/** Plans a restore, and checks its need against the servers' memory. */
export async function planWithMemory(
  {
    gateway,
    journal,
  }: {
    gateway: Pick<RepairGateway, 'run'>;
    journal: Pick<RepairJournal, 'list'>;
  },
  inputs: AppInputs,
  request: RestoreRequest,
  backup: BackupToRestore,
): Promise<RepairPlan | undefined> {
  const plan = planRestore(inputs, request, backup);
  if (!plan || plan.refusedBy) return plan;
  const { ref } = inputs;
  const [last] = await journal.list(ref, { limit: 1 });
  const bytes = measuredBy(last, request) ?? estimate(request, backup);
  if (!bytes) return plan;
  const { limited } = await readMemory(
    { gateway, signal: AbortSignal.timeout(TIMEOUT_MS) },
    currentServers({ inputs: () => inputs, run: { ref, plan } }),
    bytes,
  );
  return withMemoryCheck(plan, inputs, limited, bytes);
}

/**
 * A run reads the whole backup and finds a tmpfs, which a plan does not. Without
 * its result, the next plan would lack the risk that stopped the run.
 */
function measuredBy(
  run: RepairRun | undefined,
  { backup, keys, prefix }: RestoreRequest,
): number | undefined {
  if (run?.state !== 'stopped' || !isRestore(run.request)) return undefined;
  const tried = [run.request.backup, run.request.keys, run.request.prefix];
  return isDeepStrictEqual(tried, [backup, keys, prefix])
    ? measuredMemory(run)
    : undefined;
}

/** The need of a whole backup. An older manifest has only the compressed size, a lower bound. */
function estimate(
  { keys, prefix }: RestoreRequest,
  { snapshot, counts }: BackupView,
): number | undefined {
  if (keys !== undefined || prefix !== undefined) return undefined;
  return memoryToRestore({
    stateBytes: snapshot.stateBytes ?? snapshot.bytes,
    counts,
  });
}
