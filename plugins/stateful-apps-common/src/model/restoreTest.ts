/** What reads a copy. `files` only reads the bytes, and opens no database. @public */
export type RestoreTestEngine =
  'postgresql' | 'mysql' | 'redis' | 'mongodb' | 'etcd' | 'consul' | 'files';

/** What a test has read. MongoDB's collections count as tables, and its documents as rows. @public */
export interface RestoreTestCounts {
  tables?: number;
  rows?: number;
  keys?: number;
  files?: number;
  bytes?: number;
  /** etcd's revisions and internal keys. A compaction lowers it, so it is never compared. */
  revisions?: number;
}

/**
 * Why a test did not simply pass.
 *
 * - Passed, with a note: `Shrunk` if less than half is left since the last pass.
 * - Failed: `Damaged`, `NoFiles`, or `Emptied` if all tables or files are gone since the last pass.
 * - Not tested, from the pod: `NoProgram`, `OutOfMemory`, `NoAccess`, `NotOpened` if the engine refused without a sign of damage, and `NoResult`.
 * - Not tested, from the cluster: `SnapshotRefused` by the driver, `NotStarted`, `NotAllowed`, `TimedOut`, and `GaveWay` to an operation, a set or a drain.
 *
 * @public
 */
export type RestoreTestCode =
  | 'Shrunk'
  | 'Damaged'
  | 'NoFiles'
  | 'Emptied'
  | 'NoProgram'
  | 'OutOfMemory'
  | 'NoAccess'
  | 'NotOpened'
  | 'NoResult'
  | 'SnapshotRefused'
  | 'NotStarted'
  | 'NotAllowed'
  | 'TimedOut'
  | 'GaveWay';

/** One restore of a copy into a scratch pod. For Consul, that is a rehearsal. @public */
export interface RestoreTest {
  id: string;
  /** `failed` means that the copy is damaged or lacks the data. Every other problem is `not-tested`. */
  state: 'running' | 'passed' | 'failed' | 'not-tested';
  code?: RestoreTestCode;
  /** What was proven, or the cause and the fix, in English sentences. It names no table, key or file. */
  reason: string;
  engine: RestoreTestEngine;
  /** `retest` follows a failed test, with a new copy. */
  trigger: 'schedule' | 'manual' | 'retest';
  /** The set, the VolumeSnapshot or the Consul backup. */
  copy: string;
  /** The replica whose volumes were read. Absent for Consul. */
  ordinal?: number;
  /** When the copy was taken. */
  takenAt?: string;
  startedAt: string;
  finishedAt?: string;
  /** From the start until the engine had opened the data. */
  usableSeconds?: number;
  counts?: RestoreTestCounts;
  /** Who started a manual test. */
  startedBy?: string;
  /** Who accepted that the data is gone. */
  acceptedBy?: string;
}

/** How far an app's restores are proven, worst first. @public */
export const RESTORE_TEST_STATES = [
  'failed',
  'never',
  'not-tested',
  'readable',
  'passed',
] as const;

/**
 * - `failed`: a test failed, and no newer copy has passed.
 * - `never`: a replica's present data was never tested.
 * - `not-tested`: the last test had no result.
 * - `readable`: the files were read, but no database opened them.
 * - `passed`: the app's engine read all data.
 *
 * @public
 */
export type RestoreTestState = (typeof RESTORE_TEST_STATES)[number];

/** The restore tests of an app, which is only as tested as its least tested replica. @public */
export interface RestoreTestStatus {
  state: RestoreTestState;
  /** In English sentences. */
  reason: string;
  /** When the test that gives the state finished. */
  testedAt?: string;
  /** That test. Only in an app's view. */
  last?: RestoreTest;
  /** Set if the test before `last` had the same result: on another copy, or for a cause that may pass. Only in an app's view. */
  isRepeated?: true;
  /** Only in an app's view. */
  running?: RestoreTest;
  /** The schedule of unattended tests, as it is written. Absent if none runs. Only in an app's view. */
  schedule?: string;
  /** When the next unattended test is due. Only in an app's view. */
  nextAt?: string;
  /** Why no unattended test runs, and the fix. Only in an app's view. */
  skipped?: string;
  /** Set if `last` failed because the data is gone, which an owner can accept. */
  isAcceptable?: true;
}

/** Starts a test. @public */
export interface RestoreTestRequest {
  /** A set or a VolumeSnapshot. Default: the newest one with the app's data. */
  snapshot?: string;
  /** Default: the least tested replica. */
  ordinal?: number;
}

/** A test, with its app. @public */
export interface RestoreTestRecord {
  cluster: string;
  namespace: string;
  name: string;
  test: RestoreTest;
}

/** Tests, newest first. @public */
export interface RestoreTestList {
  items: RestoreTestRecord[];
  /** Pass it as `cursor` to get the next page. */
  nextCursor?: string;
}

/** The last lines of a test's pod. They can name tables, keys and files. @public */
export interface RestoreTestLog {
  log: string;
}

/** Changes or stops an app's unattended restore tests. It takes a schedule, or `off`. @public */
export const ANNOTATION_RESTORE_TEST_SCHEDULE =
  'stateful-apps.io/restore-test-schedule';
