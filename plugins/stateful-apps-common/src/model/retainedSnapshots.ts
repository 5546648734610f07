import { ObjectFacts } from './facts';

/** A VolumeSnapshotContent. It is cluster-scoped, so no tenant can write it. */
export interface SnapshotContentFacts extends ObjectFacts {
  driver: string;
  /** The storage's ID of the snapshot. Show it only to those who may read the app. */
  handle?: string;
  className?: string;
  volumeMode?: string;
  /** Its VolumeSnapshot, which may be gone. The UID is set once the two are bound. */
  snapshot: { namespace: string; name: string; uid?: string };
  /** Whether its `deletionPolicy` is `Retain`. */
  isRetained: boolean;
  /** Whether it was created for an existing handle. */
  isPreProvisioned: boolean;
  isReady: boolean;
  takenAt?: string;
  restoreBytes?: number;
}

/** A snapshot in the storage that no VolumeSnapshot refers to any more. */
export interface RetainedContent {
  /** The oldest VolumeSnapshotContent with its handle. */
  content: SnapshotContentFacts;
  /** The name of the VolumeSnapshotContent that imports it. */
  importName: string;
  /** Set if only the backend's record has the content, and the cluster does not. */
  recorded?: { claim: string; set: string };
}

/** A snapshot that survives its cluster, as the backend stores it. */
export interface RemoteSnapshot extends Required<RetainedContent> {
  /** Some StorageClasses of its cluster. They tell that cluster from a later one of its name. */
  storageClassUids: string[];
}

/** A retained content, with the PVC and the set that its import names. */
export interface RetainedSnapshot extends RetainedContent {
  claim: string;
  set: string;
  takenAt?: string;
}

/** A set whose VolumeSnapshots are gone, and whose VolumeSnapshotContents were retained. @public */
export interface RetainedSetView {
  /** The name of the set after its import. It is numbered if the original name is taken. */
  name: string;
  /** @remarks `type: string` */
  takenAt?: string;
  /** Each VolumeSnapshotContent, with the PVC that it was taken from. */
  contents: Array<{ name: string; claim: string }>;
  /** Set if the contents are gone too, and only the backend's record has the set. The storage was not checked. */
  isRecorded?: true;
  /** Imports the set. It requires permission to create VolumeSnapshotContents, and is safe to repeat. */
  command: string;
}

/** @public */
export interface RetainedSetsView {
  /** Newest first. */
  items: RetainedSetView[];
  /** How many older sets are not listed. */
  omitted?: number;
}
