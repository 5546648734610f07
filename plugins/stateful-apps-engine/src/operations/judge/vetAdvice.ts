import { AppInputs, nameVolumes } from '../../common';
import { runQuestion } from '../../forecast/forecast';
import { createForecastCase } from '../../forecast/ForecastCase';
import { losesMemory } from '../../status/replication/description';
import { whyNoSuccessor } from '../../status/replication/succession';
import {
  describeReplacedTogether,
  replacedTogether,
} from '../../status/rollout/replacement';
import { whyStrategyRefuses } from '../../status/rollout/rollout';
import { scratchHint } from '../../status/volumes/scratchHint';
import { isUnpaced } from '../../status/workload';
import { isDoubtfulLoss, volumesClearedWith } from './clearedVolumes';
import { checkDataKept } from './prechecks/dataKept';
import { checkDisruptionBudgets } from './prechecks/disruptionBudgets';
import { findExpiredCertificate } from './prechecks/joinBlockers';
import { findOtherHistory } from './prechecks/lastCopies';
import { hostPathRisk } from './risks/hostPathRisk';
import { isUp, roundsOf } from './Round';

/**
 * Judges printed commands that replace all pods, one at a time. They change the
 * pod template too, so the checks of the current template do not apply.
 *
 * @param isLossStated - Whether the text already says that the data must be saved and restored.
 * @returns why the plugin would refuse to run them, if it would.
 */
export function whyNotReplacePods(
  inputs: AppInputs,
  isLossStated: boolean,
): string | undefined {
  const app = { ...createForecastCase(inputs), failedUpdates: [] };
  const { context } = app;
  const unsupported = whyStrategyRefuses(context.set);
  if (unsupported) return unsupported;
  const rounds = roundsOf(
    context,
    context.slots.flatMap(({ pod }) =>
      pod
        ? [
            { type: 'delete-pods', pods: [{ pod: pod.name, podUid: pod.uid }] },
            { type: 'await', until: 'ready' },
          ]
        : [],
    ),
  );
  const refusal = [checkDataKept, checkDisruptionBudgets]
    .map(check => check(app, rounds).guard)
    .find(guard => guard?.outcome === 'fail');
  if (refusal) return refusal.sentence;
  const failover = rounds
    .map(it => whyNoSuccessor(context, it.stopped))
    .find(Boolean);
  if (failover) return failover.sentence;
  if (losesMemory(context, context.slots))
    return 'The app saves nothing to disk, so its data would be lost.';
  const merged = rounds
    .map(round => findOtherHistory(app, round))
    .find(Boolean);
  if (merged) return merged;
  const up = context.slots.filter(slot => isUp(app, slot));
  const expired = up.length > 1 && findExpiredCertificate(context);
  if (expired) return expired.sentence;
  // A replaced server gets its data from the leader.
  if (app.consul?.quorumLost)
    return 'The cluster has no quorum, so a replaced server could not get the data back. Restore the quorum first.';
  if (isLossStated) return undefined;
  if (up.length > 1 && isUnpaced(context.set))
    return 'Nothing paces the rollout, so all replicas may be down at once. Add a readiness probe, or set minReadySeconds.';
  const together = replacedTogether(context).filter(
    ({ pod }) => pod?.phase === 'Running',
  );
  const losesData = (ordinals: number[]) =>
    runQuestion(app, { type: 'delete-pods', ordinals }, true).outcome ===
    'data-lost';
  if (losesData(together.map(it => it.ordinal))) {
    return `${describeReplacedTogether(context.set, together)} That destroys their data. Wait until they are available.`;
  }
  const last = up.find(({ ordinal }) => losesData([ordinal]));
  if (last)
    return `Replacing ${last.name} would destroy the only copy of its data. Back it up, and move it to a PVC first.`;
  const moved = hostPathRisk(app, rounds);
  if (moved) return moved.sentence;
  const doubtful = volumesClearedWith(app, up).filter(
    it => !it.holdsData && isDoubtfulLoss(context, it),
  );
  if (doubtful.length === 0) return undefined;
  return `That deletes the files in ${nameVolumes(doubtful)}, which may include data. If they do not, ${scratchHint(context, doubtful)}.`;
}
