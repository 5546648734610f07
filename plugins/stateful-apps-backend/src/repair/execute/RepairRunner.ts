import { toError } from '@backstage/errors';
import {
  AppRef,
  RepairNote,
  RepairRun,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  describeRepair,
  isForwardOnly,
  reopenedServices,
  RepairMove,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { isoTime, sleep } from '../../lib/clock';
import { ActionContext } from '../actions/ActionContext';
import { blockAgain } from '../actions/borrowedFields';
import {
  ActionUndoneError,
  isObstacle,
  isOutcomeUnknown,
  UnfinishedError,
} from '../actions/errors';
import { performAction } from '../actions/perform';
import { undoAction } from '../actions/undoAction';
import { planIdOf } from '../admission';
import { LockLostError, UnconfirmedError } from '../journal/RepairJournal';
import { OutdatedRunError } from '../lock/ClusterLease';
import { LockCheckingGateway } from '../lock/LockCheckingGateway';
import { RepairLock } from '../lock/RepairLock';
import { asContinued } from '../withStoppedRuns';
import { RepairDependencies } from './RepairDependencies';
import { withNote, withoutObstacle } from './stepNotes';
import { WriteRecheck } from './WriteRecheck';

const PAUSE_MS = 1_000;

/** Runs one repair, move by move, while the lock is held. */
export class RepairRunner {
  readonly #ref: AppRef;
  readonly #lock: RepairLock;
  readonly #tools: RepairDependencies;
  readonly #signal: AbortSignal;
  readonly #writes: WriteRecheck;
  /** When the app last appeared or disappeared. */
  #since: number;
  #isSeen = true;
  /** Whether the last move gave a reason. */
  #hasWhy = false;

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
    this.#signal = AbortSignal.any([lock.signal, stop]);
    this.#since = tools.clock.elapsed();
  }

  /**
   * Returns when the repair has ended or the runner is stopped.
   *
   * @throws LockLostError
   */
  async run(): Promise<void> {
    const { clock } = this.#tools;
    while (!this.#signal.aborted) {
      try {
        // A heartbeat after the run's own end loses the lock, which is no fault.
        if (await this.#next()) return;
      } catch (error) {
        if (error instanceof LockLostError) throw error;
        if (!this.#signal.aborted) await this.#reportWaitReason(toError(error));
      }
      await sleep(clock, PAUSE_MS, this.#signal);
    }
    this.#lock.signal.throwIfAborted();
  }

  /** @returns whether the repair has ended. */
  async #next(): Promise<boolean> {
    const { journal, inputs, leases, viewers, decide } = this.#tools;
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
      const seen = known && (await leases.addTo(known, run.request, run));
      const move = decide(run, seen && { ...seen, writeRefusal }, workedMs);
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
      // Every change also requires the Lease in the cluster.
      const isChange = move.move === 'do' || move.move === 'take-back';
      if (isChange && !(await this.#isCurrent(run))) return true;
      if (why !== run.why) await journal.writeWhy(this.#lock.hold, why);
      if (seen) await this.#keepBlocked(run, seen);
      if (move.move === 'wait') {
        await this.#wait(run, move);
        return false;
      }
      if (move.move === 'take-back') return await this.#undo(run, move);
      if (move.move === 'pass') await this.#pass(run, move);
      else if (!(await this.#do(run, move.step))) return false;
      if (this.#signal.aborted) return false;
    }
  }

  /** Confirms the lock, or ends a run that the cluster knows to be over. */
  async #isCurrent(run: RepairRun): Promise<boolean> {
    try {
      await this.#lock.check();
      return true;
    } catch (error) {
      if (!(error instanceof OutdatedRunError)) throw error;
      await this.#end(run, {
        move: 'end',
        state: 'stopped',
        why: error.message,
      });
      return false;
    }
  }

  /** Blocks the clients again if a deployment has reverted their Service. The rebuild continues even if that fails. */
  async #keepBlocked(run: RepairRun, inputs: AppInputs): Promise<void> {
    const services = reopenedServices(run, inputs);
    // Before the point of no return there is no leader, so no write is acknowledged.
    if (services.length === 0 || !(isForwardOnly(run) || run.plan.finishes))
      return;
    const step = run.plan.steps.findIndex(
      it => it.action?.type === 'hold-clients',
    );
    const held = run.steps[step];
    const context = this.#context(run, step, (text, more) =>
      this.#write(step, {
        ...held,
        notes: withNote(held.notes, { at: inputs.now, text, ...more }),
      }),
    );
    await this.#audit(run, { actionType: 'hold-clients' }, () =>
      blockAgain(services, context),
    ).catch(error => {
      if (!(error instanceof GatewayError)) throw error;
    });
  }

  #workedMs(isSeen: boolean): number {
    const now = this.#tools.clock.elapsed();
    if (isSeen !== this.#isSeen) this.#since = now;
    this.#isSeen = isSeen;
    return now - this.#since;
  }

  /** Shows users the error that blocks the repair. The move is retried. */
  async #reportWaitReason(error: Error): Promise<void> {
    const { journal, logger } = this.#tools;
    const { hold } = this.#lock;
    logger.warn(`Repair ${hold.id} is waiting`, error);
    // Do not overwrite the reason why the repair is ending.
    if (this.#hasWhy) return;
    await journal.writeWhy(hold, error.message).catch(() => {});
  }

  async #end(
    run: RepairRun,
    { state, why }: Extract<RepairMove, { move: 'end' }>,
  ): Promise<void> {
    const { journal, timeline, clock } = this.#tools;
    const endedAt = isoTime(clock);
    await journal.end(this.#lock.hold, { state, why, endedAt });
    const ended = { ...run, state, why, endedAt };
    this.#tools.onRepairEnd?.(ended);
    await timeline.record(run.ref, describeRepair(ended));
    await this.#audit(run, { actionType: 'end', state }, async () => {});
    await this.#lock.recordEnd(run);
  }

  /** Only `await` and `verify` steps count as started while they wait. */
  async #wait(
    run: RepairRun,
    move: Extract<RepairMove, { move: 'wait' }>,
  ): Promise<void> {
    const { action } = run.plan.steps[move.step];
    const isWaiting = action?.type === 'await' || action?.type === 'verify';
    const before = run.steps[move.step];
    const at = isoTime(this.#tools.clock);
    const { startedAt = isWaiting ? at : undefined } = before;
    const notes = move.isObstacle
      ? withNote(before.notes, { at, text: move.why, code: 'obstacle' })
      : withoutObstacle(before.notes, at);
    if (startedAt !== before.startedAt || notes !== before.notes)
      await this.#write(move.step, { ...before, startedAt, notes });
  }

  #pass(
    run: RepairRun,
    { step, found }: Extract<RepairMove, { move: 'pass' }>,
  ): Promise<void> {
    const at = isoTime(this.#tools.clock);
    const { startedAt = at, notes } = run.steps[step];
    return this.#write(step, {
      startedAt,
      endedAt: at,
      outcome: 'done',
      notes: [...notes, { at, text: found }],
    });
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
    );
    if (typeof undone === 'string') {
      const state = 'needs-person';
      await this.#end(run, { move: 'end', state, why: `${why} ${undone}` });
      return true;
    }
    if (undone) {
      const endedAt = isoTime(this.#tools.clock);
      await this.#write(step, {
        endedAt,
        outcome: 'failed',
        notes: withNotes({ text: why }),
      });
    }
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
      if (isOutcomeUnknown(error)) {
        await note(message, {
          code: isObstacle(error) ? 'obstacle' : 'retrying',
        });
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
      note,
    };
  }

  #write(step: number, current: RepairStepRun): Promise<void> {
    const { journal } = this.#tools;
    return this.#inJournal(journal.writeStep(this.#lock.hold, step, current));
  }

  /**
   * A brief database failure must not fail a step that is changing the cluster.
   */
  async #inJournal(written: Promise<void>): Promise<void> {
    try {
      await written;
    } catch (error) {
      this.#lock.signal.throwIfAborted();
      if (error instanceof LockLostError) throw error;
      const { id } = this.#lock.hold;
      const { logger } = this.#tools;
      logger.warn(`Cannot write the journal of repair ${id}`, toError(error));
      throw new UnconfirmedError("Backstage's database is not responding.");
    }
  }

  async #audit<T>(
    run: RepairRun,
    about: { actionType: string; step?: number; state?: string },
    task: () => Promise<T>,
  ): Promise<T> {
    const event = await this.#tools.auditor.createEvent({
      eventId: 'app-repair',
      severityLevel: 'medium',
      meta: {
        ...about,
        app: { ...run.ref },
        repair: run.id,
        planId: planIdOf(run.plan),
        fence: this.#lock.hold.fence,
        initiator: run.approvedBy,
      },
    });
    try {
      const result = await task();
      await event.success();
      return result;
    } catch (error) {
      await event.fail({ error: toError(error) });
      throw error;
    }
  }
}
