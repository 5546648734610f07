import { toError } from '@backstage/errors';
import { RecoveryCheck } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  classifyAdmission,
  isAdmissionOutage,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import {
  judgeRecoveries,
  planRecoveries,
  RecoveryPlan,
  RecoveryTrial,
  usesAcls,
} from '@stateful-apps/engine/operations';
import { advise } from '@stateful-apps/engine/recommendations';
import { EMPTY_CLUSTER_FIX } from '@stateful-apps/engine/status';
import { PlanInputs } from '../../status/PlanInputs';
import {
  GROW_VOLUME,
  readDiskSpace,
  requireDiskSpace,
  requireSpaceForBackup,
} from '../actions/diskSpace';
import {
  checkRestorePath,
  EmptyClusterError,
  obstacleIn,
} from '../actions/restorePath';
import { currentServers } from '../actions/servers';
import { RepairBackups } from '../backup/RepairBackups';
import { findForbidden, findMissingAclPermission } from '../clusterAccess';
import { DryRunner } from '../DryRunner';

const COMMAND_MS = 15_000;

export interface RecoveryTools {
  repairGateway: RepairGateway;
  facts: PlanInputs;
  dryRunner: DryRunner;
  backups: Pick<RepairBackups, 'freeBytes'>;
}

/** Plans the recoveries of a healthy app, and asks the cluster about each. Changes nothing. */
export async function checkRecovery(
  tools: RecoveryTools,
  known: AppInputs,
): Promise<RecoveryCheck> {
  const { repairGateway, facts, dryRunner } = tools;
  const { updateRevision = '' } = known.statefulSet.status;
  const inputs = {
    ...(await facts.addTo(known, { repair: 'quorum' })),
    podStart: await repairGateway
      .checkPodStart(known.ref, updateRevision)
      .catch(() => undefined),
  };
  const advised = advise(known).items.map(it => it.reason);
  const trials: RecoveryTrial[] = [];
  for (const recovery of planRecoveries(inputs, advised)) {
    const { plan, loss, obstacle, inconclusive } = recovery;
    const [dryRuns, access] = await Promise.all([
      dryRunner.ask(inputs, { steps: plan.steps, loss, isRecovery: true }),
      obstacle || inconclusive
        ? {}
        : findMissingAccess(tools, inputs, recovery).catch(error =>
            accessAfter(error, inputs),
          ),
    ]);
    trials.push({ ...recovery, dryRuns, access });
  }
  return judgeRecoveries(inputs, trials);
}

/** The checks of an approval, and of the steps before the point of no return. */
async function findMissingAccess(
  { repairGateway: gateway, backups }: RecoveryTools,
  inputs: AppInputs,
  { scenario, plan }: RecoveryPlan,
): Promise<RecoveryTrial['access']> {
  const { ref } = inputs;
  const forbidden = await findForbidden(gateway, ref, inputs, plan);
  if (forbidden || scenario === 'restore-volumes')
    return { missing: forbidden };
  const servers = currentServers({ run: { ref }, inputs: () => inputs });
  // New servers start from the current pod template, which a paused rollout may not have reached.
  const { updateRevision } = inputs.statefulSet.status;
  const updated = servers.find(({ podUid }) =>
    inputs.pods.some(it => it.uid === podUid && it.revision === updateRevision),
  );
  const server = updated ?? servers[0];
  if (!server) throw new GatewayError('not-found', 'No server is running.');
  const signal = AbortSignal.timeout(COMMAND_MS);
  const disk = plan.strategy
    ? await readDiskSpace({ gateway, signal }, server)
    : {};
  if (disk.used) await requireSpaceForBackup({ backups }, server.pod, disk);
  if (plan.strategy === 'restart-in-place') {
    requireDiskSpace({
      what: `A snapshot of ${server.pod} may need`,
      wanted: disk.used,
      where: 'on its data volume',
      free: disk.free,
      fix: GROW_VOLUME,
    });
    // An exec has no dry run, so a command that only reads stands in.
    const { exitCode } = await gateway.run(
      server,
      { command: 'read-pid' },
      { signal },
    );
    const missing =
      exitCode === 0
        ? await findMissingAclPermission(gateway, ref, inputs, plan)
        : `A repair's commands fail in ${server.pod}. The setup check names the cause.`;
    return { missing };
  }
  let isUnread = !updated && usesAcls(inputs);
  try {
    await checkRestorePath(
      { gateway, signal },
      { ...server, credential: 'snapshot' },
      {
        onTokenAssumed: () => {
          isUnread = true;
        },
      },
    );
  } catch (error) {
    // A rebuild would be refused as it is. After a total loss, only the new servers count.
    const isOpen =
      error instanceof EmptyClusterError &&
      error.isUnread &&
      scenario === 'all-lost';
    if (!isOpen) throw error;
    isUnread = true;
  }
  return isUnread
    ? {
        unread:
          'Whether an empty cluster accepts the snapshotToken: the configuration that new servers get cannot be read.',
      }
    : {};
}

function accessAfter(
  error: unknown,
  inputs: AppInputs,
): RecoveryTrial['access'] {
  const missing = obstacleIn(error, inputs, EMPTY_CLUSTER_FIX);
  if (missing) return { missing };
  const { message } = toError(error);
  return classifyAdmission(message) === 'rejected' &&
    !isAdmissionOutage(message)
    ? {
        missing: `Ask the cluster's administrator to exempt the repair ServiceAccount from the rule that rejects its commands: ${message}`,
      }
    : { unknown: message };
}
