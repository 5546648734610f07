import { majorityOf, NextStep, VolumeSnapshotFacts } from '../../../common';
import { isLive } from '../../contextQueries';
import { isReady } from '../../identityState';
import { appearsToReplicate, dataClaims } from '../../losses/copies';
import { podDeletionWarning } from '../../losses/deletionCost';
import { operatorStep } from '../../nextStep';
import { nodesOfVolumes } from '../../placement/scheduler';
import {
  describeFullPartition,
  describeRolloutDanger,
  failsWithNewestTemplate,
  isTemplateProven,
  partitionCommand,
} from '../../rollout/replacement';
import { snapshotOfLostData } from '../../losses/findLosses';
import { rebindCommand } from '../../volumes/explainClaim';
import { isUnavailable, restoreRequest } from '../../volumes/lostData';
import { currentSnapshots, whyNeverRestored } from '../../volumes/snapshots';
import { snapshotStorage } from '../../volumes/snapshotStorage';
import { IdentityCase, IdentityVerdict } from '../IdentityCheck';

/** The step for a pod that fails with the newest template. It first protects the pods that the rollout has not reached. */
function failedUpdateStep({ context, slot }: IdentityCase): NextStep {
  const { set } = context;
  const warning = podDeletionWarning(context, slot);
  const danger = describeRolloutDanger(context);
  const rollBack = warning ? undefined : ({ repair: 'roll-back' } as const);
  // The controller may wait for the broken pod even after the fix (kubernetes#67250).
  const fix = `fix the pod template, and then delete pod ${slot.name} unless Kubernetes replaces it.`;
  if (!danger || set.updateStrategy === 'OnDelete') {
    const held = describeFullPartition(set);
    return operatorStep(
      `${warning}Roll back, or ${fix} Keep the other pods. ${held}`,
      undefined,
      rollBack,
    );
  }
  const pause = `the partition to ${set.replicas} with the command`;
  return operatorStep(
    warning
      ? `Raise ${pause} now. ${danger} ${warning}Afterwards, roll back and restore the partition.`
      : `Roll back now, or raise ${pause} until the template is fixed. ${danger}`,
    partitionCommand(set, set.replicas),
    rollBack,
  );
}

/** The step for a pod that blocks a rollout. */
function rolloutStep(item: IdentityCase): NextStep {
  const { context, slot } = item;
  const { currentRevision, updateRevision } = context.set.status;
  const updated = context.slots.filter(
    it => it.pod?.revision === updateRevision,
  );
  if (updated.includes(slot)) return failedUpdateStep(item);
  const isUnproven =
    currentRevision !== updateRevision &&
    updated.length > 0 &&
    !isTemplateProven(context);
  if (isUnproven)
    return operatorStep(
      `Keep pod ${slot.name} until ${updated[0].name} is ready with the new template. If that fails, roll back.`,
    );
  const warning = podDeletionWarning(context, slot);
  return operatorStep(
    `${warning}Delete pod ${slot.name}: the template has changed, but the StatefulSet waits for this pod before it continues.`,
    undefined,
    warning ? undefined : { repair: 'free-rollout' },
  );
}

/** The snapshot of a volume that is lost, or whose node or zone is, unless other replicas still serve the data. */
function snapshotToRestore({
  context,
  slot,
}: IdentityCase): VolumeSnapshotFacts | undefined {
  const { set, slots, claims, persistentVolumes } = context;
  if (whyNeverRestored(set)) return undefined;
  const ready = slots.filter(({ pod }) => pod && isReady(pod)).length;
  if (appearsToReplicate(context) && ready >= majorityOf(set.replicas))
    return undefined;
  const names = dataClaims(context, slot);
  // A volume that can be bound again has newer data than any snapshot of it.
  const canRebind = names
    .flatMap(name => claims.get(name) ?? [])
    .some(claim => rebindCommand(context, claim));
  if (canRebind) return undefined;
  const hasNoNode =
    !slot.pod?.nodeName &&
    isLive(context, 'nodes') &&
    nodesOfVolumes(context, slot)?.length === 0;
  const lost = names.filter(
    name =>
      isUnavailable(context, name) ||
      (hasNoNode &&
        !persistentVolumes.get(claims.get(name)?.volumeName ?? '')
          ?.pinnedToNodes),
  );
  // A snapshot that is known to be on the lost volume's node is lost too.
  return currentSnapshots(context)
    .filter(it => lost.includes(it.claim ?? ''))
    .find(it => {
      const { node, survives } = snapshotStorage(context, it);
      const { answer, basis } = survives[node ? 'node' : 'pvc'];
      return answer !== 'no' || basis === 'assumed';
    });
}

/** Adds the restore of a web server's lost page. A snapshot from after the fault lacks the page too. */
function withPageRestore(
  { context, slot }: IdentityCase,
  { next, since = '' }: IdentityVerdict,
): NextStep | undefined {
  const [claim] = dataClaims(context, slot);
  if (!next || !claim) return next;
  const snapshot =
    snapshotOfLostData(context, claim) ??
    currentSnapshots(context).find(
      it =>
        it.claim === claim && Date.parse(it.takenAt ?? '') < Date.parse(since),
    );
  if (!snapshot) return next;
  return operatorStep(
    `${next.sentence} If the page was there at ${snapshot.takenAt}, you can restore the snapshot of that time instead.`,
    next.command,
    restoreRequest(context, snapshot),
  );
}

/** Without a default StorageClass, a restore can still use another one. */
function lacksStorageClass({ context }: IdentityCase, reason: string): boolean {
  return (
    reason === 'StorageClassMissing' ||
    (reason === 'NoDefaultStorageClass' &&
      context.inputs.storageClasses.length === 0)
  );
}

/** Chooses a replica's next step once its diagnosis is final. The default is the advice that came with the diagnosis. */
export function replicaStep(
  item: IdentityCase,
  verdict: IdentityVerdict,
): NextStep | undefined {
  const { mode, reason, next } = verdict;
  const { context, slot } = item;
  // A pod that has not started may still be working, so find out first what it waits for.
  if (mode === 'RolloutStuck')
    return reason === 'NotStarted' ? next : rolloutStep(item);
  if (
    context.set.updateStrategy !== 'OnDelete' &&
    failsWithNewestTemplate(context, slot, verdict)
  ) {
    const step = failedUpdateStep(item);
    // The fault's own remedy is what fixes the template, unless it needs its command.
    return next && !next.command
      ? { ...step, sentence: `${step.sentence} ${next.sentence}` }
      : step;
  }
  if (mode === 'MissingIndex' || mode === 'EmptyVolume')
    return withPageRestore(item, verdict);
  const mayLackVolume =
    mode === 'VolumeUnavailable' || mode === 'TerminatingStuck';
  const snapshot = mayLackVolume && snapshotToRestore(item);
  if (!next || !snapshot) return next;
  // A restore needs that StorageClass too, so its plan would be refused.
  if (lacksStorageClass(item, reason))
    return {
      ...next,
      sentence: `${next.sentence} The new volume starts empty. To get the data back, restore the snapshot from ${snapshot.takenAt}.`,
    };
  return {
    ...next,
    sentence: `If the volume does not return, restore the snapshot from ${snapshot.takenAt} onto a new one. Otherwise: ${next.sentence}`,
    requests: [
      restoreRequest(item.context, snapshot),
      ...(next.requests ?? []),
    ],
  };
}
