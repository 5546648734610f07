import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { BackupFiles, storeError } from './BackupFiles';
import { BackupIndex, IndexEntry } from './BackupIndex';
import {
  appFolder,
  backupPaths,
  ManifestProblem,
  parseBackupPath,
  storedAt,
} from './manifest';

const DAY_MS = 86_400_000;

/** A save that has not ended after this time was interrupted. */
export const ABANDONED_MS = DAY_MS;

/** How long a missing backup is reported. If its files return later, it is found again. */
const MISSING_MS = 7 * DAY_MS;

/** A backup in the store that is not listed, or would not be found without the database. */
export interface Finding {
  folder: string;
  id: string;
  problem: ManifestProblem | 'no-file' | 'no-manifest' | 'manifest-lost';
}

interface Parts {
  store: BackupStore;
  files: BackupFiles;
  index: BackupIndex;
  /** Found backups that were stored before this time become this installation's own. */
  adoptBefore?: number;
  now: number;
}

/**
 * Brings the index in line with the store: lists backups that only the store
 * has, stops listing those whose file is gone, and finishes interrupted saves
 * and deletions. It deletes only files for which the index records that
 * intent. Any number of replicas can run it at once.
 */
export async function reconcile(
  parts: Parts,
): Promise<{ added: number; findings: Finding[]; errors: Error[] }> {
  const { store, files, index, adoptBefore = -Infinity } = parts;
  // The index is read first. A backup that is saved or pruned meanwhile then
  // looks neither missing nor new.
  const entries = await index.entries();
  const paths = await listBackupPaths(store);
  const known = new Map(entries.map(entry => [entry.id, entry.state]));
  const findings: Finding[] = [];
  const errors: Error[] = [];
  const added = new Set<string>();

  // Newest first, because those are needed first after a lost database.
  const newestFirst = [...paths]
    .map(path => ({ path, ...parseBackupPath(path)! }))
    .sort((a, b) => (a.id < b.id ? 1 : -1));
  for (const { path, folder, id, isManifest } of newestFirst) {
    if (!isManifest) {
      if (!known.has(id) && !paths.has(`${folder}/${id}.json`)) {
        findings.push({ folder, id, problem: 'no-manifest' });
      }
      continue;
    }
    if ((known.get(id) ?? 'saving') !== 'saving') continue;
    try {
      const manifest = await files.readManifest(path);
      if (typeof manifest === 'string') {
        findings.push({ folder, id, problem: manifest });
      } else if (manifest && paths.has(backupPaths(manifest).file)) {
        await index.add(manifest, { isFound: storedAt(id) >= adoptBefore });
        added.add(id);
      } else if (manifest) {
        findings.push({ folder, id, problem: 'no-file' });
      }
    } catch (error) {
      errors.push(error as Error);
    }
  }

  const newest = new Map(
    [...newestFirst].reverse().map(it => [it.folder, it.id]),
  );
  for (const entry of entries) {
    const isSuperseded = entry.id < (newest.get(appFolder(entry.app)) ?? '');
    await reconcileEntry({ ...entry, isSuperseded }, paths, parts).catch(e =>
      errors.push(e),
    );
    const { file, manifest } = backupPaths(entry);
    if (entry.state === 'verified' && paths.has(file) && !paths.has(manifest)) {
      findings.push({ ...parseBackupPath(file)!, problem: 'manifest-lost' });
    }
  }

  // Saves and deletions that ran during the listing are no findings.
  const later = new Map((await index.entries()).map(e => [e.id, e.state]));
  return {
    added: added.size,
    errors,
    findings: findings.filter(({ id, problem }) =>
      problem === 'manifest-lost'
        ? later.get(id) === 'verified'
        : !later.has(id),
    ),
  };
}

async function reconcileEntry(
  entry: IndexEntry & { isSuperseded: boolean },
  paths: ReadonlySet<string>,
  { files, index, adoptBefore = -Infinity, now }: Parts,
): Promise<void> {
  const { id, state } = entry;
  const hasFile = paths.has(backupPaths(entry).file);
  const hasManifest = paths.has(backupPaths(entry).manifest);
  const age = now - Date.parse(entry.since);
  if (entry.isFound && storedAt(id) < adoptBefore) await index.adopt(id);
  if (entry.isFound && entry.isSuperseded && !hasFile && !hasManifest) {
    // The installation that saved it has pruned it.
    await index.remove(id);
  } else if (state === 'deleting') {
    await files.delete(entry);
    await index.remove(id);
  } else if (state === 'saving') {
    if (age <= ABANDONED_MS) return;
    // With a manifest it is a verified backup, even if its key is not configured now.
    if (!hasManifest) await files.delete(entry);
    await index.remove(id, 'saving');
  } else if (state === 'verified') {
    if (!hasFile) await index.move(id, ['verified'], 'missing');
  } else if (state === 'damaged') {
    if (!hasFile && !hasManifest) await index.remove(id);
  } else if (hasFile) {
    await index.move(id, ['missing'], 'verified');
  } else if (age > MISSING_MS) {
    await index.remove(id, 'missing');
  }
}

async function listBackupPaths(store: BackupStore): Promise<Set<string>> {
  const paths = new Set<string>();
  try {
    for await (const path of store.list()) {
      if (parseBackupPath(path)) paths.add(path);
    }
  } catch (error) {
    throw storeError(store, 'list', error);
  }
  return paths;
}
