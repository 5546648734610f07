import { randomUUID } from 'node:crypto';
import { ObjectTable } from './ObjectTable';

/** Long enough for the tests of two backends to overlap. */
const RUN_MS = 100;

/** What the script that reads files reports. */
const RESULT = 'Passed files=10 bytes=1000000.';

export interface TestCounts {
  /** The pods that were created. */
  pods: number;
  /** The namespaces that got one. */
  apps: number;
  /** The pods that exist now. */
  left: number;
  mostAtOnce: number;
}

/** The pods of restore tests. Each passes, and gets no volume. */
export class TestPods {
  private readonly namespaces = new Set<string>();
  private readonly timers = new Map<string, NodeJS.Timeout>();
  private created = 0;
  private mostAtOnce = 0;

  constructor(
    private readonly table: ObjectTable,
    private readonly nextVersion: () => number,
  ) {}

  get counts(): TestCounts {
    return {
      pods: this.created,
      apps: this.namespaces.size,
      left: this.timers.size,
      mostAtOnce: this.mostAtOnce,
    };
  }

  /** Returns the pod's JSON, or `undefined` if its name is taken. */
  create(pod: any, isDryRun: boolean): string | undefined {
    const { metadata, spec } = pod;
    const key = `${metadata.namespace}/${metadata.name}`;
    if (this.timers.has(key)) return undefined;
    if (isDryRun) return JSON.stringify(pod);
    const startedAt = new Date().toISOString();
    const stored = {
      metadata: {
        ...metadata,
        uid: randomUUID(),
        creationTimestamp: startedAt,
      },
      spec,
      status: { phase: 'Pending' },
    };
    this.table.create(key, stored as any, this.nextVersion());
    this.timers.set(
      key,
      setTimeout(() => this.finish(key, startedAt), RUN_MS),
    );
    this.created += 1;
    this.namespaces.add(metadata.namespace);
    this.mostAtOnce = Math.max(this.mostAtOnce, this.timers.size);
    return this.table.get(key);
  }

  /** Returns the pod's JSON, or `undefined` if no test has that pod. */
  delete(key: string): string | undefined {
    clearTimeout(this.timers.get(key));
    if (!this.timers.delete(key)) return undefined;
    const json = this.table.get(key);
    this.table.delete(key, this.nextVersion());
    return json;
  }

  private finish(key: string, startedAt: string): void {
    const terminated = {
      exitCode: 0,
      reason: 'Completed',
      message: RESULT,
      startedAt,
      finishedAt: new Date().toISOString(),
    };
    this.table.update(key, this.nextVersion(), pod => {
      const [{ name, image }] = pod.spec.containers;
      pod.status = {
        phase: 'Succeeded',
        containerStatuses: [
          { name, image, ready: false, restartCount: 0, state: { terminated } },
        ],
      };
    });
  }
}
