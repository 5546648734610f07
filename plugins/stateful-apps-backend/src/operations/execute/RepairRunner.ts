import { toError } from '@backstage/errors';
import {
  AppRef,
  RepairNote,
  RepairRun,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  RepairMove,
} from '@stateful-apps/backstage-plugin-common/internal';
import { describeRepair } from '@stateful-apps/engine/history';
import { isoTime, sleep } from '../../lib/clock';
import { UnconfirmedError } from '../../lib/errors';
import { ActionContext } from '../actions/ActionContext';
import { blockAgain } from '../actions/borrowedFields';
import { ActionUndoneError, UnfinishedError } from '../actions/errors';
import { undoAction } from '../actions/undoAction';
import { LockLostError } from '../journal/RepairJournal';
import { OutdatedRunError } from '../lock/ClusterLease';
import { LockCheckingGateway } from '../lock/LockCheckingGateway';
import { RepairLock } from '../lock/RepairLock';
import { asContinued } from '../journal/stoppedRuns';
import { ClientBlock } from './ClientBlock';
import { performAction } from './perform';
import { RepairDependencies } from './RepairDependencies';
import { backoffMs, isRetried, Retries } from './Retries';
import { RunAuditor, runAuditor } from './runAuditor';
import {
  asPassed,
  asWaiting,
  retryCode,
  withNote,
  withoutObstacle,
} from './stepNotes';
import { WriteRecheck } from './WriteRecheck';

const PAUSE_MS = 1_000;

/** `later`: the runner pauses, and decides again. */
type MoveResult = 'made' | 'later' | 'ended';

/** Runs one repair, move by move, while the lock is held. */
export class RepairRunner {
  readonly #ref: AppRef;
  readonly #lock: RepairLock;
  readonly #tools: RepairDependencies;
  readonly #signal: AbortSignal;
  readonly #writes: WriteRecheck;
  readonly #retries: Retries;
  readonly #block: ClientBlock;
  readonly #audit: RunAuditor;
  /** When the app last appeared or disappeared. */
  #since: number;
  #isSeen = true;
  /** Whether the last move gave a reason. */
  #hasWhy = false;
  #lacksLease = false;

  constructor(
    ref: AppRef,
    lock: RepairLock,
    tools: RepairDependencies,
    /** Stops the runner between moves, and aborts what it is waiting for. */
    stop: AbortSignal,
  ) {
    this.#ref = ref;
    this.#lock = lock;
    this.#tools = tools;
    this.#writes = new WriteRecheck(tools);
    this.#retries = new Retries(tools);
    this.#audit = runAuditor(tools.auditor, lock);
    this.#signal = AbortSignal.any([lock.signal, stop]);
    this.#block = new ClientBlock({
      clock: tools.clock,
      signal: this.#signal,
      onFailure: (service, error) =>
        this.#retries.warnOnce(`Cannot block Service ${service} again`, error),
    });
    this.#since = tools.clock.elapsed();
  }

  /**
   * Returns when the repair has ended or the runner is stopped.
   * @throws LockLostError
   */
  async run(): Promise<void> {
    const { clock } = this.#tools;
    let failingSince: number | undefined;
    while (!this.#signal.aborted) {
      let pauseMs = PAUSE_MS;
      try {
        // A heartbeat after the run's own end loses the lock, which is no fault.
        if (await this.#next()) return;
        failingSince = undefined;
      } catch (error) {
        if (error instanceof LockLostError) throw error;
        if (!this.#signal.aborted) await this.#reportWaitReason(toError(error));
        failingSince ??= clock.elapsed();
        pauseMs += backoffMs(clock.elapsed() - failingSince);
      }
      await sleep(clock, pauseMs, this.#signal);
    }
    this.#lock.signal.throwIfAborted();
  }

  /** @returns whether the repair has ended. */
  async #next(): Promise<boolean> {
    const { journal, inputs, facts, viewers, decide } = this.#tools;
    for (;;) {
      const writeRefusal = this.#writes.refusal;
      // Apps with a viewer are probed more often.
      viewers.touch(this.#ref);
      const probeError = await inputs.probeInFull?.(this.#ref).catch(toError);
      const run = await journal.find(this.#ref, this.#lock.hold.id);
      if (run?.state !== 'running') return true;
      const known = inputs.inputsOf(this.#ref);
      if (known?.isProbePending) return false;
      const workedMs = this.#workedMs(known !== undefined);
      const seen = known && (await facts.addTo(known, run.request, run));
      const due = decide(run, seen && { ...seen, writeRefusal }, workedMs);
      const move = this.#retries.limit(run, due, seen);
      if (move.move === 'end') {
        await this.#end(run, move);
        return true;
      }
      const why = 'why' in move ? move.why : undefined;
      // Stalled probes hold up progress, but not a rollback, which has a reason.
      if (probeError && why === undefined) throw probeError;
      this.#hasWhy = why !== undefined;
      const isForward = move.move === 'do' && !why && seen;
      if (isForward && (await this.#writes.ask(run, move.step, seen))) {
        if (this.#signal.aborted) return false;
        continue;
      }
      const result = await this.#make(run, move, seen);
      if (result !== 'made' || this.#signal.aborted) return result === 'ended';
    }
  }

  async #make(
    run: RepairRun,
    move: Exclude<RepairMove, { move: 'end' }>,
    seen: AppInputs | undefined,
  ): Promise<MoveResult> {
    // The run still decides during a pause, so a cancellation is not delayed.
    const { isPausing } = this.#retries;
    if (!isPausing) {
      const isChange = move.move === 'do' || move.move === 'take-back';
      const refusal = isChange && (await this.#requireLease(run, move));
      this.#lacksLease = Boolean(refusal);
      if (refusal) return refusal;
      const why = 'why' in move ? move.why : undefined;
      if (why !== run.why)
        await this.#tools.journal.writeWhy(this.#lock.hold, why);
    }
    if (seen && !this.#lacksLease) await this.#keepBlocked(run, seen);
    if (isPausing) return 'later';
    const at = isoTime(this.#tools.clock);
    switch (move.move) {
      case 'wait': {
        const changed = asWaiting(run, move, at);
        if (changed) await this.#write(move.step, changed);
        if (move.isOpenEnded)
          await sleep(this.#tools.clock, 5 * PAUSE_MS, this.#signal);
        return 'later';
      }
      case 'pass':
        await this.#write(move.step, asPassed(run, move, at));
        return 'made';
      case 'take-back':
        return (await this.#undo(run, move)) ? 'ended' : 'later';
      default:
        return (await this.#do(run, move.step)) ? 'made' : 'later';
    }
  }

  /**
   * Every change requires the Lease. Ends a run that the cluster knows to be over.
   *
   * @returns `undefined` if the lock is confirmed.
   */
  async #requireLease(
    run: RepairRun,
    { move, step, why }: Extract<RepairMove, { move: 'do' | 'take-back' }>,
  ): Promise<MoveResult | undefined> {
    const error = await this.#lock.check().catch(toError);
    if (!error) return undefined;
    const text = error.message;
    if (error instanceof OutdatedRunError) {
      await this.#end(run, { move: 'end', state: 'stopped', why: text });
      return 'ended';
    }
    if (error instanceof LockLostError || this.#signal.aborted) throw error;
    this.#retries.fail(step, error);
    await this.#reportWaitReason(error);
    if (why) await this.#tools.journal.writeWhy(this.#lock.hold, why);
    if (why && move === 'do') {
      // The run keeps the cause of its rollback, so the step shows the error.
      const at = isoTime(this.#tools.clock);
      const { startedAt = at, notes } = run.steps[step];
      const note = { at, text, code: retryCode(error) };
      await this.#write(step, { startedAt, notes: withNote(notes, note) });
    }
    return 'later';
  }

  #keepBlocked(run: RepairRun, inputs: AppInputs): Promise<void> {
    const step = run.plan.steps.findIndex(
      it => it.action?.type === 'hold-clients',
    );
    let held = run.steps[step];
    const note: ActionContext['note'] = async (text, more) => {
      if (held.notes.some(it => it.text === text)) return;
      const notes = [...held.notes, { at: inputs.now, text, ...more }];
      held = { ...held, notes };
      await this.#write(step, held);
    };
    return this.#block.keep(run, inputs, service =>
      this.#audit(run, { actionType: 'hold-clients' }, () =>
        blockAgain([service], this.#context(run, step, note)),
      ),
    );
  }

  #workedMs(isSeen: boolean): number {
    const now = this.#tools.clock.elapsed();
    if (isSeen !== this.#isSeen) this.#since = now;
    this.#isSeen = isSeen;
    return now - this.#since;
  }

  /** Shows users the error that blocks the repair. The move is retried. */
  async #reportWaitReason(error: Error): Promise<void> {
    const { journal } = this.#tools;
    const { hold } = this.#lock;
    this.#retries.warnOnce(`Repair ${hold.id} is waiting`, error);
    // Do not overwrite the reason why the repair is ending.
    if (this.#hasWhy) return;
    await journal.writeWhy(hold, error.message).catch(() => {});
  }

  async #end(
    run: RepairRun,
    { state, why, losses }: Extract<RepairMove, { move: 'end' }>,
  ): Promise<void> {
    const { journal, timeline, clock } = this.#tools;
    const endedAt = isoTime(clock);
    await journal.end(this.#lock.hold, { state, why, losses, endedAt });
    const ended = { ...run, state, why, endedAt };
    this.#tools.onRepairEnd?.(ended);
    await timeline.record(run.ref, describeRepair(ended));
    await this.#audit(run, { actionType: 'end', state }, async () => {});
    await this.#lock.recordEnd(run);
  }

  /** @returns whether the repair has ended. */
  async #undo(
    run: RepairRun,
    { step, why }: Extract<RepairMove, { move: 'take-back' }>,
  ): Promise<boolean> {
    const { action } = run.plan.steps[step];
    if (!action) throw new Error(`Step ${step + 1} is a manual step.`);
    const { notes } = run.steps[step];
    const withNotes = (
      ...added: Array<Omit<RepairNote, 'at'>>
    ): RepairNote[] => {
      const at = isoTime(this.#tools.clock);
      return [...notes, ...added.map(note => ({ at, ...note }))];
    };
    // The reason for the undo stays the last note.
    const context = this.#context(run, step, (text, more) =>
      this.#write(step, {
        ...run.steps[step],
        notes: withNotes({ text, ...more }, { text: why }),
      }),
    );
    const about = { actionType: 'take-back', step: step + 1 };
    const undone = await this.#audit(run, about, () =>
      undoAction(action, context),
    ).catch(async error => {
      if (error instanceof LockLostError || this.#signal.aborted) throw error;
      await this.#reportWaitReason(toError(error));
      return toError(error);
    });
    if (!undone || typeof undone === 'object') {
      this.#retries.fail(step, toError(undone || new Error(why)));
      return false;
    }
    if (typeof undone === 'string') {
      const state = 'needs-person';
      await this.#end(run, { move: 'end', state, why: `${why} ${undone}` });
      return true;
    }
    await this.#write(step, {
      endedAt: isoTime(this.#tools.clock),
      outcome: 'failed',
      notes: withNotes({ text: why }),
    });
    return false;
  }

  /** @returns whether the step has an outcome. */
  async #do(run: RepairRun, step: number): Promise<boolean> {
    const { action } = run.plan.steps[step];
    if (!action) throw new Error(`Step ${step + 1} is a manual step.`);
    const { clock } = this.#tools;
    const continued = await asContinued(this.#tools.journal, run);
    const { startedAt = isoTime(clock), notes } = run.steps[step];
    let current: RepairStepRun = { startedAt, notes };
    if (!run.steps[step].startedAt)
      current.notes = withoutObstacle(notes, startedAt);
    const note: ActionContext['note'] = async (text, more) => {
      const entry = { at: isoTime(clock), text, ...more };
      current = { ...current, notes: withNote(current.notes, entry) };
      // Write even a repeated note, because the earlier write may have failed.
      await this.#write(step, current);
    };
    await this.#write(step, current);
    const about = { actionType: action.type, step: step + 1 };
    try {
      const context = this.#context(run, step, note);
      const done = await this.#audit(run, about, () =>
        performAction(action, { ...context, run: continued }),
      );
      await note(done);
    } catch (error) {
      this.#signal.throwIfAborted();
      if (error instanceof LockLostError) throw error;
      const { message } = toError(error);
      if (isRetried(error, run, step, this.#hasWhy)) {
        this.#retries.fail(step, toError(error));
        await note(message, { code: retryCode(error) });
        return false;
      }
      await note(message);
      // An undone step counts as never started, so the repair can still roll
      // back.
      if (error instanceof ActionUndoneError) current.startedAt = undefined;
      const endedAt = isoTime(clock);
      const outcome =
        error instanceof UnfinishedError ? 'unfinished' : 'failed';
      await this.#write(step, { ...current, endedAt, outcome });
      return true;
    }
    const endedAt = isoTime(clock);
    await this.#write(step, { ...current, endedAt, outcome: 'done' });
    return true;
  }

  #context(
    run: RepairRun,
    step: number,
    note: ActionContext['note'],
  ): ActionContext {
    const { gateway, backups, restoreSource, inputs, clock } = this.#tools;
    return {
      run,
      isRepeated: run.steps[step].startedAt !== undefined,
      hold: this.#lock.hold,
      gateway: new LockCheckingGateway(gateway, () =>
        this.#inJournal(this.#lock.confirm()),
      ),
      backups,
      recreations: this.#tools.recreations,
      createdApps: this.#tools.createdApps,
      restoreSource,
      inputs: () => inputs.inputsOf(this.#ref),
      clock,
      signal: this.#signal,
      isCancelled: () =>
        this.#tools.journal.find(this.#ref, run.id).then(
          it => it?.isCancelled === true,
          () => false,
        ),
      note,
    };
  }

  #write(step: number, current: RepairStepRun): Promise<void> {
    const { journal } = this.#tools;
    return this.#inJournal(journal.writeStep(this.#lock.hold, step, current));
  }

  /** A brief database failure must not fail a step that changes the cluster. */
  async #inJournal(written: Promise<void>): Promise<void> {
    try {
      await written;
    } catch (error) {
      this.#lock.signal.throwIfAborted();
      if (error instanceof LockLostError) throw error;
      const { id } = this.#lock.hold;
      this.#retries.warnOnce(
        `Cannot write the journal of repair ${id}`,
        toError(error),
      );
      throw new UnconfirmedError("Backstage's database is not responding.");
    }
  }
}
