import {
  ANNOTATION_COPY_LOCATION,
  ToolCopy,
  VELERO_CLASS,
  VeleroBackupFacts,
  VeleroInputs,
  VeleroRecord,
  VeleroResult,
  VeleroRun,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import {
  leastOf,
  snapshotStorage,
  Survives,
} from '../../../status/volumes/snapshotStorage';
import { doubtAboutFiles } from '../../evidence/doubts';
import { Copy } from '../../evidence/Source';
import { storeSurvives, worstOf } from '../../evidence/stores';
import { driverOf, isAskedForFiles, Subject, whyExcluded } from './skips';

const nameOf = ({ name }: VeleroBackupFacts) => `Velero backup ${name}`;

/** The one rule for whether a record proves a copy. */
export function isProven(
  { result, backup }: Omit<VeleroRecord, 'claim'>,
  now: number,
): boolean {
  return (
    result.outcome === 'copied' &&
    backup.outcome === 'completed' &&
    Date.parse(backup.expiresAt ?? '') > now
  );
}

/** The snapshot that a Backup's counters imply for a PVC that is older and included. */
export function impliedResult(
  context: AssessContext,
  backup: VeleroBackupFacts,
  subject: Subject,
): VeleroResult | undefined {
  const { velero, snapshots } = context.inputs;
  const driver = driverOf(context, subject);
  const isImplied =
    driver &&
    velero?.counted.includes(backup) &&
    !whyExcluded(backup, subject) &&
    !isAskedForFiles(context, backup, subject);
  if (!isImplied) return undefined;
  const fitting = snapshots?.classes?.filter(it => it.driver === driver) ?? [];
  const chosen =
    fitting.find(it => backup.classes?.includes(it.name)) ??
    fitting.find(it => it.isVeleroDefault) ??
    fitting.find(it => it.isDefault || fitting.length === 1);
  return {
    backupKey: backup.uid,
    method: 'snapshot',
    outcome: 'copied',
    className: subject.claim?.annotations?.[VELERO_CLASS] ?? chosen?.name,
  };
}

function bucketSurvives(
  { set }: AssessContext,
  { location, serviceNamespace }: VeleroRun,
): Survives {
  const { name, copyLocation, isOutside } = location ?? {};
  const observed = isOutside && !serviceNamespace ? 'remote' : undefined;
  const survives = copyLocation
    ? storeSurvives(leastOf(copyLocation), `BackupStorageLocation ${name}`)
    : storeSurvives(observed);
  return serviceNamespace === set.namespace
    ? { ...survives, namespace: { answer: 'no' } }
    : survives;
}

/** A snapshot stays in the storage, but only the Backup in the bucket leads to it. So it needs both. */
export function copyOf(
  context: AssessContext,
  run: VeleroRun,
  { backup, result }: Omit<VeleroRecord, 'claim'>,
  claim: string,
): Copy {
  const { method, className } = result;
  const source = nameOf(backup);
  const bucket = bucketSurvives(context, run);
  const copy = {
    of: claim,
    source,
    summary: `${source} copied all PVCs to ${backup.location}.`,
    takenAt: backup.startedAt,
    survives: bucket,
    whyUnknown: `It is unknown which losses Velero's storage location ${backup.location} survives. Ask a cluster administrator to set its annotation ${ANNOTATION_COPY_LOCATION} to node, storage or remote.`,
  };
  if (method === 'files')
    return { ...copy, doubt: doubtAboutFiles(context, 'Velero') };
  // Velero retains the content, whatever the class says.
  const content = { driver: '', isRetained: true };
  const stored = snapshotStorage(context, { claim, className, content });
  if (method === 'mover') return { ...copy, isNotAtomic: stored.isNotAtomic };
  return {
    ...copy,
    ...stored,
    summary: `${source} took snapshots of all PVCs.`,
    survives: worstOf(stored.survives, bucket),
    ...(bucket.pvc.answer === 'unknown' && { whyUnknown: copy.whyUnknown }),
  };
}

/** Every copy that Velero holds, also of earlier PVCs. */
export function toolCopiesOf({ records, counted }: VeleroInputs): ToolCopy[] {
  const of = (backup: VeleroBackupFacts) => ({
    tool: 'velero',
    source: nameOf(backup),
    backup,
    takenAt: backup.startedAt,
    expiresAt: backup.expiresAt,
  });
  return [
    ...records
      .filter(it => isProven(it, 0))
      .map(({ backup, claim, result: { method } }) => ({
        ...of(backup),
        claim,
        method,
      })),
    ...counted.map(it => ({ ...of(it), method: 'snapshot' as const })),
  ];
}
