import { isLive, unknownReason } from '../../assess/contextQueries';
import { AppInputs, RepairPlan, RepairRequest } from '../../model';
import { showPodsCommand } from '../commands';
import { planWithoutSteps } from '../planWithoutSteps';
import { planForceLeave } from './forceLeave';
import {
  createOperationCase,
  OperationCase,
  OperationResult,
} from './OperationCase';
import { planRecreateClaim } from './recreateClaim';
import { planRefreshVolume } from './refreshVolume';
import { planReleasePod } from './releasePod';
import { planRemovePeer } from './removePeer';
import { planRestart, planRestartPod } from './restart';
import { planFreeRollout, planRollBack } from './rollout';
import { planScale } from './scale';

/**
 * A request for a maintenance operation on one server, one PVC or the
 * StatefulSet.
 *
 * @internal
 */
export type OperationRequest = Exclude<
  RepairRequest,
  { repair: 'quorum' | 'restore' }
>;

/** Operations that rely on Consul's membership or replication. */
const CONSUL_ONLY: ReadonlySet<OperationRequest['repair']> = new Set([
  'remove-peer',
  'force-leave',
  'refresh-volume',
]);

function dispatch(
  subject: OperationCase,
  request: OperationRequest,
): OperationResult {
  const { context } = subject;
  const unread = (['statefulsets', 'pods'] as const).find(
    resource => !isLive(context, resource),
  );
  if (unread) {
    return {
      guard: 'Applies',
      outcome: 'unknown',
      sentence: `The state of the app is unknown: ${unknownReason(
        context,
        unread,
      )}.`,
      evidence: [],
    };
  }
  switch (request.repair) {
    case 'remove-peer':
      return planRemovePeer(subject, request.nodeId);
    case 'force-leave':
      return planForceLeave(subject, request.member);
    case 'restart-pod':
      return planRestartPod(subject, request.ordinal);
    case 'refresh-volume':
      return planRefreshVolume(subject, request.ordinal);
    case 'release-pod':
      return planReleasePod(subject, request.ordinal);
    case 'recreate-claim':
      return planRecreateClaim(subject, request.ordinal);
    case 'free-rollout':
      return planFreeRollout(subject);
    case 'restart':
      return planRestart(subject);
    case 'roll-back':
      return planRollBack(subject);
    case 'scale':
      return planScale(subject, request.replicas);
    default:
      throw new TypeError(`No such repair: ${JSON.stringify(request)}`);
  }
}

/**
 * @returns `undefined` if the request does not apply to this kind of app.
 *
 * @internal
 */
export function planOperation(
  inputs: AppInputs,
  request: OperationRequest,
): RepairPlan | undefined {
  const { status } = inputs.statefulSet;
  const subject = createOperationCase(inputs);
  const isConsul = subject.view.kind === 'consul';
  if (CONSUL_ONLY.has(request.repair) && !isConsul) return undefined;
  const found = dispatch(subject, request);
  const guards = ('guard' in found ? [found] : found.guards).map(guard => ({
    // The default for a precheck without a more specific command.
    command: showPodsCommand(inputs.statefulSet),
    ...guard,
  }));
  const plan: RepairPlan = {
    ...planWithoutSteps(inputs, guards),
    ...(status.updateRevision && { revision: status.updateRevision }),
  };
  if (plan.refusedBy || 'guard' in found) {
    return { refusedBy: 'Applies', ...plan };
  }
  const { why, loss, untouched } = found;
  return {
    ...plan,
    why,
    ...(loss && { loss }),
    steps: found.steps(),
    untouched,
  };
}
