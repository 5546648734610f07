import { InputError } from '@backstage/errors';
import {
  AppRef,
  AppView,
  RepairRequest,
  RepairRun,
  RepairsView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  formatAppName,
  hasHiddenNames,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { callApps, isTransient } from '../errors';
import { runOnce } from '../runOnce';
import { pollUntil } from '../wait';
import { readProgress, TaskContext } from './context';
import { sendFormConsent } from './formConsent';
import { repairPath, runPath } from './links';
import { describeEnd, describeOldRun, summarize } from './result';

const POLL_MS = 3_000;
/** How long a backend may take to restart. */
const RESTART_MS = 120_000;

interface Handover {
  /** The IDs of the runs that are not the task's. */
  foreign: readonly string[];
  earlier?: RepairRun;
  /** Each attempt of a task has its own signal. */
  attempt?: AbortSignal;
}

/**
 * The runs that one step has passed to the next. A template can write any input, but not this. So only such a
 * run is followed after the token has expired, without a read as the user.
 */
const handovers = new Map<string, Handover>();

/** A task can end before its next step, and no event says so. */
const MAX_HANDOVERS = 1_000;

/** The approver of a restore may skip the safety backup, but must restore the same keys from the same backup. */
function scopeOf(request: RepairRequest): string {
  if (!isRestore(request)) return JSON.stringify(request);
  const { backup, prefix, keys = [] } = request;
  return JSON.stringify([backup, prefix, [...keys].sort()]);
}

const hasEnded = ({ state }: RepairRun): boolean => state !== 'running';

/** Finds a task's own run: the newest for its request that was running when the task began, or was approved since. */
export class ApprovalWatch {
  /** The task's newest run, if it had ended before this attempt began. A retry must neither hide its loss nor claim its work. */
  earlier?: RepairRun;
  /** The IDs of the runs that are not this task's. */
  #foreign: readonly string[] = [];
  /** The IDs of the runs that had ended when this attempt began. */
  #ended: readonly string[] = [];
  #given?: RepairRun;
  #planPath?: string;
  #consentProblem?: string;

  /** @param checkpoint - keeps the foreign runs for a retried or recovered task. */
  constructor(
    private readonly ref: AppRef,
    private readonly request: RepairRequest,
    private readonly checkpoint: string,
    private readonly context: TaskContext,
  ) {}

  /** The ID of the earlier run, if it completed. */
  get completedId(): string | undefined {
    return this.earlier?.state === 'done' ? this.earlier.id : undefined;
  }

  /**
   * Lets the task's next step follow the run.
   *
   * @returns this step's summary.
   */
  handOver(runId: string): string {
    const { appUrl, logger, signal, tracker } = this.context;
    const { earlier } = this;
    handovers.set(this.#keyOf(runId), {
      foreign: this.#foreign,
      earlier,
      attempt: signal,
    });
    const [oldest] = handovers.keys();
    if (handovers.size > MAX_HANDOVERS) handovers.delete(oldest);
    if (earlier) {
      logger.warn(describeOldRun(earlier));
      return summarize(this.ref, earlier, appUrl, true);
    }
    // A cancelled task may never reach the step that follows the run.
    signal?.addEventListener('abort', () => void tracker.cancel(this.context), {
      once: true,
    });
    const sentence = `The ${tracker.noun} is approved and has started: ${appUrl}${runPath(this.ref, runId)}`;
    logger.info(sentence);
    return summarize(this.ref, sentence, appUrl);
  }

  /**
   * Takes over the run that an earlier step found.
   *
   * @returns its ID, unless it has ended and no step of this attempt has found it.
   * @throws InputError if the run is for another request.
   */
  async takeOver(runId: string | undefined): Promise<string | undefined> {
    if (!runId) return undefined;
    const { apps, credentials, ctx, signal, tracker } = this.context;
    tracker.set('unknown', runPath(this.ref, runId));
    const handover = handovers.get(this.#keyOf(runId));
    handovers.delete(this.#keyOf(runId));
    if (handover && handover.attempt === signal) {
      const { foreign, earlier } = handover;
      this.earlier = earlier;
      this.#foreign = await runOnce(ctx, this.checkpoint, async () => foreign);
      return runId;
    }
    const run = await callApps(`Cannot read run ${runId}`, async () =>
      this.#withSelection(
        await apps.getRepair(this.ref, runId, { credentials, signal }),
        signal,
      ),
    );
    if (scopeOf(run.request) !== scopeOf(this.request))
      throw new InputError(
        `The input is not valid. repairId: is the run of another request. Give this step the same inputs as the step that found the run.`,
      );
    this.#given = run;
    if (hasEnded(run)) return undefined;
    await this.#listFirst();
    tracker.see(run);
    return runId;
  }

  /**
   * Finds the run that is already approved, on the tab or in the template's form.
   *
   * @returns `refused`: why the backend refused the form's consent, if no run matches.
   */
  async begin(
    view: AppView,
  ): Promise<{ repairs: RepairsView; runId?: string; refused?: string }> {
    const { clock, logger, tracker } = this.context;
    this.#planPath = repairPath(view, this.request);
    const repairs = await this.#listFirst();
    const found = this.#choose(repairs);
    if (found || this.#given || this.completedId)
      return { repairs, runId: found };
    const { run, problem, isRefused } = await sendFormConsent(
      this.ref,
      this.request,
      this.context,
    );
    // A consent that was used before returns its old run.
    if (run && !this.#foreign.includes(run.id)) {
      tracker.see(run);
      this.earlier = undefined;
      return { repairs, runId: run.id };
    }
    // A consent can lose to another approver, and its answer can get lost.
    const { runId } = (await pollUntil(
      async () => ({ runId: await this.find() }),
      {
        ...this.context,
        intervalMs: POLL_MS,
        deadline: clock.now() + RESTART_MS,
      },
    ))!;
    if (runId) return { repairs, runId };
    if (isRefused) return { repairs, refused: problem };
    if (problem) logger.warn(problem);
    this.#consentProblem = problem;
    return { repairs };
  }

  /** The ID of the task's run, if it has one by now. */
  find(): Promise<string | undefined> {
    const { tracker } = this.context;
    return tracker.read(
      async signal =>
        this.#choose(
          await callApps('Cannot check whether the plan was approved', () =>
            readProgress({ ...this.context, signal }, it => this.#list(it)),
          ),
        ),
      this.context.signal,
    );
  }

  /**
   * Waits until a user has approved the plan on the app's page.
   *
   * @param whyNeedless - reports why no approval is needed any more, which also ends the wait.
   * @throws Error on timeout.
   */
  async wait<TNeedless extends object>(
    timeoutSeconds: number,
    whyNeedless?: () => Promise<TNeedless | undefined>,
  ): Promise<string | TNeedless> {
    const { appUrl, clock, logger, tracker } = this.context;
    if (this.earlier)
      logger.warn(`Earlier in this task: ${describeEnd(this.earlier)}`);
    logger.warn(
      `Waiting for a user to review and approve the plan: ${appUrl}${this.#planPath}`,
    );
    const poll = async () => {
      // First, because an approved run can be what made the approval needless.
      const needless = await whyNeedless?.();
      return (await this.find()) ?? needless;
    };
    const found = await pollUntil(poll, {
      ...this.context,
      intervalMs: POLL_MS,
      deadline: clock.now() + timeoutSeconds * 1_000,
    });
    if (found) return found;
    throw new Error(
      [
        `The ${tracker.noun} was not approved in time.`,
        this.#consentProblem,
        'Run the task again when an approver is available.',
      ]
        .filter(Boolean)
        .join(' '),
    );
  }

  async #list(
    options: Pick<TaskContext, 'credentials' | 'signal'>,
  ): Promise<RepairsView> {
    const view = await this.context.apps.getRepairs(this.ref, options);
    const repairs = view.repairs.map(it =>
      this.#withSelection(it, options.signal),
    );
    return { ...view, repairs: await Promise.all(repairs) };
  }

  /** A user who may not approve a restore does not get its keys, by which the task recognizes its run. */
  async #withSelection(
    run: RepairRun,
    signal?: AbortSignal,
  ): Promise<RepairRun> {
    const { apps, auth } = this.context;
    if (!auth || !hasHiddenNames(run.request) || this.#foreign.includes(run.id))
      return run;
    const credentials = await auth.getOwnServiceCredentials();
    const { request } = await apps.getRepair(this.ref, run.id, {
      credentials,
      signal,
    });
    return { ...run, request };
  }

  #keyOf(runId: string): string {
    const { ref, request, context } = this;
    return JSON.stringify([
      context.ctx.task.id,
      stringifyAppRef(ref),
      scopeOf(request),
      runId,
    ]);
  }

  /**
   * Lists the runs as the user, and notes those that are not this task's. After
   * the token has expired, the scaffolder lists them. It also sees those of an
   * earlier StatefulSet, so it notes these now.
   */
  async #listFirst(): Promise<RepairsView> {
    const { apps, auth, credentials, ctx, signal } = this.context;
    const [all, own] = await callApps(
      `The operations of ${formatAppName(this.ref)} could not be listed`,
      async () => [
        auth &&
          (await apps
            .getRepairs(this.ref, {
              credentials: await auth.getOwnServiceCredentials(),
              signal,
            })
            .catch(error => {
              if (isTransient(error)) throw error;
            })),
        // Last, so that a run that is approved in between does not count as hidden.
        await this.#list({ credentials, signal }),
      ],
    );
    const hidden = (all?.repairs ?? [])
      .map(it => it.id)
      .filter(id => !own.repairs.some(it => it.id === id));
    const before = await runOnce(ctx, this.checkpoint, async () => [
      ...hidden,
      ...own.repairs
        // The task had begun before the given run, so newer runs count.
        .slice(own.repairs.findIndex(it => it.id === this.#given?.id) + 1)
        .filter(hasEnded)
        .map(it => it.id),
    ]);
    this.#foreign = [...before, ...hidden];
    this.#ended = this.#withGiven(own)
      .filter(hasEnded)
      .map(it => it.id);
    return own;
  }

  /** The runs, newest first. The backend lists only recent runs, so the given one can be missing. */
  #withGiven({ repairs }: RepairsView): RepairRun[] {
    const given = this.#given;
    return !given || repairs.some(it => it.id === given.id)
      ? repairs
      : [...repairs, given];
  }

  /** The ID of the task's newest run, unless it had ended before this attempt began. */
  #choose(repairs: RepairsView): string | undefined {
    const { tracker } = this.context;
    const own = this.#withGiven(repairs).filter(
      it =>
        scopeOf(it.request) === scopeOf(this.request) &&
        !this.#foreign.includes(it.id),
    );
    const earlier = own.find(it => this.#ended.includes(it.id));
    if (earlier) tracker.see(earlier);
    const run = own[0] === earlier ? undefined : own[0];
    this.earlier = run ? undefined : earlier;
    if (run) tracker.see(run);
    else tracker.set('not-started', this.#planPath);
    return run?.id;
  }
}
