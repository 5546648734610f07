import { ClaimFacts, PersistentVolumeFacts } from './facts';
import { RestoreTest } from './restoreTest';

/** A test as the backend keeps it. */
export interface StoredTest extends RestoreTest {
  appUid: string;
  /** The VolumeSnapshots that it restores. Absent for Consul. */
  sources?: Array<{
    uid: string;
    claim: string;
    takenAt?: string;
    claimUid?: string;
  }>;
  /** Set for a Consul backup that is an upload, another app's, or of an emptied cluster. Its test says nothing about the app. */
  isOfOtherData?: true;
  /** When a backend replica set out to create its pod, in Unix milliseconds. */
  claimedAt?: number;
  /** Set once its pod exists. */
  podUid?: string;
  /** Set if nothing will delete its PersistentVolumes. */
  leavesVolumes?: true;
  /** With `Shrunk`: the set from before, which retention keeps. */
  keeps?: string;
  /** When the app's present schedule repeats it. It is not stored. */
  dueAgainAt?: string;
}

/** What an app's restore tests depend on. */
export interface RestoreTestInputs {
  /** The tests that can still decide something, newest first. */
  tests: readonly StoredTest[];
  /** The schedule of unattended tests, as it is written. Absent if none runs. */
  schedule?: string;
  /** Why there is no schedule, with the fix. */
  skipped?: string;
  /** Set if a Consul with ACLs or client certificates may be tested unattended. */
  allowsSecured?: boolean;
  /** The most that an unattended test restores. */
  maxBytes: number;
}

/** A test without what only the backend needs. @internal */
export function publicTest({
  appUid: _app,
  sources: _sources,
  isOfOtherData: _other,
  claimedAt: _claimed,
  podUid: _pod,
  leavesVolumes: _leaves,
  keeps: _keeps,
  dueAgainAt: _due,
  ...test
}: StoredTest): RestoreTest {
  return test;
}

/** The metadata of a test's pod and of its PVCs. @internal */
export const TEST_KEYS = {
  /** A label, whose value is the app's name. */
  of: 'stateful-apps.io/test-of',
  /** An annotation of the pod: the paths of its data, one per line. */
  paths: 'stateful-apps.io/test-paths',
  /** An annotation of a VolumeSnapshotClass whose snapshots share a disk with their volume. */
  allow: 'stateful-apps.io/allow-restore-tests',
} as const;

/** Kubernetes stops a test's pod after this time, even while no backend runs. @internal */
export const TEST_SECONDS = 12 * 60 * 60;

/** Where a test's pod has its sockets and its result. @internal */
export const TEST_FILES = {
  scratch: '/dev/shm',
  result: '/dev/termination-log',
} as const;

/** @param id - Twelve hexadecimal digits. @internal */
export function testPodName(app: string, id: string): string {
  return `${app.slice(0, 36).replace(/[^a-z0-9]+/g, '-')}-restore-test-${id}`;
}

/** The ID of the test whose pod, or whose pod's PVC, has this name. @internal */
export function testIdIn(name: string): string | undefined {
  return /-restore-test-([0-9a-f]{12})(?:-|$)/.exec(name)?.[1];
}

/** The app whose test a PVC belongs to. @internal */
export function testedAppOf({ labels, owner }: ClaimFacts): string | undefined {
  return owner?.kind === 'Pod' && testIdIn(owner.name)
    ? labels[TEST_KEYS.of]
    : undefined;
}

/** Whether a PersistentVolume was provisioned for a PVC of this pod. Provisioners name a volume after its first PVC's UID. @internal */
export function isVolumeOfTest(
  { name, claim }: PersistentVolumeFacts,
  pod: string,
): boolean {
  return Boolean(
    claim?.uid && claim.name.startsWith(`${pod}-`) && name.endsWith(claim.uid),
  );
}
