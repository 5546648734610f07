import { isLive, whyUnknown } from '../../assess/context';
import { AppInputs, RepairPlan, RepairRequest } from '../../model';
import { showPods } from '../guards/showPods';
import { planWithoutSteps } from '../planWithoutSteps';
import { createSmallCase } from './createSmallCase';
import { forceLeave } from './forceLeave';
import { freeRollout } from './freeRollout';
import { recreateClaim } from './recreateClaim';
import { refreshVolume } from './refreshVolume';
import { releasePod } from './releasePod';
import { removePeer } from './removePeer';
import { restart } from './restart';
import { restartPod } from './restartPod';
import { rollBack } from './rollBack';
import { scale } from './scale';
import { SmallCase } from './SmallCase';
import { SmallAnswer } from './SmallPlan';

/** All that touches one server, one claim or the set itself. @internal */
export type SmallRequest = Exclude<
  RepairRequest,
  { repair: 'quorum' | 'restore' }
>;

/** What only Consul has, or can give back. */
const OF_CONSUL: ReadonlySet<SmallRequest['repair']> = new Set([
  'remove-peer',
  'force-leave',
  'refresh-volume',
]);

function answer(subject: SmallCase, request: SmallRequest): SmallAnswer {
  const { context } = subject;
  const unread = (['statefulsets', 'pods'] as const).find(
    resource => !isLive(context, resource),
  );
  if (unread) {
    return {
      guard: 'Applies',
      outcome: 'unknown',
      sentence: `Not known how it is now: ${whyUnknown(context, unread)}.`,
      evidence: [],
    };
  }
  switch (request.repair) {
    case 'remove-peer':
      return removePeer(subject, request.nodeId);
    case 'force-leave':
      return forceLeave(subject, request.member);
    case 'restart-pod':
      return restartPod(subject, request.ordinal);
    case 'refresh-volume':
      return refreshVolume(subject, request.ordinal);
    case 'release-pod':
      return releasePod(subject, request.ordinal);
    case 'recreate-claim':
      return recreateClaim(subject, request.ordinal);
    case 'free-rollout':
      return freeRollout(subject);
    case 'restart':
      return restart(subject);
    case 'roll-back':
      return rollBack(subject);
    case 'scale':
      return scale(subject, request.replicas);
    default:
      throw new TypeError(`No such repair: ${JSON.stringify(request)}`);
  }
}

/**
 * @returns `undefined` where the request makes no sense for this app.
 * @internal
 */
export function planSmall(
  inputs: AppInputs,
  request: SmallRequest,
): RepairPlan | undefined {
  const { status } = inputs.statefulSet;
  const subject = createSmallCase(inputs);
  const isConsul = subject.view.kind === 'consul';
  if (OF_CONSUL.has(request.repair) && !isConsul) return undefined;
  const found = answer(subject, request);
  const guards = ('guard' in found ? [found] : found.guards).map(guard => ({
    // Where nothing shows more of what a guard is about.
    command: showPods(inputs.statefulSet),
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
