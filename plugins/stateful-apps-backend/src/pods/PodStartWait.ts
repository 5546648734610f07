import {
  AppInputs,
  asSentence,
  cleanText,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { judgePodStart } from '@stateful-apps/engine/status';
import { Clock } from '../lib/clock';
import { UnconfirmedError } from '../lib/errors';
import { PodObject } from './podObject';

/** A rehearsal cannot be cancelled. */
export interface PodStartContext {
  note?: (text: string, about?: { code: 'retrying' }) => Promise<void>;
  isCancelled?: () => Promise<boolean>;
  clock: Clock;
  inputs?: () => Pick<AppInputs, 'events'> | undefined;
}

const MESSAGE_LENGTH = 300;

/** The pod is deleted afterwards, so the error must hold what its status said. */
function quoteCauses(pod: PodObject | undefined, refusal?: string): string {
  const { containerStatuses = [], conditions = [] } = pod?.status ?? {};
  const [waiting] = containerStatuses.flatMap(it => it.state?.waiting ?? []);
  const cause =
    waiting?.message ??
    waiting?.reason ??
    conditions.find(it => it.type === 'PodScheduled')?.message ??
    'no reason was reported';
  return [cause, ...(refusal ? [refusal] : [])]
    .map(it => asSentence(cleanText(it, MESSAGE_LENGTH)))
    .join(' ');
}

/** Times the start of one temporary pod. */
export class PodStartWait {
  #since: number;
  #note?: string;

  constructor(private readonly context: PodStartContext) {
    this.#since = context.clock.elapsed();
  }

  /**
   * Takes the latest state of the pod.
   *
   * @returns why it has not started, once waiting no longer helps.
   * @throws UnconfirmedError if the run was cancelled, so that the runner rolls it back.
   */
  async whyOver(pod: PodObject | undefined): Promise<string | undefined> {
    const { clock, inputs, note, isCancelled } = this.context;
    const facts = projectObject('pods', pod);
    if (this.#note && facts?.nodeName) {
      this.#note = undefined;
      this.#since = clock.elapsed();
      await note?.(`Pod ${facts.name} has a node, and is starting.`);
    }
    const start = judgePodStart(facts, inputs?.()?.events ?? [], {
      now: clock.now(),
      forMs: clock.elapsed() - this.#since,
    });
    if (start.isOver) return quoteCauses(pod, start.refusal);
    if (await isCancelled?.())
      throw new UnconfirmedError('The wait for the pod was cancelled.');
    if (start.note && start.note !== this.#note) {
      this.#note = start.note;
      await note?.(start.note, { code: 'retrying' });
    }
    return undefined;
  }
}
