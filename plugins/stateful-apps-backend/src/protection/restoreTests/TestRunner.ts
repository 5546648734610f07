import { createHash } from 'node:crypto';
import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  operationOf,
  StoredTest,
  TEST_SECONDS,
  testPodName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { knowsSnapshots } from '@stateful-apps/engine/operations';
import {
  dueTest,
  gaveWay,
  notTested,
  whyGiveWay,
} from '@stateful-apps/engine/restoreTests';
import { Clock, isoTime, sleep } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { AppStore } from '../../status/AppStore';
import { ClusterDirectory, InputsSource } from '../../status/sources';
import {
  isOfSet,
  RepairActivity,
  RepairSummary,
} from '../scheduler/RepairActivity';
import { TestSettings } from './settings';
import { Progress, TestPods } from './TestPods';
import { OpenTest, TestTable } from './TestTable';

const IDLE_MS = 10_000;
const BUSY_MS = 500;
/** A test that Kubernetes has not stopped by then is given up, and so is its pod. */
export const OVERDUE_MS = (TEST_SECONDS + 3600) * 1000;
/** A test keeps its slot for this long while its pod cannot be deleted. */
const CLEANUP_MS = 3_600_000;

/**
 * Starts the tests that are due, and follows all that run. No backend replica owns
 * a test: each takes its next step from the table and the cluster, so any can be killed.
 */
export class TestRunner {
  readonly #outage: OutageLog;
  /** When each open test is looked at next, by `Clock.elapsed`. Infinite while it is. */
  #dueAt = new Map<string, number>();
  #pause = new AbortController();

  constructor(
    private readonly options: {
      testTable: TestTable;
      testSettings: TestSettings;
      pods: TestPods;
      repairs: Pick<RepairActivity, 'running'>;
      store: Pick<AppStore, 'records'>;
      inputs: InputsSource;
      clusters: Pick<ClusterDirectory, 'isLoading'>;
      auditor: AuditorService;
      logger: LoggerService;
      clock: Clock;
    },
  ) {
    this.#outage = new OutageLog('Restore tests', options.logger);
  }

  /** Ends the pause before the next round. */
  wake(): void {
    this.#pause.abort();
  }

  /** Runs until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { testTable: table, clock } = this.options;
    while (!signal.aborted) {
      this.#pause = new AbortController();
      try {
        await this.#round(signal);
        this.#outage.succeeded();
      } catch (error) {
        if (!signal.aborted) this.#outage.failed(error);
      }
      const ms = table.open().length > 0 ? BUSY_MS : IDLE_MS;
      await sleep(clock, ms, AbortSignal.any([signal, this.#pause.signal]));
    }
  }

  async #round(signal: AbortSignal): Promise<void> {
    const { testTable: table, store, repairs, clock } = this.options;
    await table.refresh();
    const now = isoTime(clock);
    const due = [...store.records()]
      .flatMap(({ view: { ref, kind, protection } }) => {
        const at = protection?.test?.nextAt;
        return at && at <= now && kind !== 'consul' ? { ref, at } : [];
      })
      .sort((a, b) => a.at.localeCompare(b.at));
    if (due.length + table.open().length === 0) return;
    const operations = (await repairs.running()).filter(
      it => !operationOf(it.request).isQuiet,
    );
    for (const open of table.open())
      if (!open.hasSlot && open.test.engine !== 'consul')
        await table.takeSlot(open);
    for (const { ref } of due)
      if (!table.isFull(ref.cluster)) await this.#startIfDue(ref, operations);
    const ids = table.open().map(it => it.test.id);
    this.#dueAt = new Map(ids.map(id => [id, this.#dueAt.get(id) ?? 0]));
    // One cluster's slow answer must not hold up the others.
    for (const open of table.open())
      void this.#follow(open, operations, signal);
  }

  async #startIfDue(ref: AppRef, operations: RepairSummary[]): Promise<void> {
    const { testTable: table, testSettings, auditor } = this.options;
    const inputs = this.options.inputs.inputsOf(ref);
    if (!inputs || !knowsSnapshots(inputs)) return;
    // Each backend replica derives the same ID, so only one adds the test.
    const id = createHash('sha256')
      .update(
        `${appUidOf(inputs.statefulSet)} ${table.of(ref)?.map(it => it.id)}`,
      )
      .digest('hex')
      .slice(0, 12);
    const test = dueTest(inputs, { ...testSettings, id });
    if (!test || operationOn(ref, test, operations) || whyGiveWay(inputs, test))
      return;
    if (!(await table.add(ref, test, test.state === 'running'))) return;
    const { trigger, copy } = test;
    const event = await auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'medium',
      meta: { actionType: 'test', app: { ...ref }, copy, trigger },
    });
    await event.success();
  }

  /** Never rejects. */
  async #follow(
    open: OpenTest,
    operations: RepairSummary[],
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, logger } = this.options;
    const { ref, test } = open;
    const operation = operationOn(ref, test, operations);
    const dueAt = this.#dueAt.get(test.id)!;
    const isUrgent = operation && test.state === 'running' && dueAt < Infinity;
    if (!isUrgent && dueAt > clock.elapsed()) return;
    this.#dueAt.set(test.id, Infinity);
    // A short test is noticed at once, and a long one costs few requests.
    const ageMs = clock.now() - Date.parse(test.startedAt);
    let pauseMs = Math.min(ageMs / 30, IDLE_MS);
    try {
      await this.#step(open, operation, signal);
    } catch (error) {
      pauseMs = IDLE_MS;
      if (!signal.aborted)
        logger.warn(`A restore test is held up: ${toError(error).message}`, {
          ...ref,
        });
    }
    this.#dueAt.set(test.id, clock.elapsed() + pauseMs);
  }

  async #step(
    open: OpenTest,
    operation: RepairSummary | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    const { testTable: table, clock } = this.options;
    const { ref, test } = open;
    if (test.state !== 'running') return this.#cleanUp(open, signal);
    const { log, ...change } =
      (await this.#progress(open, operation, signal)) ?? {};
    if (Object.keys(change).length === 0) return undefined;
    const next = { ...test, ...change };
    if (next.state !== 'running') {
      next.finishedAt = isoTime(clock);
      if (next.leavesVolumes)
        next.reason +=
          ' Its PersistentVolumes remain until an administrator deletes them, because their StorageClass retains them.';
    }
    // If another replica has ended it meanwhile, this one may have created its pod again.
    const isOwn = await table.update(ref, next, log);
    return isOwn && next.state === 'running'
      ? undefined
      : this.#cleanUp({ ...open, test: next }, signal);
  }

  async #progress(
    { ref, test, hasSlot }: OpenTest,
    operation: RepairSummary | undefined,
    signal: AbortSignal,
  ): Promise<Progress | undefined> {
    const { pods, clusters, clock } = this.options;
    if (clock.now() - Date.parse(test.startedAt) > OVERDUE_MS)
      return notTested('TimedOut', 'The test did not end within 13 hours.');
    // A rehearsal ends its own record.
    if (test.engine === 'consul') return undefined;
    if (operation) return gaveWay('an operation on the app started');
    if (clusters.isLoading(ref.cluster)) return undefined;
    const inputs = this.options.inputs.inputsOf(ref);
    if (inputs && !knowsSnapshots(inputs)) return undefined;
    const why = whyGiveWay(inputs, test);
    if (why) return gaveWay(why);
    return hasSlot ? pods.advance(inputs!, test, signal) : undefined;
  }

  /** The sweep finds what is left if this fails for long. */
  async #cleanUp(open: OpenTest, signal: AbortSignal): Promise<void> {
    const { testTable: table, pods, clock } = this.options;
    const { ref, test } = open;
    const isLate = clock.now() - Date.parse(test.finishedAt!) > CLEANUP_MS;
    const deleted =
      test.engine === 'consul'
        ? undefined
        : pods.delete(ref, testPodName(ref.name, test.id), signal);
    await deleted?.catch(error => {
      if (!isLate) throw error;
    });
    await table.release(open);
    await pods.freeVolumes(ref, test, signal);
  }
}

function operationOn(
  { cluster }: AppRef,
  { appUid: setUid }: StoredTest,
  operations: readonly RepairSummary[],
): RepairSummary | undefined {
  return operations.find(it => isOfSet(it, { cluster, setUid }));
}
