/** The most probes that run at once in one lane. */
export const LANE_LIMIT = 32;

/**
 * Each lane has its own limit. A server that starts to hang holds a responsive
 * slot for one second only, and unviewed apps never hold up an app that is
 * viewed or under repair.
 */
export type Lane = `${'viewed' | 'unviewed'} ${'responsive' | 'slow'}`;

/** A probe that waits for its lane, or runs. */
export interface Ticket {
  /**
   * Moves the probe to another lane. A running probe moves even if that lane is
   * full, and then keeps others from starting there.
   */
  move(lane: Lane): void;
  /** Frees the probe's slot, or cancels the wait. */
  release(): void;
}

interface Queue {
  running: number;
  waiting: Set<() => void>;
}

/** Limits the probes in flight to one cluster. Each lane is served in order. */
export class ProbeLimiter {
  readonly #queues = new Map<Lane, Queue>();

  /** Calls `start` when the lane has a free slot, which may be at once. */
  enter(lane: Lane, start: (ticket: Ticket) => void): Ticket {
    let queue: Queue | undefined;
    let isRunning = false;
    const ticket: Ticket = {
      move: to => queue && moveTo(this.#queueOf(to)),
      release: () => moveTo(undefined),
    };
    function admit() {
      isRunning = true;
      start(ticket);
    }
    function moveTo(next: Queue | undefined) {
      const last = queue;
      if (next === last) return;
      queue = next;
      if (isRunning) {
        if (last) last.running -= 1;
        if (next) next.running += 1;
      } else {
        last?.waiting.delete(admit);
        next?.waiting.add(admit);
      }
      if (last) admitWaiting(last);
      if (next) admitWaiting(next);
    }
    moveTo(this.#queueOf(lane));
    return ticket;
  }

  #queueOf(lane: Lane): Queue {
    const queue = this.#queues.get(lane) ?? { running: 0, waiting: new Set() };
    this.#queues.set(lane, queue);
    return queue;
  }
}

function admitWaiting(queue: Queue): void {
  for (const admit of queue.waiting) {
    if (queue.running >= LANE_LIMIT) return;
    queue.waiting.delete(admit);
    queue.running += 1;
    admit();
  }
}
