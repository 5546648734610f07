/**
 * A timed model of a kubelet that stops a force-deleted pod. The repair model
 * treats this as one step. Times are seconds since the deletion.
 */

const TICK = 5;
const RENEW_EVERY = 10;
/** The default `node-monitor-grace-period`. */
const READY_FOR = 50;
/** A kubelet gives up on its runtime after 30 s, and reports that within 10 s. */
const READY_WITHOUT_RUNTIME = 40;
/** Long enough for a node to become unreachable and to return. */
const HORIZON = 200;

/** What the API server shows of the node and the replacement pod. */
export interface NodeView {
  renewedAt: number;
  /** The first renewal after the last gap in the Lease. */
  renewsSince: number;
  isReady: boolean;
  readySince: number;
  /** When the replacement began to run on the same node. */
  replacedAt: number | undefined;
}

export interface Assumptions {
  /** The grace period that the kubelet gives the old pod. */
  grace: number;
  /** How often the node is partitioned, its kubelet is stopped, or both. */
  interruptions: number;
  /** Whether an interruption can also be a container runtime that hangs. */
  runtimeCanHang: boolean;
  /** How long a kubelet that is back can take to list its pods. */
  catchUp: number;
}

interface State extends NodeView {
  now: number;
  isConnected: boolean;
  kubeletRuns: boolean;
  runtimeHangsSince: number | undefined;
  /** A restarted kubelet finds an orphan, which gets no grace period. */
  hasRestarted: boolean;
  interruptions: number;
  /** When the kubelet has seen the deletion at the latest. */
  seesBy: number | undefined;
  /** When the old container is gone. Unset while nothing is stopping it. */
  stopsAt: number | undefined;
}

type Step = [what: string, change: Partial<State>];

function isRuntimeReportedDown({ runtimeHangsSince }: State, now: number) {
  return now - (runtimeHangsSince ?? now) > READY_WITHOUT_RUNTIME;
}

function faults(state: State, assumptions: Assumptions): Step[] {
  const { interruptions, catchUp, runtimeCanHang } = assumptions;
  const { now, isConnected, kubeletRuns, stopsAt } = state;
  if (state.runtimeHangsSince !== undefined) {
    const end = Math.max(stopsAt!, now + TICK);
    return [['back', { runtimeHangsSince: undefined, stopsAt: end }]];
  }
  const isWorking = isConnected && kubeletRuns;
  if (isWorking && state.interruptions === interruptions) return [];
  const begun = {
    interruptions: state.interruptions + Number(isWorking),
    seesBy: undefined,
  };
  const steps: Step[] = [];
  if (isConnected) steps.push(['partition', { ...begun, isConnected: false }]);
  if (kubeletRuns) {
    // The timer of the grace period ends with the kubelet.
    const stopped = { kubeletRuns: false, stopsAt: undefined };
    steps.push(['kubelet stops', { ...begun, ...stopped, hasRestarted: true }]);
  }
  if (isWorking && runtimeCanHang && stopsAt !== undefined) {
    steps.push(['runtime hangs', { ...begun, runtimeHangsSince: now }]);
  }
  if (!isWorking) {
    const seesBy = stopsAt === undefined ? now + catchUp : undefined;
    steps.push(['back', { isConnected: true, kubeletRuns: true, seesBy }]);
  }
  return steps;
}

function kubeletSteps(state: State, { grace }: Assumptions): Step[] {
  const { now, renewedAt, seesBy } = state;
  if (!state.isConnected || !state.kubeletRuns) return [];
  const steps: Step[] = [];
  // The Lease is renewed whether or not the kubelet can stop pods.
  if (renewedAt < now) {
    const returns = !state.isReady && !isRuntimeReportedDown(state, now);
    steps.push([
      'renews',
      {
        renewedAt: now,
        ...(now - renewedAt > RENEW_EVERY && { renewsSince: now }),
        ...(returns && { isReady: true, readySince: now }),
      },
    ]);
  }
  if (seesBy !== undefined) {
    // The extra tick covers the two seconds between SIGTERM and SIGKILL.
    const end = now + (state.hasRestarted ? 0 : grace) + TICK;
    // The replacement does not wait for the old pod. The worst case is that it
    // starts at once.
    const { replacedAt = now } = state;
    steps.push([
      'sees the deletion',
      { seesBy: undefined, stopsAt: end, replacedAt },
    ]);
  }
  return steps;
}

function tick(state: State): Step[] {
  const { renewedAt, seesBy, stopsAt } = state;
  const now = state.now + TICK;
  const isWorking = state.isConnected && state.kubeletRuns;
  const isOverdue =
    now > (seesBy ?? now) || (isWorking && now > renewedAt + RENEW_EVERY);
  // Once the old container is gone, every answer is safe.
  const isGone = now === stopsAt && state.runtimeHangsSince === undefined;
  if (isOverdue || isGone || now > HORIZON) return [];
  const fails =
    now - renewedAt > READY_FOR || isRuntimeReportedDown(state, now);
  return [['', { now, isReady: state.isReady && !fails }]];
}

/**
 * Searches all states in which the old container still runs.
 *
 * @returns the events after which it wrongly counts as stopped, if any do.
 */
export function findEarlyFence(
  countsAsStopped: (view: NodeView) => boolean,
  assumptions: Assumptions,
): string[] | undefined {
  const start: State = {
    now: 0,
    renewedAt: 0,
    renewsSince: -HORIZON,
    isReady: true,
    readySince: -HORIZON,
    replacedAt: undefined,
    isConnected: true,
    kubeletRuns: true,
    runtimeHangsSince: undefined,
    hasRestarted: false,
    interruptions: 0,
    seesBy: TICK,
    stopsAt: undefined,
  };
  const keyOf = (state: State) => Object.values(state).join();
  const seen = new Set([keyOf(start)]);
  const queue = [{ state: start, trace: [] as string[] }];
  for (const { state, trace } of queue) {
    if (countsAsStopped(state)) return trace;
    for (const [what, change] of [
      ...kubeletSteps(state, assumptions),
      ...tick(state),
      ...faults(state, assumptions),
    ]) {
      const next = { ...state, ...change };
      const key = keyOf(next);
      if (seen.has(key)) continue;
      seen.add(key);
      const events = what ? [...trace, `${state.now} s: ${what}`] : trace;
      queue.push({ state: next, trace: events });
    }
  }
  return undefined;
}
