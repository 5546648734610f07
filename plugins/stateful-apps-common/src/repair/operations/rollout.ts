import { isLive } from '../../assess/context/isLive';
import { unknownReason } from '../../assess/context/whyUnknown';
import { GuardResult } from '../../model';
import { shellCommand } from '../../lib/shell';
import { brokenPods } from '../small/brokenPods';
import { forecastAllowsGuard } from './guards';
import { noOtherActorGuard } from '../small/guards/nobodyActs';
import { failedGuard } from '../small/guards/refuse';
import { OperationCase } from '../small/SmallCase';
import { OperationResult } from '../small/SmallPlan';
import { awaitHealthyStep } from './steps';
import { changeSetStep } from '../small/steps/changeSet';
import { deletePodsStep } from '../small/steps/deletePods';
import { transferLeadershipSteps, warnOfElection } from './leadershipTransfer';

/** Only the pods that are replaced: all of them at once at worst, one after the other at best. */
function allows(subject: OperationCase, ordinals: number[]): GuardResult {
  const atOnce = forecastAllowsGuard(subject, {
    type: 'delete-pods',
    ordinals,
  });
  return atOnce.outcome === 'pass'
    ? atOnce
    : forecastAllowsGuard(subject, { type: 'roll-out' });
}

/** The pod template of the revision before comes back, as `kubectl rollout undo` does it. @internal */
export function planRollBack(subject: OperationCase): OperationResult {
  const { context } = subject;
  const { set, inputs } = context;
  if (!isLive(context, 'controllerrevisions')) {
    const why = unknownReason(context, 'controllerrevisions');
    return failedGuard('Applies', `Its revisions are not known: ${why}.`, {
      outcome: 'unknown',
    });
  }
  const [before] = inputs.controllerRevisions
    .filter(({ name }) => name !== set.status.updateRevision)
    .sort((a, b) => b.revision - a.revision);
  if (!before) {
    return failedGuard('Applies', `${set.name} has had one revision only.`);
  }
  const leaving = context.slots.flatMap(({ role, pod, ordinal }) =>
    role === 'replica' && pod && pod.revision !== before.name ? [ordinal] : [],
  );
  const broken = brokenPods(subject).filter(
    pod => pod.revision !== before.name,
  );
  return {
    guards: [noOtherActorGuard(subject, 'rollout'), allows(subject, leaving)],
    why: warnOfElection(
      subject,
      leaving,
      `The pod template of revision ${before.revision} comes back.`,
    ),
    untouched: ['the claims', 'the pods that still have that revision'],
    steps: () => [
      ...transferLeadershipSteps(subject, leaving),
      changeSetStep(
        subject,
        { revision: before.name },
        {
          sentence: `Go back to revision ${before.revision}.`,
          command: shellCommand`rollout undo statefulset/${set.name} --to-revision=${before.revision}`,
          expects: 'Pods of the later revision are replaced.',
        },
      ),
      // The controller waits for a broken pod before it replaces any (kubernetes#67250).
      ...(broken.length > 0 ? [deletePodsStep(broken)] : []),
      awaitHealthyStep(subject),
    ],
  };
}
