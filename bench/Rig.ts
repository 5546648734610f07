import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { BackendSettings, Side } from './backend/config';
import { ClusterSize, SnapshotCounts } from './fakeApi/FakeCluster';
import { TestCounts } from './fakeApi/TestPods';
import { TrafficCounts } from './fakeApi/Traffic';
import { Options } from './options';
import { Child, startChild } from './processes/startChild';

/** How many Consul apps fail, each with one viewer. */
export const FAILING_APPS = 9;

const TOKENS = 10;

/** A running Backstage backend. */
export class Backend {
  constructor(
    readonly process: Child,
    readonly url: string,
    /** Holds its SQLite files. */
    readonly databaseDirectory: string,
    private readonly profileDirectory?: string,
  ) {}

  /** CPU time of all threads since the process started. */
  cpuSeconds(): Promise<number> {
    return this.process.call('cpuSeconds');
  }

  /** The heap in use after a garbage collection. */
  async heapMegabytes(): Promise<number> {
    return (await this.process.call('heapBytes')) / 1e6;
  }

  /** The average number of cores that the backend uses during `work`. */
  async coresDuring(work: () => Promise<unknown>): Promise<number> {
    const before = await this.cpuSeconds();
    const start = performance.now();
    await work();
    const used = (await this.cpuSeconds()) - before;
    return used / ((performance.now() - start) / 1000);
  }

  /** Runs `work`. With `--profile`, also writes a CPU profile of it. */
  async profile<T>(name: string, work: () => Promise<T>): Promise<T> {
    if (!this.profileDirectory) return work();
    await this.process.call('startProfile');
    const result = await work();
    const file = resolve(this.profileDirectory, `${name}.cpuprofile`);
    await this.process.call('writeProfile', file);
    return result;
  }

  /** Writes a heap snapshot, but only with `--profile`. */
  async snapshotHeap(name: string): Promise<void> {
    if (!this.profileDirectory) return;
    const file = resolve(this.profileDirectory, `${name}.heapsnapshot`);
    await this.process.call('writeHeapSnapshot', file);
  }
}

/** A fake API server and the backends that read it, each in its own process. */
export class Rig {
  /** Service tokens, one per viewer. */
  readonly tokens: string[];

  private constructor(
    readonly size: ClusterSize,
    readonly options: Options,
    private readonly apiServer: Child,
    readonly apiServerUrl: string,
  ) {
    this.tokens = Array.from({ length: TOKENS }, () =>
      randomBytes(16).toString('hex'),
    );
  }

  /** Runs `work` with a cluster of this size. */
  static async with<T>(
    size: ClusterSize,
    options: Options,
    work: (rig: Rig) => Promise<T>,
  ): Promise<T> {
    if (options.profile) await mkdir(options.profile, { recursive: true });
    const main = join(__dirname, 'fakeApi', 'main.ts');
    const apiServer = startChild(main, 'api-server');
    try {
      const url = await apiServer.call('start', size);
      return await work(new Rig(size, options, apiServer, url));
    } finally {
      await apiServer.stop();
    }
  }

  /**
   * Runs `work` with a new backend. Resets the counts first.
   *
   * @param replicaOf - the backend whose database it shares. Default: an empty database.
   */
  async withBackend<T>(
    side: Side,
    work: (backend: Backend) => Promise<T>,
    {
      config,
      users,
      replicaOf,
    }: Pick<BackendSettings, 'config' | 'users'> & { replicaOf?: Backend } = {},
  ): Promise<T> {
    const { apiServerUrl, tokens } = this;
    const directory = replicaOf
      ? dirname(replicaOf.databaseDirectory)
      : await mkdtemp(join(tmpdir(), 'stateful-apps-bench-'));
    await this.resetCounts();
    const child = startChild(join(__dirname, 'backend', 'main.ts'), side);
    try {
      const settings = { side, apiServerUrl, tokens, directory, config, users };
      const url = await child.call('start', settings);
      return await work(
        new Backend(
          child,
          url,
          join(directory, 'database'),
          this.options.profile,
        ),
      );
    } finally {
      await child.stop();
      if (!replicaOf) await rm(directory, { recursive: true, force: true });
    }
  }

  resetCounts(): Promise<void> {
    return this.apiServer.call('reset');
  }

  counts(): Promise<TrafficCounts> {
    return this.apiServer.call('counts');
  }

  labelNode(): Promise<void> {
    return this.apiServer.call('labelNode');
  }

  setReady(app: number, ordinal: number, ready: boolean): Promise<void> {
    return this.apiServer.call('setReady', [app, ordinal, ready]);
  }

  reportPosition(
    app: number,
    ordinal: number,
    position: number,
  ): Promise<void> {
    return this.apiServer.call('reportPosition', [app, ordinal, position]);
  }

  /** Annotates every StatefulSet other than Consul. */
  annotate(annotations: Record<string, string>): Promise<void> {
    return this.apiServer.call('annotate', annotations);
  }

  takeVeleroBackup(): Promise<void> {
    return this.apiServer.call('takeVeleroBackup');
  }

  snapshotCounts(): Promise<SnapshotCounts> {
    return this.apiServer.call('snapshotCounts');
  }

  testCounts(): Promise<TestCounts> {
    return this.apiServer.call('testCounts');
  }

  setDelay(ms: number): Promise<void> {
    return this.apiServer.call('setDelay', ms);
  }

  loseLeader(app: number): Promise<void> {
    return this.apiServer.call('loseLeader', app);
  }
}
