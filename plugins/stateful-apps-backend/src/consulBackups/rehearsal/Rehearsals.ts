import { LoggerService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  BackupManifest,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  cleanText,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { hasSlot } from '@stateful-apps/engine/backups';
import { SCRATCH_MINUTES } from '@stateful-apps/engine/operations';
import { completedSet } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { createHash, randomUUID } from 'node:crypto';
import { Clock, sleep } from '../../lib/clock';
import { RepairSettings } from '../../lib/repairSettings';
import { RestoreTests } from '../../protection/restoreTests/RestoreTests';
import { BackupRepository } from '../types';
import { RehearsalTable } from './RehearsalTable';
import { codeOf, RehearsalError, RehearsalResult, rehearse } from './rehearse';
import { deleteScratchPod, scratchPodName } from './scratchPod';
import { testOfRehearsal } from './testOfRehearsal';

const HEARTBEAT_MS = 10_000;
/** A rehearsal without a heartbeat for this long has lost its backend. */
const ABANDONED_MS = 60_000;
/** Older rehearsals do not become restore tests, which expire some weeks later. */
const RECORDED_MS = 365 * 86_400_000;
const MAX_ERROR_LENGTH = 1000;
const INTERRUPTED =
  'The backend stopped during the restore test. Start the test again.';

type Scratch = Parameters<typeof deleteScratchPod>[1];

interface Options {
  knex: Knex;
  clock: Clock;
  logger: LoggerService;
  repository: Pick<BackupRepository, 'read' | 'find' | 'isDamaged'>;
  tests: Pick<RestoreTests, 'record' | 'reserve'>;
  gateway: RepairGateway;
  repairSettings: Pick<RepairSettings, 'off' | 'clusters'>;
  inputs: (ref: AppRef) => AppInputs | undefined;
}

/** Each backend replica derives the same UUID for an app's next test, so only one starts it. */
function nextId(appUid: string, inputs: AppInputs): string {
  return createHash('sha256')
    .update(`${appUid} ${inputs.restoreTests?.tests[0]?.id}`)
    .digest('hex')
    .replace(/(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
}

/** Runs Consul's restore tests, one at a time per app across all backend replicas. */
export class Rehearsals {
  readonly #table: RehearsalTable;
  readonly #shutdown = new AbortController();
  /** The cluster of each rehearsal that this replica runs. */
  readonly #runs = new Map<Promise<void>, string>();
  /** The clusters in which leftover pods are being deleted. */
  readonly #sweeping = new Set<string>();
  /** The last error by rehearsal ID, so that a lasting one is logged once. */
  readonly #deletionErrors = new Map<string, string>();
  #sweptAt = -Infinity;

  constructor(private readonly options: Options) {
    this.#table = new RehearsalTable(options.knex);
  }

  /** Why the app's backups cannot be rehearsed; `undefined` if they can. */
  #whyUnavailable({ cluster, namespace }: AppRef): string | undefined {
    const { off, clusters } = this.options.repairSettings;
    if (
      off === undefined &&
      matchesNamespace(clusters.get(cluster) ?? [], namespace)
    ) {
      return undefined;
    }
    return `Restore tests use the repair credential. Set statefulApps.repair.enabled, and list namespace ${namespace} of cluster ${cluster} in statefulApps.repair.clusters.`;
  }

  /**
   * Returns once the rehearsal is recorded, and runs it in the background.
   *
   * @throws ConflictError if the app already has a running rehearsal.
   */
  async start(
    ref: AppRef,
    backup: BackupManifest,
    startedBy: string,
  ): Promise<Rehearsal> {
    const { inputs, tests } = this.options;
    const reason = this.#whyUnavailable(ref);
    if (reason) throw new NotAllowedError(reason);
    await this.#failAbandoned();
    await this.#recordEnded();
    const rehearsal = { ...this.#running(randomUUID(), backup), startedBy };
    const set = inputs(ref)?.statefulSet;
    const setUid = set && appUidOf(set);
    const pod = scratchPodName(ref, rehearsal.id);
    await this.#table.insert(ref, rehearsal, pod, setUid);
    const test = testOfRehearsal({ setUid, rehearsal }, backup);
    // A user's rehearsal waits for no slot, but takes a free one.
    if (!(await tests.reserve(ref, test.appUid, test)))
      await tests.record(ref, test.appUid, test);
    this.#launch(ref, backup, rehearsal);
    return rehearsal;
  }

  /** Starts an unattended rehearsal, unless no slot is free or another backend replica has started it. */
  async startUnattended(
    ref: AppRef,
    backup: BackupManifest,
    { inputs, isRetest }: { inputs: AppInputs; isRetest: boolean },
  ): Promise<Rehearsal | undefined> {
    const { tests } = this.options;
    if (!hasSlot(ref.cluster, [...this.#runs.values()])) return undefined;
    const { setUid } = backup;
    const rehearsal: Rehearsal = {
      ...this.#running(nextId(setUid, inputs), backup),
      ...(isRetest && { isRetest }),
    };
    const test = testOfRehearsal({ setUid, rehearsal }, backup);
    if (!(await tests.reserve(ref, setUid, test))) return undefined;
    const pod = scratchPodName(ref, rehearsal.id);
    try {
      await this.#table.insert(ref, rehearsal, pod, setUid);
    } catch (error) {
      await tests.record(ref, setUid, {
        ...test,
        state: 'not-tested',
        code: 'NotStarted',
        reason: 'Another test of the app was running, or the database failed.',
        finishedAt: this.#now(),
      });
      throw error;
    }
    this.#launch(ref, backup, rehearsal);
    return rehearsal;
  }

  /** The app's latest rehearsal of each backup, by backup ID. */
  async latest(ref: AppRef): Promise<Map<string, Rehearsal>> {
    const rehearsals = await this.#table.list(ref);
    return new Map(rehearsals.map(it => [it.backupId, it]));
  }

  /** IDs of the backups that are being rehearsed. */
  async inUse(): Promise<string[]> {
    return (await this.#table.running()).map(it => it.backupId);
  }

  /** Fails rehearsals whose backend is gone, and deletes leftover pods. Calls may overlap. Never throws. */
  async sweep(): Promise<void> {
    try {
      await this.#failAbandoned();
      const now = this.options.clock.elapsed();
      if (now - this.#sweptAt >= ABANDONED_MS) {
        this.#sweptAt = now;
        await this.#recordEnded();
      }
      const leftovers = await this.#table.leftovers();
      const clusters = new Set(leftovers.map(it => it.ref.cluster));
      await Promise.all(
        [...clusters].map(it => this.#sweepCluster(it, leftovers)),
      );
    } catch (error) {
      if (this.#shutdown.signal.aborted) return;
      this.#warn('Cannot clean up after rehearsals', error);
    }
  }

  /** Ends the rehearsals of this replica and deletes their pods. */
  async stop(): Promise<void> {
    this.#shutdown.abort(new Error(INTERRUPTED));
    await Promise.all(this.#runs.keys());
  }

  async #sweepCluster(cluster: string, leftovers: Scratch[]): Promise<void> {
    if (this.#sweeping.has(cluster)) return;
    this.#sweeping.add(cluster);
    for (const leftover of leftovers.filter(it => it.ref.cluster === cluster)) {
      if (this.#shutdown.signal.aborted) break;
      if (!this.#whyUnavailable(leftover.ref)) await this.#deletePod(leftover);
    }
    this.#sweeping.delete(cluster);
  }

  #running(id: string, backup: BackupManifest): Rehearsal {
    return {
      id,
      backupId: backup.id,
      state: 'running',
      startedAt: this.#now(),
    };
  }

  #launch(ref: AppRef, backup: BackupManifest, rehearsal: Rehearsal): void {
    const run: Promise<void> = this.#run(ref, backup, rehearsal)
      .catch(error => this.#warn('Cannot record a rehearsal', error))
      .finally(() => this.#runs.delete(run));
    this.#runs.set(run, ref.cluster);
  }

  async #run(
    ref: AppRef,
    backup: BackupManifest,
    rehearsal: Rehearsal,
  ): Promise<void> {
    const { id } = rehearsal;
    const controller = new AbortController();
    const signal = AbortSignal.any([controller.signal, this.#shutdown.signal]);
    const watchdog = this.#watch(id, controller);

    let result: RehearsalResult;
    try {
      const inputs = this.options.inputs(ref);
      const container = inputs && completedSet(inputs)?.app.endpoint?.container;
      const { gateway, repository, clock } = this.options;
      const note = (text?: string) =>
        this.#table
          .update({ ...rehearsal, note: text })
          .catch(error => this.#warn('Cannot record a rehearsal', error));
      result = await rehearse({
        start: { clock, note, inputs: () => this.options.inputs(ref) },
        onStarted: note,
        ...{ id, ref, backup, container, inputs },
        ...{ gateway, repository, clock, signal },
      });
    } catch (error) {
      const cause = signal.aborted ? signal.reason : error;
      const isDamaged = await this.options.repository
        .isDamaged(backup)
        .catch(() => false);
      const code = isDamaged ? 'Damaged' : codeOf(cause, 'NoResult');
      result = { error: cause.message, code };
    }
    // After an interrupted request the pod can appear late, so `sweep` checks again.
    await this.#deletePod(
      { id, ref, pod: scratchPodName(ref, id) },
      { checkAgain: result.error !== undefined },
    );
    controller.abort();
    await watchdog;
    await this.#finish(rehearsal, result);
    await this.#prune(ref);
  }

  /** Sends heartbeats, and aborts at the deadline or if another replica has ended the rehearsal. */
  async #watch(id: string, controller: AbortController): Promise<void> {
    const { clock } = this.options;
    const deadline = clock.elapsed() + SCRATCH_MINUTES * 60_000;
    for (;;) {
      await sleep(clock, HEARTBEAT_MS, controller.signal);
      if (controller.signal.aborted) return;
      const isOurs = await this.#table
        .heartbeat(id, this.#now())
        .catch(error => {
          this.#warn('Cannot record the heartbeat of a rehearsal', error);
          return true;
        });
      if (!isOurs) controller.abort(new Error(INTERRUPTED));
      else if (clock.elapsed() >= deadline) {
        controller.abort(
          new RehearsalError(
            'TimedOut',
            `The restore test did not finish within ${SCRATCH_MINUTES} minutes.`,
          ),
        );
      }
    }
  }

  async #finish(
    rehearsal: Rehearsal,
    { error, ...measured }: RehearsalResult,
  ): Promise<void> {
    await this.#table.finish({
      ...rehearsal,
      ...measured,
      note: undefined,
      state: error === undefined ? 'passed' : 'failed',
      finishedAt: this.#now(),
      ...(error && { error: cleanText(error, MAX_ERROR_LENGTH) }),
    });
    await this.#recordEnded();
  }

  /** Reads the results from the table, so it also finds those of an earlier release, and of a backend that stopped right after one. */
  async #recordEnded(): Promise<void> {
    const { repository, tests, clock } = this.options;
    const since = new Date(clock.now() - RECORDED_MS).toISOString();
    for (const stored of await this.#table.unrecorded(since)) {
      const backup = await repository.find(stored.rehearsal.backupId);
      const test = testOfRehearsal(stored, backup);
      await tests.record(stored.ref, test.appUid, test);
    }
  }

  async #failAbandoned(): Promise<void> {
    for (const { heartbeatAt, ...rehearsal } of await this.#table.running()) {
      if (this.options.clock.now() - Date.parse(heartbeatAt) > ABANDONED_MS) {
        await this.#finish(rehearsal, { error: INTERRUPTED, code: 'NoResult' });
      }
    }
  }

  /** A pod that cannot be deleted now stays recorded for the next `sweep`. */
  async #deletePod(
    scratch: Scratch,
    { checkAgain = false } = {},
  ): Promise<void> {
    try {
      await deleteScratchPod(this.options.gateway, scratch);
      if (!checkAgain) await this.#table.markPodDeleted(scratch.id);
      this.#deletionErrors.delete(scratch.id);
    } catch (error) {
      if (this.#deletionErrors.get(scratch.id) === String(error)) return;
      this.#deletionErrors.set(scratch.id, String(error));
      const name = `${scratch.ref.namespace}/${scratch.pod}`;
      this.#warn(`Cannot delete the scratch pod ${name}`, error);
    }
  }

  /** Keeps the latest rehearsal of each backup that still exists. */
  async #prune(ref: AppRef): Promise<void> {
    const rehearsals = await this.#table.list(ref);
    const latest = new Map(rehearsals.map(it => [it.backupId, it.id]));
    // The newest stays in any case, because `RestoreTrials` may not have read it yet.
    for (const { id, backupId } of rehearsals.slice(0, -1)) {
      const isLatest = latest.get(backupId) === id;
      if (!isLatest || !(await this.options.repository.find(backupId))) {
        await this.#table.delete(id);
      }
    }
  }

  #now(): string {
    return new Date(this.options.clock.now()).toISOString();
  }

  #warn(message: string, error: unknown): void {
    this.options.logger.warn(`${message}: ${(error as Error).message}`);
  }
}
