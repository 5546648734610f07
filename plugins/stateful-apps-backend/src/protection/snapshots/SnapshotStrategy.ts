import {
  AppRef,
  ProtectionSchedule,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { backupStatusOf } from '@stateful-apps/engine/backups';
import {
  knowsSnapshots,
  outcomeOfSet,
  planScheduledSet,
  retrySpacingMs,
  scheduledSetName,
  scheduledSets,
  SET_SPACING_MS,
} from '@stateful-apps/engine/operations';
import { awaitsNewSet } from '@stateful-apps/engine/restoreTests';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';
import { InputsSource } from '../../status/sources';
import { BackupRuns } from '../scheduler/BackupRuns';
import { BackupStrategy, Turn } from '../scheduler/BackupScheduler';
import { BackupSlots } from '../scheduler/BackupSlots';
import { BackupState, BackupStates, setKeyOf } from '../scheduler/BackupStates';
import { Reading } from '../scheduler/BackupStatuses';
import {
  dueAfter,
  isOutdated,
  syncDueTime,
  timingOf,
} from '../scheduler/dueTimes';
import { RunTracker } from '../scheduler/RunTracker';
import { isActive, Schedule, scheduleOf } from '../settings';
import { SnapshotSettings, whyNoSnapshots } from '../snapshotSettings';
import { isIdle, isOwed, Seen } from './Seen';
import { SnapshotWriter } from './SnapshotWriter';

/** The facts of an app whose view has not changed are read again this often. */
const REREAD_MS = 60_000;
/** The same, while a working schedule waits for its next set. */
const IDLE_REREAD_MS = 10 * 60_000;
/** A due set waits this long for a new replica's PVC or for a watch, before its run fails. */
const SETTLING_MS = 10 * 60_000;
/** The VolumeSnapshotClasses can be permanently unreadable, so their list is awaited only this long. */
const CLASSES_MS = 30_000;

/** A PVC without a snapshot waits only this long after the last set, which some storage requires. */
const NEW_CLAIM_MS = 10 * 60_000;

/**
 * Takes VolumeSnapshot sets of the apps that are not Consul. A run only creates
 * its set. The set stays open until the watch shows it ready or too late, so
 * any backend replica can end it, and waiting costs no request.
 */
export class SnapshotStrategy implements BackupStrategy {
  readonly #seen = new Map<string, Seen>();

  constructor(
    private readonly options: {
      snapshotSettings: SnapshotSettings;
      installation: string;
      /** Whether the owners have an open alert about this app's schedule. */
      isAlerted(ref: AppRef, setUid: string): boolean;
      inputs: InputsSource;
      writer: SnapshotWriter;
      tracker: RunTracker;
      slots: BackupSlots;
      runs: BackupRuns;
      states: BackupStates;
      clock: Clock;
    },
  ) {}

  covers({ view, statefulSet }: AppRecord): boolean {
    return (
      statefulSet.app.kind !== 'consul' &&
      !whyNoSnapshots(this.options.snapshotSettings, view.ref)
    );
  }

  forget(key: string): void {
    this.#seen.delete(key);
  }

  async poll(turn: Turn): Promise<BackupState> {
    const { snapshotSettings, states, clock } = this.options;
    const { record } = turn;
    const set = setKeyOf(record);
    const wanted = scheduleOf(snapshotSettings, record.statefulSet);
    const isOff = !wanted || wanted.parsed.type === 'off';
    const seen = isOff ? undefined : this.#see(turn, turn.state, wanted);
    if (isOff) this.forget(turn.key);
    else if (!seen || seen.isLoading) return turn.state;
    const schedule = isActive(wanted) && !seen?.isSkipped ? wanted : undefined;
    let state = await syncDueTime(this.options, set, turn.state, {
      schedule,
      newestAt: async () => seen?.lastAt,
    });
    const change = async (to: Partial<BackupState>) => {
      const { backup_due_at, set_started_at, open_set_run_id } = state;
      const from = { backup_due_at, set_started_at, open_set_run_id };
      const isChanged = await states.update(set, to, from);
      state = await states.get(set);
      return isChanged;
    };
    if (!schedule || !seen) {
      if (state.last_error !== null) await change({ last_error: null });
      return state;
    }
    const { backup_due_at: dueAt, set_started_at: startedAt } = state;
    if (turn.repair || !dueAt) return state;
    if (startedAt !== turn.state.set_started_at) return state;
    if (startedAt && state.open_set_run_id) {
      if (seen.outcome) await this.#end(turn, state, schedule, change);
      return state;
    }
    const now = isoTime(clock);
    if (startedAt && startedAt >= dueAt && state.last_error === null) {
      // That run found nothing to save.
      await change({ backup_due_at: dueAfterSet(schedule, state) });
      return state;
    }
    if (clock.now() < this.#earliestStart(state, seen)) return state;
    const isDue =
      dueAt <= now ||
      (isOwed(schedule, state, seen) && (await change({ backup_due_at: now })));
    if (isDue) await this.#takeIfReady(turn, state, seen);
    return state;
  }

  async read({ key, record }: Turn, state: BackupState): Promise<Reading> {
    const { snapshotSettings, clock } = this.options;
    const schedule = scheduleOf(snapshotSettings, record.statefulSet);
    const seen = this.#seen.get(key);
    if (!isActive(schedule) || !seen || seen.isLoading) return { known: {} };
    const { lastAt, unsupported, isSkipped, isUnchecked } = seen;
    const error = state.last_error ?? undefined;
    const hasNeverWorked =
      schedule.source === 'config' && isUnchecked && error && !lastAt;
    if (isSkipped || hasNeverWorked) {
      // Its earlier sets only get older, so they are no evidence.
      const status = { state: 'none' } as const;
      return { known: { status, unsupported: unsupported ?? error } };
    }
    const dueAt = this.#awaitedAt(record, state, seen, schedule);
    const status = backupStatusOf({
      lastAt,
      isOutdated: isOutdated(schedule, lastAt, state.backup_due_at),
      hasLastRunFailed: error !== undefined,
      dueAt,
      isScheduleInvalid: schedule.error !== undefined,
      now: clock.now(),
    });
    return {
      known: {
        status,
        timing: {
          ...timingOf(schedule, SET_SPACING_MS),
          ...this.#nextRun(state, seen, schedule),
        },
        ...(error && { lastError: error }),
        ...(unsupported && { unsupported }),
      },
      report: {
        status,
        noun: 'snapshot',
        invalid: schedule.error,
        error,
        dueAt,
      },
    };
  }

  /** The set that is being taken, or when `poll` starts the next one. */
  #nextRun(
    state: BackupState,
    seen: Seen,
    schedule: Schedule,
  ): Pick<ProtectionSchedule, 'nextAt' | 'isRunning'> {
    const { backup_due_at: dueAt, set_started_at: startedAt } = state;
    if (startedAt && state.open_set_run_id) {
      // The next start is known once the end of this set is recorded.
      const hasEnded = seen.outcome ?? this.#isMissing(state, seen);
      return hasEnded ? {} : { isRunning: true };
    }
    if (!dueAt) return {};
    const due = Date.parse(dueAt);
    const isEarly =
      due > this.options.clock.now() && isOwed(schedule, state, seen);
    const at = Math.max(this.#earliestStart(state, seen), isEarly ? 0 : due);
    return { nextAt: new Date(at).toISOString() };
  }

  /** Whether the open set was rejected or deleted. The watch gets time to show a new set. */
  #isMissing(state: BackupState, seen: Seen): boolean {
    const own = Date.parse(state.set_started_at!);
    const isNew =
      !state.last_error && this.options.clock.now() < own + REREAD_MS;
    return seen.isKnown && seen.startedAt < own - REREAD_MS && !isNew;
  }

  /** When the next set should start. An open set that started in time is not late, however long its upload takes. */
  #awaitedAt(
    record: AppRecord,
    state: BackupState,
    seen: Seen,
    schedule: Schedule,
  ) {
    const { backup_due_at: dueAt, set_started_at: startedAt } = state;
    if (!dueAt || !isActive(schedule)) return undefined;
    const isOpen = startedAt && state.open_set_run_id;
    // A late set ends its alert only once it is ready.
    const { setUid } = setKeyOf(record);
    if (isOpen && this.options.isAlerted(record.view.ref, setUid)) return dueAt;
    const earliest = this.#earliestStart(state, seen);
    // Evaluating a cron expression for every open set would slow each tick.
    const isLong = isOpen && this.options.clock.now() > earliest;
    const next = isLong ? dueAfterSet(schedule, state) : dueAt;
    const at = Math.max(Date.parse(next), earliest);
    return new Date(at).toISOString();
  }

  #earliestStart(state: BackupState, seen: Seen): number {
    const own = state.set_started_at ? Date.parse(state.set_started_at) : 0;
    const last = Math.max(own, seen.startedAt);
    if (state.last_error && state.backup_due_at)
      return last + retrySpacingMs(last - Date.parse(state.backup_due_at));
    // The last set can also have been deleted.
    const isUrgent =
      (seen.hasNewClaim && seen.lastAt) ||
      (own > 0 && seen.startedAt < own - REREAD_MS);
    return last + (isUrgent ? NEW_CLAIM_MS : SET_SPACING_MS);
  }

  async #takeIfReady(turn: Turn, state: BackupState, seen: Seen) {
    const { tracker, writer, slots, clock } = this.options;
    const { backup_due_at: dueAt, set_started_at: last } = state;
    if (!slots.isFree(turn.record.view.ref.cluster, 'schedule')) return;
    if (seen.takenName === scheduledSetName(isoTime(clock))) return;
    const earliest = this.#earliestStart(state, seen);
    const waited = clock.now() - Math.max(Date.parse(dueAt!), earliest);
    if (waited < (seen.mayPass ? SETTLING_MS : 0)) return;
    if (seen.isUnchecked && clock.elapsed() - seen.firstAt < CLASSES_MS) return;
    // The end of an obstacle is a new occasion, so its attempt does not wait.
    const occasion = `due:${dueAt}:${last}${seen.error ? ':blocked' : ''}`;
    await turn.attempt('schedule', occasion, claim =>
      tracker.attempt(
        turn.record,
        { ...claim, trigger: 'schedule' },
        {
          action: 'take snapshots',
          // An earlier failure is over only once a set is ready.
          keepsError: true,
          work: async (run, signal) => ({
            backupId: await writer.take(run, state, signal),
          }),
        },
      ),
    );
  }

  /** Records how the open set has ended, and applies retention. */
  async #end(
    turn: Turn,
    state: BackupState,
    schedule: Schedule,
    change: (to: Partial<BackupState>) => Promise<boolean>,
  ): Promise<void> {
    const { tracker, writer, slots, runs, clock } = this.options;
    const { ref } = turn.record.view;
    const set = setKeyOf(turn.record);
    const { prunedAt = -Infinity } = this.#seen.get(turn.key)!;
    if (clock.elapsed() - prunedAt < REREAD_MS) return;
    if (!slots.isFree(ref.cluster, 'schedule')) return;
    const seen = this.#see(turn, state, schedule, { isFresh: true });
    if (!seen?.outcome) return;
    const { error, stuck } = seen.outcome;
    const run = await runs.find(set, state.open_set_run_id!);
    if (run?.state === 'running') return;
    // The run's own error says why snapshots are missing.
    const cause = error && (run?.error ?? error);
    if (error && run && !run.error)
      await runs.finish(run.id, { finishedAt: isoTime(clock), error });
    const dueAt = dueAfterSet(schedule, state);
    const isOwn = await change({
      last_error: cause ?? null,
      ...(!error && { backup_due_at: dueAt }),
      ...(stuck.length === 0 && { open_set_run_id: null }),
    });
    if (!isOwn) return;
    seen.prunedAt = clock.elapsed();
    tracker.inSlot(ref.cluster, signal =>
      writer.prune({ ref, setUid: set.setUid }, stuck, signal),
    );
  }

  #see(
    { key, record }: Turn,
    state: BackupState,
    schedule: Schedule,
    { isFresh = false } = {},
  ): Seen | undefined {
    const { inputs: source, clock } = this.options;
    const last = this.#seen.get(key);
    const version = `${record.view.revision} ${schedule.source} ${state.open_set_run_id}`;
    const readAt = clock.elapsed();
    const keptMs = isIdle(state, last, isoTime(clock))
      ? IDLE_REREAD_MS
      : REREAD_MS;
    const isCurrent =
      last?.version === version && readAt - last.readAt < keptMs;
    if (isCurrent && !isFresh) return last;
    const inputs = source.inputsOf(record.view.ref);
    if (!inputs) return undefined;
    const seen = {
      ...this.#factsOf(inputs, state, schedule),
      version,
      readAt,
      firstAt: last?.firstAt ?? readAt,
      prunedAt: last?.prunedAt,
    };
    // A broken watch shows no snapshots, and says nothing about the storage.
    if (last && !seen.isKnown && seen.mayPass) {
      const { lastAt, isSkipped, isUnchecked, unsupported } = last;
      Object.assign(seen, { lastAt, isSkipped, isUnchecked, unsupported });
    }
    seen.isLoading &&= readAt - seen.firstAt < SETTLING_MS;
    this.#seen.set(key, seen);
    return seen;
  }

  #factsOf(inputs: AppInputs, state: BackupState, { source }: Schedule) {
    const { installation } = this.options;
    const { action, ...plan } = planScheduledSet(inputs, {
      installation,
      isDefault: source === 'config',
    });
    const sets = scheduledSets(inputs);
    const isKnown = knowsSnapshots(inputs);
    const startedAt = state.open_set_run_id && state.set_started_at;
    return {
      ...plan,
      // After a failed restore test, a set is as urgent as for a new PVC.
      hasNewClaim: plan.hasNewClaim || awaitsNewSet(inputs),
      isKnown,
      // A probe may still show that the app is Consul.
      isLoading: Boolean(inputs.isProbePending || (!isKnown && plan.mayPass)),
      isSkipped: !action && !plan.error,
      lastAt: sets.find(it => it.isComplete)?.snapshots[0].takenAt,
      startedAt: sets[0]?.at ?? 0,
      takenName: inputs.snapshots?.items.find(
        it => it.set === scheduledSetName(inputs.now),
      )?.set,
      outcome:
        startedAt && isKnown
          ? outcomeOfSet(
              inputs,
              startedAt,
              installation,
              state.last_error !== null,
            )
          : undefined,
    };
  }
}

/** A schedule that changed after the set had started already has its next due time. */
function dueAfterSet(schedule: Schedule, state: BackupState): string {
  const [dueAt, startedAt] = [state.backup_due_at!, state.set_started_at!];
  return startedAt < dueAt ? dueAt : dueAfter(schedule, dueAt, startedAt);
}
