import {
  groupBy,
  includesNamespace,
  VeleroBackupFacts,
  VeleroScheduleFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { createHash } from 'node:crypto';

/** A Backup can wait this long for its turn before it starts. */
const START_MS = 5 * 60_000;

/** A name as Velero writes it into a label. */
function asLabel(name: string): string {
  if (name.length <= 63) return name;
  const hash = createHash('sha256').update(name).digest('hex');
  return name.slice(0, 57) + hash.slice(0, 6);
}

/** The keys by which records name a Backup. */
export const keysOf = ({ uid, namespace, name }: VeleroBackupFacts) => [
  uid,
  `${namespace}/${asLabel(name)}`,
];

/** Velero creates the objects of the Backups that it finds in a bucket, which can be another cluster's. */
export const isSynced = (it: VeleroBackupFacts): boolean =>
  Date.parse(it.creationTimestamp ?? '') > Date.parse(it.completedAt ?? '');

/** Velero reports an error for a CSI PVC that it cannot snapshot, unless one of these settings skips it. */
function hasAllSnapshots(backup: VeleroBackupFacts): boolean {
  const { attempted, completed } = backup.csiSnapshots;
  return (
    backup.outcome === 'completed' &&
    !backup.hasErrors &&
    backup.takesSnapshots &&
    attempted > 0 &&
    completed >= attempted &&
    backup.scope.hasClaims &&
    backup.scope.selectors.length === 0 &&
    !backup.hasResourcePolicy &&
    !backup.copiesFiles
  );
}

/** One Velero's Backups at one time, newest first. */
export class VeleroBackups {
  readonly all: VeleroBackupFacts[];
  readonly #byKey = new Map<string, VeleroBackupFacts>();
  readonly #bySchedule: Map<string | undefined, VeleroBackupFacts[]>;
  readonly #complete: VeleroBackupFacts[];

  constructor(backups: VeleroBackupFacts[]) {
    this.all = backups
      .map(backup => ({ backup, at: Date.parse(backup.startedAt) }))
      .sort((a, b) => b.at - a.at || (a.backup.name < b.backup.name ? 1 : -1))
      .map(it => it.backup);
    for (const backup of this.all)
      for (const key of keysOf(backup)) this.#byKey.set(key, backup);
    this.#bySchedule = new Map(
      groupBy(this.all, it => it.schedule ?? '').map(own => [
        own[0].schedule,
        own,
      ]),
    );
    this.#complete = this.all.filter(hasAllSnapshots);
    for (const [name, own] of this.#bySchedule)
      if (own.some(it => it.outcome && !isSynced(it)))
        this.#bySchedule.set(
          name,
          own.filter(it => !isSynced(it)),
        );
  }

  get(key: string): VeleroBackupFacts | undefined {
    return this.#byKey.get(key);
  }

  /** The Backups that a Schedule created. A synced one counts only if it has no others, and is not newer than its last run. */
  of({ name, lastRunAt = '' }: VeleroScheduleFacts): VeleroBackupFacts[] {
    const until = Date.parse(lastRunAt) + START_MS;
    return (this.#bySchedule.get(asLabel(name)) ?? []).filter(
      it => !isSynced(it) || Date.parse(it.startedAt) <= until,
    );
  }

  /** The Backups whose counters show a snapshot of each CSI PVC of a namespace. */
  withAllSnapshots(namespace: string): VeleroBackupFacts[] {
    return this.#complete.filter(it => includesNamespace(it.scope, namespace));
  }
}
