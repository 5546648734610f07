import {
  ClaimFacts,
  includesNamespace,
  matchesLabels,
  PodFacts,
  shellCommand,
  VELERO_CLASS,
  VeleroBackupFacts,
  VeleroRun,
  VeleroScope,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { Gap } from '../../evidence/Source';

const OPT_IN = 'backup.velero.io/backup-volumes';
const EXCLUDE = 'velero.io/exclude-from-backup';
/** No snapshot or plugin copies such a volume, so its only evidence is a record. */
const WITHOUT_SNAPSHOTS = ['local', 'hostPath', 'nfs'];

type Labels = Readonly<Record<string, string>>;

/** A PVC as Velero meets it. Without a pod, the template stands in for it. */
export interface Subject {
  name: string;
  claim?: ClaimFacts;
  pod?: PodFacts;
  podLabels: Labels;
  /** The name of the pod's volume. */
  volume: string;
}

export function subjectOf(context: AssessContext, name: string): Subject {
  const { set, inputs, claims } = context;
  const mounts = (it: { claimName?: string }) => it.claimName === name;
  const pod = inputs.pods.find(it => it.volumes.some(mounts));
  const volume =
    (pod?.volumes ?? set.templateVolumes).find(mounts) ??
    set.claimTemplates.find(it => name.startsWith(`${it.name}-${set.name}-`));
  return {
    name,
    claim: claims.get(name),
    pod,
    podLabels: pod?.labels ?? set.templateLabels,
    volume: volume?.name ?? name,
  };
}

const selects = ({ selectors }: VeleroScope, labels: Labels) =>
  selectors.length === 0 || selectors.some(it => matchesLabels(it, labels));

/** Whether a Schedule or a Backup includes the PVC or its pod. */
export function applies(
  { set }: AssessContext,
  scope: VeleroScope,
  { claim, podLabels }: Subject,
): boolean {
  return (
    (scope.hasPods || scope.hasClaims) &&
    includesNamespace(scope, set.namespace) &&
    (selects(scope, podLabels) || (!!claim && selects(scope, claim.labels)))
  );
}

/** The sentence with the command that tells more. */
export function runVelero(
  kind: 'backup' | 'schedule',
  { name, namespace }: { name: string; namespace?: string },
): string {
  const flags = [
    ...(kind === 'backup' ? ['--details'] : []),
    ...(namespace === 'velero' ? [] : ['-n', namespace]),
  ];
  return `Run "${shellCommand`velero ${kind} describe ${[name, ...flags]}`}".`;
}

/** Why file-system backup cannot copy the PVC even if it is asked to, with the fix. */
function whyNoFiles(
  { scope }: VeleroBackupFacts,
  { claim, podLabels }: Subject,
  source?: string,
): string | undefined {
  if (source === 'hostPath')
    return 'File-system backup cannot read hostPath volumes. Move the data to a local or CSI volume.';
  if (claim?.volumeMode)
    return 'File-system backup cannot read block volumes. Use the data mover.';
  if (!scope.hasPods)
    return 'File-system backup requires the pod. Include pods in the resources of the schedule.';
  return selects(scope, podLabels)
    ? undefined
    : "File-system backup requires the pod. Make the schedule's label selector match it.";
}

/** Why Velero was told to leave the PVC out, with the fix. */
export function whyExcluded(
  backup: VeleroBackupFacts,
  { claim, podLabels }: Subject,
): string | undefined {
  if (claim?.labels[EXCLUDE] === 'true')
    return `Remove the label ${EXCLUDE} from the PVC.`;
  if (podLabels[EXCLUDE] === 'true' && !backup.movesData)
    return `Remove the label ${EXCLUDE} from the pod template.`;
  if (!backup.scope.hasClaims)
    return 'Include persistentvolumeclaims in the resources of the schedule.';
  return backup.hasResourcePolicy
    ? `Its resource policy may skip the PVC. ${runVelero('backup', backup)}`
    : undefined;
}

/** The CSI driver of the PVC's volume. */
export const driverOf = (context: AssessContext, { claim }: Subject) =>
  context.persistentVolumes.get(claim?.volumeName ?? '')?.driver;

/** Whether the Backup, or the pod's annotation, asks for a file-system backup of the PVC. */
export function isAskedForFiles(
  { set }: AssessContext,
  { copiesFiles }: VeleroBackupFacts,
  { pod, volume }: Subject,
): boolean {
  const { included = [], excluded = [] } = (pod ?? set).veleroOptIn ?? {};
  return copiesFiles ? !excluded.includes(volume) : included.includes(volume);
}

/** Whether the pod's template is newer than the Backup, which may then not have seen its opt-in. */
function isOptInNew(
  { inputs, set }: AssessContext,
  { startedAt }: VeleroBackupFacts,
  { pod, claim }: Subject,
): boolean {
  const { creationTimestamp = '' } =
    inputs.controllerRevisions.find(
      it => it.name === (pod?.revision ?? set.status.updateRevision),
    ) ?? {};
  return (
    Date.parse(creationTimestamp) > Date.parse(startedAt) &&
    !inputs.velero?.records.some(it => it.claim.uid === claim?.uid)
  );
}

/**
 * Explains why a completed Backup has no record of a PVC that it includes.
 *
 * @returns `undefined` if only the next Backup can tell.
 */
export function explainSkip(
  context: AssessContext,
  backup: VeleroBackupFacts,
  { uploads, snapshots }: VeleroRun,
  subject: Subject,
): Gap | undefined {
  const { name, claim, volume } = subject;
  const { source = '' } =
    context.persistentVolumes.get(claim?.volumeName ?? '') ?? {};
  const check = runVelero('backup', backup);
  const idle = (fix: string): Gap => ({
    code: 'ToolIdle',
    reason: `Velero backup ${backup.name} has no data of ${name}. ${fix}`,
  });
  const skipped = (cause: string): Gap => ({
    code: 'ToolFailing',
    reason: `Velero backup ${backup.name} completed, but skipped ${name}. ${cause}`,
  });
  const excluded = whyExcluded(backup, subject);
  const isAsked = isAskedForFiles(context, backup, subject);
  const { attempted, completed } = backup.csiSnapshots;
  const maybeSaved =
    backup.hasNativeSnapshots || snapshots < Math.min(attempted, completed);
  const wantsSnapshot =
    backup.takesSnapshots &&
    driverOf(context, subject) &&
    !excluded &&
    !isAsked;
  if (wantsSnapshot && backup.hasErrors && !maybeSaved)
    return {
      code: 'ToolFailing',
      reason: `Velero backup ${backup.name} has errors, and no snapshot of ${name}. Velero requires a VolumeSnapshotClass of its driver with the label ${VELERO_CLASS}=true. ${check}`,
    };
  // Backup sync restores no DataUploads, so more operations than uploads can hide a copy.
  const mayBeMoved = attempted === 0 && backup.operations > uploads;
  if (!WITHOUT_SNAPSHOTS.includes(source) && (maybeSaved || mayBeMoved))
    return {
      code: 'ToolUnknown',
      reason: `Velero took snapshots, but none of ${name} was seen. ${check}`,
    };
  if (excluded) return idle(excluded);
  const obstacle = whyNoFiles(backup, subject, source);
  if (isAsked)
    return !backup.copiesFiles && isOptInNew(context, backup, subject)
      ? undefined
      : skipped(
          obstacle ??
            `File-system backup requires a running pod, and Velero's node agent on its node. ${check}`,
        );
  const fix =
    obstacle ??
    (backup.copiesFiles
      ? `Remove ${volume} from ${OPT_IN}-excludes in the pod template.`
      : `Add the annotation ${OPT_IN}: ${volume} to the pod template.`);
  if (!backup.movesData) return idle(fix);
  return skipped(
    `The data mover requires a CSI volume with a VolumeSnapshotClass. ${WITHOUT_SNAPSHOTS.includes(source) ? fix : check}`,
  );
}
