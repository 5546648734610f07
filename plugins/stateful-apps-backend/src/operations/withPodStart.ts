import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  findOperation,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { isPaced, revisionToStart } from '@stateful-apps/engine/operations';
import { completedSet } from '@stateful-apps/engine/status';
import { PlanInputs } from '../status/PlanInputs';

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

/** Adds `podStart` to the inputs of plans that start pods, and `autoscalers` to those of `scale`. */
export function withPodStart(
  source: PlanInputs,
  gateway: Pick<RepairGateway, 'checkPodStart' | 'listAutoscalers'>,
): PlanInputs {
  return {
    async addTo(known, request, run) {
      let inputs = await source.addTo(known, request, run);
      if (run && isWaiting(run)) return inputs;
      if (findOperation(request.repair)?.facts.includes('autoscalers')) {
        const autoscalers = await gateway
          .listAutoscalers(inputs.ref)
          .catch(() => undefined);
        inputs = { ...inputs, autoscalers };
      }
      const isUnderWay =
        run?.steps[0].startedAt &&
        (isPaced(run) ||
          run.plan.steps.some(it => it.action?.type === 'swap-volumes'));
      const revision = isUnderWay
        ? inputs.statefulSet.status.updateRevision
        : revisionToStart(inputs, request);
      if (!revision) return inputs;
      // Repairs may be disabled here. The plan then lists the start as not checked.
      const podStart = await gateway
        .checkPodStart(inputs.ref, revision, { keyring: keyringOf(inputs) })
        .catch(() => undefined);
      return podStart ? { ...inputs, podStart } : inputs;
    },
  };
}
