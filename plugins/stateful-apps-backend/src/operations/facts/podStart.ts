import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  AutoscalerFacts,
  PodStartFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { isPaced, revisionToStart } from '@stateful-apps/engine/operations';
import { completedSet } from '@stateful-apps/engine/status';

/** A step that only waits reruns no precheck, and is polled every second. */
function isWaiting({ plan, steps }: RepairRun): boolean {
  const { action } = plan.steps[steps.findIndex(it => !it.outcome)] ?? {};
  return !action || action.type === 'await' || action.type === 'verify';
}

/** A server that follows a leader has joined, so its keyring is the cluster's. */
function keyringOf(
  inputs: AppInputs,
): Record<'pod' | 'podUid' | 'container' | 'dataDir', string> | undefined {
  const { data, settings } = completedSet(inputs).app;
  const server = inputs.pods.find(({ uid, deletionTimestamp }) => {
    const probe = inputs.probes.get(uid);
    return probe?.kind === 'consul' && probe.leader && !deletionTimestamp;
  });
  return server && data && settings.some(({ name }) => name === 'encrypt')
    ? {
        pod: server.name,
        podUid: server.uid,
        container: data.container,
        dataDir: data.path,
      }
    : undefined;
}

export async function readAutoscalers(
  gateway: Pick<RepairGateway, 'listAutoscalers'>,
  { ref }: AppInputs,
  run?: RepairRun,
): Promise<AutoscalerFacts[] | undefined> {
  if (run && isWaiting(run)) return undefined;
  return gateway.listAutoscalers(ref).catch(() => undefined);
}

/** What a new pod would find, if the plan starts one. */
export async function readPodStart(
  gateway: Pick<RepairGateway, 'checkPodStart'>,
  inputs: AppInputs,
  request: RepairRequest,
  run?: RepairRun,
): Promise<PodStartFacts | undefined> {
  if (run && isWaiting(run)) return undefined;
  const isUnderWay =
    run?.steps[0].startedAt &&
    (isPaced(run) ||
      run.plan.steps.some(it => it.action?.type === 'swap-volumes'));
  const revision = isUnderWay
    ? inputs.statefulSet.status.updateRevision
    : revisionToStart(inputs, request);
  if (!revision) return undefined;
  // Repairs may be disabled here. The plan then lists the start as not checked.
  return gateway
    .checkPodStart(inputs.ref, revision, {
      keyring: keyringOf(inputs),
    })
    .catch(() => undefined);
}
