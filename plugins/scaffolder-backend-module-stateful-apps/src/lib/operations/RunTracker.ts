import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { isForwardOnly } from '@stateful-apps/backstage-plugin-common/internal';
import { explainError, isTransient, statusOf } from '../errors';
import type { TaskContext } from './context';
import { runPath } from './links';
import { describeEnd } from './result';
import { markdownLink, toMarkdown } from '../markdown';

type RunState = 'not-started' | 'running' | 'ended' | 'unknown';

/** How long a cancelled task waits for each answer about its run. */
const LAST_READ_MS = 5_000;

/** What a step knows of its run, so that its last message is true however the step ends. */
export class RunTracker {
  /** Unset while an action that rarely has a run has none. */
  state?: RunState;
  #link?: string;
  #runId?: string;
  /** The task's run, if it was running when it was last read. */
  #running?: RepairRun;
  /** Why Cancel did not reach that run. */
  #notCancelled?: string;
  #readAgain?: (signal: AbortSignal) => Promise<unknown>;
  readonly #ended = new Map<string, RepairRun>();

  /** @param noun - what messages call the run, such as "restore". */
  constructor(
    readonly noun: string,
    private readonly appUrl: string,
  ) {}

  /** @param path - the page of the run, or of its plan if it has not started. */
  set(state: RunState, path?: string): void {
    this.state = state;
    this.#runId = undefined;
    const label =
      state === 'not-started' ? 'Review the plan' : `Open the ${this.noun}`;
    this.#link = path && markdownLink(label, `${this.appUrl}${path}`);
  }

  /** Records a run of this task. */
  see(run: RepairRun): void {
    const isRunning = run.state === 'running';
    this.set(isRunning ? 'running' : 'ended', runPath(run.ref, run.id));
    this.#runId = run.id;
    if (isRunning) this.#running = run;
    else {
      this.#ended.set(run.id, run);
      if (this.#running?.id === run.id) this.#running = undefined;
    }
  }

  /** Sends the request that starts a run. Without a definite answer, the run may exist. */
  async start<T>(send: () => Promise<T>, path: string): Promise<T> {
    const { state } = this;
    const link = this.#link;
    this.#readAgain = undefined;
    this.set('unknown', path);
    try {
      return await send();
    } catch (error) {
      // A conflict also proves that no earlier request with this approval arrived.
      if (statusOf(error) === 409 && state === 'unknown')
        this.set('not-started');
      else if (!isTransient(error)) {
        this.state = state;
        this.#link = link;
      }
      throw error;
    }
  }

  /** @param read - records what it finds. If it fails, the state is unknown. */
  read<T>(
    read: (signal?: AbortSignal) => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    this.#readAgain = last => this.read(read, last);
    this.state = 'unknown';
    return read(signal);
  }

  /**
   * Cancels the task's run before its point of no return. Never rejects. The
   * scaffolder does not report who cancelled, so this acts as the task's user.
   */
  async cancel({
    apps,
    credentials,
    ctx,
  }: Pick<TaskContext, 'apps' | 'credentials' | 'ctx'>): Promise<void> {
    // The run can have started or ended since the last read.
    if (this.state !== 'ended')
      await this.#readAgain?.(AbortSignal.timeout(LAST_READ_MS)).catch(
        () => {},
      );
    const run = this.#running;
    if (!run || ctx.isDryRun) return;
    try {
      const signal = AbortSignal.timeout(LAST_READ_MS);
      if (!isForwardOnly(run))
        this.see(
          await apps.cancelRepair(run.ref, run.id, { credentials, signal }),
        );
      if (this.#running && isForwardOnly(this.#running))
        this.#notCancelled = 'It is past its point of no return.';
    } catch (error) {
      this.#notCancelled = `It could not be cancelled, so cancel it on its page. Cause: ${explainError(error)}`;
    }
  }

  /**
   * The run's state, the results of the runs that have ended, and their links, as Markdown.
   *
   * @param said - a message whose results are not repeated.
   */
  describe(said: string): { paragraphs: string[]; links: string[] } {
    const { noun, state } = this;
    const earlier = [...this.#ended.values()].filter(
      it => it.id !== this.#runId,
    );
    const sentences: Record<RunState, string> = {
      'not-started':
        earlier.length > 0
          ? `No new ${noun} has started.`
          : `The ${noun} has not started.`,
      running:
        this.#running?.isCancelled && !isForwardOnly(this.#running)
          ? `The ${noun} is cancelled, and stops before its next step.`
          : `The ${noun} continues without this task.`,
      ended: `The ${noun} has ended.`,
      unknown: `The state of the ${noun} is unknown, and it may be running. Check before you start another.`,
    };
    const own = this.#ended.get(this.#runId ?? '');
    const result = own && describeEnd(own);
    return {
      paragraphs: [
        state && sentences[state],
        this.#notCancelled,
        result && !said.includes(result) && result,
        ...earlier.map(it => `Earlier in this task: ${describeEnd(it)}`),
      ].flatMap(it => (it ? toMarkdown(it) : [])),
      links: [
        ...(this.#link ? [this.#link] : []),
        ...earlier.map(({ ref, id }) =>
          markdownLink(
            `Open the earlier ${noun}`,
            `${this.appUrl}${runPath(ref, id)}`,
          ),
        ),
      ],
    };
  }
}
