import { Skip } from '../Report';
import { Kubectl, KubernetesObject } from './Kubectl';

/** The preferred StorageClass. In a story's manifest, it stands for the detected StorageClass. */
export const EXPANDABLE = 'expandable';

/** The storage for stories that expand volumes or take snapshots. */
export interface TestStorage {
  /** Absent if no StorageClass allows expansion. */
  storageClass?: string;
  hasSnapshots: boolean;
}

/** Finds a StorageClass that allows expansion, preferably with snapshots. `STORAGE_CLASS` overrides the choice. */
export async function detectStorage(kubectl: Kubectl): Promise<TestStorage> {
  const named = process.env.STORAGE_CLASS?.trim();
  const classes = (await kubectl.get(['storageclasses'])).filter(
    it => it.allowVolumeExpansion && (!named || it.metadata.name === named),
  );
  if (named && classes.length === 0) {
    throw new Error(
      `STORAGE_CLASS is "${named}", but the cluster has no such StorageClass with allowVolumeExpansion.`,
    );
  }
  const drivers = await snapshotDrivers(kubectl);
  const hasSnapshots = (it?: KubernetesObject) =>
    drivers.includes(it?.provisioner);
  const chosen =
    classes.find(it => it.metadata.name === EXPANDABLE) ??
    classes.find(hasSnapshots) ??
    classes.at(0);
  return {
    storageClass: chosen?.metadata.name,
    hasSnapshots: hasSnapshots(chosen),
  };
}

async function snapshotDrivers(kubectl: Kubectl): Promise<string[]> {
  try {
    return (await kubectl.get(['volumesnapshotclasses'])).map(it => it.driver);
  } catch (error) {
    // Any other error must fail the run, or stories would be skipped by accident.
    if (/doesn't have a resource type/.test(String(error))) return [];
    throw error;
  }
}

/** Why the storage does not suit a story, if it does not. */
export function missingStorage(
  { storageClass, hasSnapshots }: TestStorage,
  feature: 'expansion' | 'snapshots',
): string | undefined {
  if (!storageClass) return 'No StorageClass has allowVolumeExpansion.';
  return feature === 'snapshots' && !hasSnapshots
    ? `No VolumeSnapshotClass has the driver of the StorageClass ${storageClass}.`
    : undefined;
}

/** A repository that pods can clone, with different `0/index.html` and `1/index.html`. */
export const SITES_REPOSITORY =
  process.env.SITES_REPOSITORY?.trim() || undefined;

/** Skips the check if there is no such repository. */
export function requireSitesRepository(): string {
  if (!SITES_REPOSITORY) throw new Skip('SITES_REPOSITORY is not set.');
  return SITES_REPOSITORY;
}
