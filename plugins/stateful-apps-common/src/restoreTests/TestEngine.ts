import { RestoreTestCode, RestoreTestCounts } from '../model';

/** How a test's container ended. @internal */
export interface TestEnd {
  exitCode: number;
  /** Kubernetes' reason, such as `OOMKilled` or `StartError`. */
  reason?: string;
  /** The termination message. */
  message?: string;
  /** The last lines of the log. */
  log: string;
}

/** What one run shows, before it is compared with earlier ones. @internal */
export type TestFinding =
  | {
      state: 'passed';
      counts: RestoreTestCounts;
      /** From the container's start until the engine had opened the data. */
      openSeconds?: number;
    }
  | { state: 'failed' | 'not-tested'; code: RestoreTestCode };

/** Where a test finds its data. @internal */
export interface TestPaths {
  /** The app's data directory if that is known, and then each mount. */
  data: readonly string[];
  /** For sockets and small files. An emptyDir would make `kubectl drain` refuse the node. */
  scratch: string;
  /** The file of the termination message. */
  result: string;
}

/** Reads a copy with one database engine. @internal */
export interface TestEngine {
  /** As a sentence names it, such as `PostgreSQL`. */
  name: string;
  /** The names of its known images and the IDs of its member providers. */
  apps: RegExp;
  /** What the engine needs besides the data that it loads. */
  memoryMiB: number;
  /** Set if it loads all data into memory, and writes its first file only later. */
  isInMemory?: true;
  /** What a pass does not prove, as a sentence. */
  limit?: string;
  /** The container's command. The paths are only ever its arguments. */
  command(paths: TestPaths): string[];
  read(end: TestEnd): TestFinding;
}
