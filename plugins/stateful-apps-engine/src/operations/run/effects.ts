import { AppInputs, ConsulProbe, RepairAction, RepairRun } from '../../common';
import { describeStopping } from '../../status/rollout/describeStopping';
import { isObserved } from '../steps/STEPS';

function consulProbes({ probes }: AppInputs): ConsulProbe[] {
  return [...probes.values()].flatMap(probe =>
    probe.kind === 'consul' ? [probe] : [],
  );
}

function isSetChanged(
  { statefulSet: { replicas, status } }: AppInputs,
  { change }: Extract<RepairAction, { type: 'change-set' }>,
): boolean {
  if ('replicas' in change) return replicas === change.replicas;
  return 'revision' in change
    ? status.updateRevision === change.revision
    : status.updateRevision !== change.from;
}

/**
 * Describes the effect of an action that is not visible yet, if there is one.
 */
export function pendingChange(
  inputs: AppInputs,
  action: RepairAction,
): string | undefined {
  if (!isObserved(action)) return undefined;
  switch (action.type) {
    case 'delete-pods': {
      const uids = new Set(action.pods.map(({ podUid }) => podUid));
      const left = inputs.pods.filter(({ uid }) => uids.has(uid));
      if (left.length === 0) return undefined;
      return (
        describeStopping(left, inputs.now) ||
        `${left[0].name} has not terminated yet.`
      );
    }
    case 'delete-claim':
      return inputs.claims.some(({ uid }) => uid === action.claimUid)
        ? `PVC ${action.claim} is not deleted yet.`
        : undefined;
    case 'change-set':
      return isSetChanged(inputs, action)
        ? undefined
        : 'The change to the StatefulSet is not visible yet.';
    case 'apply-settings':
      return action.replacesPods &&
        inputs.statefulSet.status.updateRevision === action.from
        ? 'The change to the StatefulSet is not visible yet.'
        : undefined;
    case 'recreate-set':
      return inputs.statefulSet.uid === action.setUid
        ? 'The new StatefulSet is not visible yet.'
        : undefined;
    case 'transfer-leader':
      return consulProbes(inputs).some(
        ({ nodeId, raft }) =>
          nodeId === action.server.nodeId && raft?.state === 'Leader',
      )
        ? `${action.server.pod} is still the leader.`
        : undefined;
    case 'remove-peer':
      return consulProbes(inputs).some(({ raftServers }) =>
        raftServers?.some(({ nodeId }) => nodeId === action.nodeId),
      )
        ? 'The peer is still in the Raft configuration.'
        : undefined;
    case 'force-leave':
      return consulProbes(inputs).some(({ members }) =>
        members?.some(
          ({ name, status }) => name === action.member && status === 'failed',
        ),
      )
        ? `${action.member} is still listed as failed.`
        : undefined;
    default:
      return action satisfies never;
  }
}

/**
 * Describes an effect of an earlier step that is not visible yet. Without this
 * check, the healthy state before a change would pass as recovery from it.
 *
 * @returns `undefined` once all effects are visible.
 */
export function pendingEffect(
  { plan, steps }: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  for (const [index, { action }] of plan.steps.slice(0, step).entries()) {
    const why =
      steps[index].startedAt && action && pendingChange(inputs, action);
    if (why) return why;
  }
  return undefined;
}

/** A live watch shows a new revision well within this time. */
const REVERTED_MS = 60_000;

/** Whether another writer has taken back the pod template that the run wrote. */
export function isReverted(
  { plan, steps }: RepairRun,
  inputs: AppInputs,
  workedMs: number,
): boolean {
  const { statefulSet: set, freshness, now } = inputs;
  const isCurrent =
    set.status.observedGeneration === set.generation &&
    freshness.some(it => it.resource === 'statefulsets' && it.state === 'live');
  return (
    isCurrent &&
    plan.steps.some(({ action }, index) => {
      const { outcome, endedAt = now } = steps[index];
      const setsTemplate =
        action?.type === 'apply-settings' ||
        (action?.type === 'change-set' && !('replicas' in action.change));
      return (
        setsTemplate &&
        outcome === 'done' &&
        Math.min(Date.parse(now) - Date.parse(endedAt), workedMs) >
          REVERTED_MS &&
        pendingChange(inputs, action)
      );
    })
  );
}
