import {
  LABEL_MANAGED_BY,
  listNames,
  MANAGED_BY,
  RepairRisk,
  RepairRiskCode,
  VolumeSwap,
} from '../../../common';
import { orderedStartWarning } from '../../../status/checks/identity/orderedStart';
import { AssessContext } from '../../../status/context';
import { appearsToReplicate } from '../../../status/losses/copies';
import {
  appearsToFollowPrimary,
  replicationEvidence,
} from '../../../status/replication/description';
import { roleOf } from '../../../status/replication/roles';
import { sharingSiblings } from '../../../status/replication/siblings';
import {
  isOfEarlierApp,
  replicaOfClaim,
} from '../../../status/volumes/snapshots';
import { testResultOf } from '../../../status/volumes/testResults';
import { createRisk } from '../../judge/riskRules';
import { ReplicaClaim } from './replicaClaims';
import { RestoreScope } from './restoreScope';
import { lossLabel, RestoreSource } from './restoreSources';

/** How long after its StatefulSet the other objects of a manifest may appear. */
const APPLY_MS = 10_000;

type Sentences = Array<string | false | undefined>;

/** Further replicas that an app at zero is known to have had, and of which no PVC is left. */
function forgottenReplicas(
  { set, inputs }: AssessContext,
  { replicas, targets }: RestoreScope,
): string[] {
  if (set.replicas > 0 || set.claimTemplates.length === 0) return [];
  const savedAt = Date.parse(targets[0].source.takenAt ?? '');
  const ordinals = [
    ...(inputs.snapshots?.items ?? []).map(it =>
      replicaOfClaim(set, it.claim ?? ''),
    ),
    ...Object.entries(inputs.incarnations ?? {}).flatMap(
      ([ordinal, { goneAt = '' }]) =>
        Date.parse(goneAt) < savedAt ? [] : Number(ordinal),
    ),
  ];
  return [...new Set(ordinals)]
    .filter(it => it > replicas.at(-1)!.ordinal)
    .map(it => `${set.name}-${it}`);
}

/** Replicas or volumes that go back in time without the others. */
function partialRestore(
  context: AssessContext,
  scope: RestoreScope,
): Sentences {
  const { set } = context;
  const { targets, untouched, lacking } = scope;
  const forgotten = forgottenReplicas(context, scope);
  const pods = new Set(targets.map(({ slot }) => slot.name));
  const { primary, data } = replicationEvidence(context).apparent;
  const others = sharingSiblings(context)
    .filter(it => it.replicas > 0 && it.lacks !== 'data')
    .map(it => it.name);
  const isOverwritten =
    primary === 'outside' ||
    (appearsToFollowPrimary(context) &&
      context.slots.some(
        it => !pods.has(it.name) && roleOf(context, it)?.isPrimary,
      ));
  const areIndependent = data?.value === 'own';
  const names = (claims: readonly ReplicaClaim[]) =>
    listNames(claims.map(it => it.name));
  const empty = untouched.filter(
    it =>
      it.template &&
      !it.claim?.volumeName &&
      (set.replicas === 0 || lacking.includes(it)),
  );
  const later = targets.filter(it => lossLabel(context, it.source));
  return [
    later.length > 0 &&
      `This does not bring back what PVC ${names(later)} lost, because the source is from after that loss. The loss is reported until you restore an earlier snapshot, or accept it.`,
    isOverwritten &&
      `This recovers nothing: the primary overwrites the restored data of ${listNames([...pods])}. Restore the primary together with its replicas instead.`,
    others.length > 0 &&
      !isOverwritten &&
      `StatefulSet ${listNames(others)} shares this data and is not restored, so it is then ahead of ${set.name}. Restore it to the same time, or resync it afterwards.`,
    lacking.length > 0 && `The set has no snapshot of PVC ${names(lacking)}.`,
    forgotten.length > 0 &&
      `The set lacks ${listNames(forgotten)}, which starts empty if you scale up that far.`,
    empty.length > 0 &&
      `PVC ${names(empty)} has no volume and is not restored, so ${listNames([...new Set(empty.map(it => it.slot.name))])} starts empty.`,
    untouched.some(it => it.template && !pods.has(it.slot.name)) &&
      !areIndependent &&
      !isOverwritten &&
      `Only ${listNames([...pods])} ${pods.size > 1 ? 'go' : 'goes'} back in time. Unless the replicas are independent, the old data may corrupt the others or be overwritten by them.`,
    untouched.some(it => !it.template || pods.has(it.slot.name)) &&
      `Only PVC ${names(targets)} is restored, and may not match the replica's other volumes.`,
  ];
}

/** Whether the pods would start with another template or configuration than the data was saved with. */
function hasChangedSince(
  { set, inputs }: AssessContext,
  { takenAt = '', snapshot, aside }: RestoreSource,
): boolean {
  // Applying a deleted app again recreates all its objects, which shows no change.
  const since = isOfEarlierApp(set, snapshot ?? aside!)
    ? Date.parse(set.creationTimestamp ?? '') + APPLY_MS
    : Date.parse(takenAt);
  const isNewer = (at = '') => Date.parse(at) > since;
  const { updateRevision } = set.status;
  const revisions = inputs.controllerRevisions;
  const current = revisions.find(it => it.name === updateRevision);
  const saved = snapshot?.revision
    ? revisions.find(it => it.name === snapshot.revision)
    : revisions
        .filter(it => !isNewer(it.creationTimestamp))
        .sort((a, b) => a.revision - b.revision)
        .at(-1);
  const isOtherRevision = snapshot?.revision
    ? snapshot.revision !== updateRevision
    : isNewer(current?.creationTimestamp);
  // A rolling restart adds a revision with the same template.
  const isOtherTemplate =
    isOtherRevision &&
    (saved?.templateHash === undefined ||
      saved.templateHash !== current?.templateHash);
  return (
    isOtherTemplate ||
    (inputs.podStart?.objects ?? []).some(it => isNewer(it.changedAt))
  );
}

/** What writes to the restored files when the pod starts. */
function changedFiles(
  context: AssessContext,
  { targets }: RestoreScope,
): Sentences {
  const { set } = context;
  const isRewritten = targets.some(it => set.initVolumes?.includes(it.volume));
  // A created nginx rewrites its pages only if their source has changed.
  const isCreated = set.labels[LABEL_MANAGED_BY] === MANAGED_BY;
  const hasChanged = targets.some(it => hasChangedSince(context, it.source));
  return [
    isRewritten &&
      ((set.app.kind === 'web' && !isCreated) || hasChanged) &&
      'An init container mounts the volume, and may overwrite the restored files when the pod starts.',
    hasChanged &&
      'The pod template or its configuration has changed since the data was saved, so the app may migrate or replace it again. If that change did the damage, roll it back first.',
  ];
}

/** Snapshots of running replicas are seconds apart, and only an app whose members report it is seen to reconcile them. */
function differingReplicas(
  context: AssessContext,
  { targets, isQuorum }: RestoreScope,
): RepairRisk[] {
  const { observed, apparent } = replicationEvidence(context);
  const live = targets.filter(
    ({ template, source: { snapshot } }) =>
      template && snapshot && !snapshot.isOfStoppedApp,
  );
  if (
    new Set(live.map(it => it.slot.name)).size < 2 ||
    observed.data ||
    apparent.data?.value === 'own'
  )
    return [];
  const replicates =
    isQuorum || appearsToReplicate(context) || apparent.data?.value === 'all';
  return [
    createRisk('ReplicasMayDiffer', {
      sentence: `The snapshots are not known to be from a stopped app, so the replicas were saved at different moments. ${
        replicates ? 'They' : 'If they copy each other, they'
      } may have different data afterwards, and stay ready without reconciling it. Compare their data after the restore, or restore a set that was taken at 0 replicas.`,
      replicates,
    }),
  ];
}

/** The risks that depend on the snapshots. */
export function restoreRisks(
  context: AssessContext,
  scope: RestoreScope,
  swaps: readonly VolumeSwap[],
): RepairRisk[] {
  const tuned = swaps.filter(it => it.attributesClass);
  const failed = scope.targets.flatMap(({ source: { snapshot } }) =>
    snapshot && testResultOf(context.inputs, snapshot) === 'failed'
      ? snapshot.name
      : [],
  );
  const found: Array<[RepairRiskCode, Sentences]> = [
    [
      'CopyFailedTest',
      [
        failed.length > 0 &&
          `VolumeSnapshot ${listNames(failed)} failed its restore test, so it is damaged or lacks the data.`,
      ],
    ],
    ['PartialRestore', partialRestore(context, scope)],
    ['RestoredFilesChanged', changedFiles(context, scope)],
    ['OrderedStart', [scope.isQuorum && orderedStartWarning(context.set)]],
    [
      'AttributesClassDiffers',
      [
        tuned.length > 0 &&
          `The PVC template lacks the VolumeAttributesClass of PVC ${listNames(tuned.map(it => `${it.claim} (${it.attributesClass})`))}. The restored volume starts without it, and gets it back afterwards. The replaced volume does not fit the template, so Undo is refused: take a snapshot first to keep a way back.`,
      ],
    ],
  ];
  const risks = found.flatMap(([code, sentences]): RepairRisk[] => {
    const sentence = sentences.filter(Boolean).join(' ');
    return sentence ? [createRisk(code, { sentence })] : [];
  });
  return [...risks, ...differingReplicas(context, scope)];
}
