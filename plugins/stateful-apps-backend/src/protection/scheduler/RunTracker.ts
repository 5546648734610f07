import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  AppRef,
  BackupRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';
import { BackupRuns, StoredRun } from './BackupRuns';
import { BackupSlot, BackupSlots } from './BackupSlots';
import { BackupStates } from './BackupStates';

const BEAT_MS = 10_000;
/** A run without a heartbeat for this long has lost its backend. */
const ABANDONED_MS = 60_000;
const MAX_ERROR_LENGTH = 2000;

const INTERRUPTED =
  'The Backstage backend stopped during the backup. Earlier backups are unchanged.';

type Saved = Pick<BackupRun, 'backupId' | 'bytes'>;

type Result<T> =
  { saved: T; error?: undefined } | { saved?: undefined; error: Error };

/** What a run does. */
interface Task<T> {
  /** For the log, such as `take a backup`. */
  action: string;
  signal?: AbortSignal;
  /** Set if a success does not end an earlier failure yet. */
  keepsError?: boolean;
  work(run: StoredRun, signal: AbortSignal, slot: BackupSlot): Promise<T>;
  /** Follows a recorded success. It must not reject. */
  afterwards?(): Promise<void>;
}

/** A run that this backend replica executes. */
export interface StartedRun<T> {
  run: StoredRun;
  /** Never rejects. */
  outcome: Promise<{ run: StoredRun } & Result<T>>;
}

/** Gives each run of a backup or a snapshot set one backend replica, a slot, a heartbeat, an audit event and a record. */
export class RunTracker {
  /** Called after the end of a run has been recorded. */
  onFinished = () => {};
  readonly #stopping = new AbortController();
  readonly #active = new Map<unknown, Promise<unknown>>();
  /** When the heartbeat of another replica's run last changed, by this replica's clock. */
  #seen = new Map<string, { beats: number; at: number }>();

  constructor(
    private readonly options: {
      slots: BackupSlots;
      runs: BackupRuns;
      states: BackupStates;
      auditor: AuditorService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** Starts a numbered attempt, unless another backend replica has claimed it. */
  async attempt<T extends Saved>(
    { view, statefulSet }: AppRecord,
    claim: Pick<StoredRun, 'occasion' | 'attempt' | 'trigger' | 'createdBy'>,
    task: Task<T>,
  ): Promise<StartedRun<T> | undefined> {
    const { runs, clock } = this.options;
    this.#stopping.signal.throwIfAborted();
    const run = await runs.claim({
      ...claim,
      ref: view.ref,
      setUid: appUidOf(statefulSet),
      startedAt: isoTime(clock),
    });
    if (!run) return undefined;
    const outcome = this.#execute(run, task).finally(() =>
      this.#active.delete(run.id),
    );
    this.#active.set(run.id, outcome);
    return { run, outcome };
  }

  /** Runs a task that is no run, but loads the cluster like one. It must not reject. */
  inSlot(cluster: string, task: (signal: AbortSignal) => Promise<void>): void {
    const done = new AbortController();
    const signal = AbortSignal.any([done.signal, this.#stopping.signal]);
    this.options.slots.take(cluster, 'schedule', signal);
    const ended = task(signal).finally(() => {
      done.abort();
      this.#active.delete(done);
      this.onFinished();
    });
    this.#active.set(done, ended);
  }

  /** Fails the runs of killed backends, and returns them. */
  async failAbandoned(): Promise<StoredRun[]> {
    const { runs, clock } = this.options;
    const now = clock.elapsed();
    const before = this.#seen;
    const failed: StoredRun[] = [];
    this.#seen = new Map();
    for (const run of await runs.running()) {
      if (this.#active.has(run.id)) continue;
      const last = before.get(run.id);
      const at = last?.beats === run.beats ? last.at : now;
      this.#seen.set(run.id, { beats: run.beats, at });
      if (now - at < ABANDONED_MS) continue;
      const end = { finishedAt: isoTime(clock), error: INTERRUPTED };
      if (await this.#finish(run, end, { beats: run.beats })) failed.push(run);
    }
    return failed;
  }

  async stop(): Promise<void> {
    this.#stopping.abort(new Error(INTERRUPTED));
    await Promise.all(this.#active.values());
  }

  warn(ref: AppRef, action: string): (error: unknown) => void {
    return error =>
      this.options.logger.warn(
        `Could not ${action} of ${stringifyAppRef(ref)}.`,
        toError(error),
      );
  }

  async #execute<T extends Saved>(
    run: StoredRun,
    task: Task<T>,
  ): StartedRun<T>['outcome'] {
    const done = new AbortController();
    const signal = AbortSignal.any(
      [done.signal, this.#stopping.signal, task.signal ?? []].flat(),
    );
    const slot = this.options.slots.take(run.ref.cluster, run.trigger, signal);
    const stopBeating = this.#beat(run);
    let result: Result<T>;
    try {
      result = {
        saved: await this.#audited(run, () => task.work(run, signal, slot)),
      };
    } catch (error) {
      result = { error: toError(signal.aborted ? signal.reason : error) };
      this.warn(run.ref, task.action)(result.error);
    } finally {
      done.abort();
      stopBeating();
    }
    const { saved, error } = result;
    const end = {
      finishedAt: isoTime(this.options.clock),
      backupId: saved?.backupId,
      bytes: saved?.bytes,
      error: error?.message.slice(0, MAX_ERROR_LENGTH),
    };
    await this.#finish(run, end, task).catch(
      this.warn(run.ref, 'record a backup'),
    );
    if (saved) await task.afterwards?.();
    const state = saved ? 'succeeded' : 'failed';
    return { ...result, run: { ...run, ...end, state } };
  }

  async #audited<T extends Saved>(
    { ref, id, trigger, createdBy }: StoredRun,
    work: () => Promise<T>,
  ): Promise<T> {
    const event = await this.options.auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'medium',
      meta: {
        actionType: 'save',
        app: { ...ref },
        run: id,
        trigger,
        ...(createdBy && { initiator: createdBy }),
      },
    });
    let saved: T;
    try {
      saved = await work();
    } catch (error) {
      await event.fail({ error: toError(error) });
      throw error;
    }
    await event.success({ meta: { backup: saved.backupId } });
    return saved;
  }

  async #finish(
    { id, ref, setUid }: StoredRun,
    end: Pick<BackupRun, 'finishedAt' | 'backupId' | 'bytes' | 'error'>,
    { beats, keepsError }: { beats?: number; keepsError?: boolean },
  ): Promise<boolean> {
    const { runs, states } = this.options;
    const error = end.error ?? null;
    const record = () =>
      states.update(
        { cluster: ref.cluster, setUid },
        {
          last_run_id: id,
          ...((error !== null || !keepsError) && { last_error: error }),
        },
      );
    // A client that sees its run end must also see the new status.
    if (beats === undefined) await record();
    if (!(await runs.finish(id, end, beats))) return false;
    if (beats !== undefined) await record();
    this.onFinished();
    return true;
  }

  #beat({ id, ref }: StoredRun): () => void {
    const { runs, clock } = this.options;
    let cancel: () => void;
    const beat = () => {
      cancel = clock.after(BEAT_MS, beat);
      runs.beat(id).catch(this.warn(ref, 'record a backup'));
    };
    cancel = clock.after(BEAT_MS, beat);
    return () => cancel();
  }
}
