import { toError } from '@backstage/errors';
import { RecoveryCheck } from '@stateful-apps/backstage-plugin-common';
import {
  advise,
  AppInputs,
  classifyAdmission,
  isAdmissionOutage,
  judgeRecoveries,
  planRecoveries,
  RecoveryPlan,
  RecoveryTrial,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { checkRestorePath, NoResponseError } from '../actions/restorePath';
import { currentServers } from '../actions/servers';
import { findForbidden, findMissingAclPermission } from '../clusterAccess';
import { DryRunner } from '../DryRunner';
import { PlanInputs } from '../PlanInputs';

const COMMAND_MS = 15_000;

export interface RecoveryTools {
  repairGateway: RepairGateway;
  leases: PlanInputs;
  dryRunner: DryRunner;
}

/** Plans the recoveries of a healthy app, and asks the cluster about each. Changes nothing. */
export async function checkRecovery(
  { repairGateway, leases, dryRunner }: RecoveryTools,
  known: AppInputs,
): Promise<RecoveryCheck> {
  const { updateRevision = '' } = known.statefulSet.status;
  const inputs = {
    ...(await leases.addTo(known, { repair: 'quorum' })),
    podStart: await repairGateway
      .checkPodStart?.(known.ref, updateRevision, { skipAdmission: true })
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
        : findMissingAccess(repairGateway, inputs, recovery).then(
            missing => ({ missing }),
            accessAfter,
          ),
    ]);
    trials.push({ ...recovery, dryRuns, access });
  }
  return judgeRecoveries(inputs, trials);
}

/** The checks of an approval, and of the steps before the point of no return. */
async function findMissingAccess(
  gateway: RepairGateway,
  inputs: AppInputs,
  { scenario, plan }: RecoveryPlan,
): Promise<string | undefined> {
  const { ref } = inputs;
  const forbidden = await findForbidden(gateway, ref, inputs, plan);
  if (forbidden || scenario === 'restore-volumes') return forbidden;
  const [server] = currentServers({ run: { ref }, inputs: () => inputs });
  if (!server) throw new GatewayError('not-found', 'No server is running.');
  const signal = AbortSignal.timeout(COMMAND_MS);
  if (plan.strategy === 'restart-in-place') {
    // An exec has no dry run, so a command that only reads stands in.
    const { exitCode } = await gateway.run(
      server,
      { command: 'read-pid' },
      { signal },
    );
    return exitCode === 0
      ? findMissingAclPermission(gateway, ref, inputs, plan)
      : `A repair's commands fail in ${server.pod}. The setup check names the cause.`;
  }
  // A backup has the token that took it, but a rebuild starts without any.
  await checkRestorePath(
    { gateway, signal },
    { ...server, credential: 'snapshot' },
    { snapshotHasToken: () => scenario === 'all-lost' },
  );
  return undefined;
}

function accessAfter(error: unknown): RecoveryTrial['access'] {
  const { name, message } = toError(error);
  // `checkRestorePath` reports its findings as plain errors.
  if (name === 'Error' && !(error instanceof NoResponseError))
    return { missing: message };
  return classifyAdmission(message) === 'rejected' &&
    !isAdmissionOutage(message)
    ? {
        missing: `Ask the cluster's administrator to exempt the repair ServiceAccount from the rule that rejects its commands: ${message}`,
      }
    : { unknown: message };
}
