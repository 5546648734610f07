import { toError } from '@backstage/errors';
import {
  AppRef,
  LogEntry,
  LogSourceView,
} from '@stateful-apps/backstage-plugin-common';
import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { LogSource, parseLogLine } from '@stateful-apps/engine/logs';
import { Clock, sleep } from '../lib/clock';
import { namesSetting } from '../lib/config';
import { RetryPolicy } from '../watch/RetryPolicy';
import { Random } from '../watch/types';

/**
 * Why a log cannot be read, with the fix if known. One cause gives the same
 * message for all containers.
 */
export function logErrorMessage(
  error: unknown,
  { cluster, namespace }: AppRef,
): string {
  const { message } = toError(error);
  if (!(error instanceof GatewayError) || namesSetting(message)) return message;
  switch (error.reason) {
    case 'forbidden':
      return `Permission denied: cannot get pods/log in namespace ${namespace} of cluster ${cluster}. ${grantFix('probe-logs', { cluster, namespace })}.`;
    case 'unauthorized':
      return `Cluster ${cluster} rejects the credential (401). Renew the cluster's token in statefulApps.clusters[].probe or, if it has none, its credential in the Kubernetes plugin.`;
    default:
      return message;
  }
}

/**
 * fetch times out after 300 s without data, so a quiet log must be reopened
 * sooner.
 */
const RENEW_MS = 240_000;

/** Watches report a container's exit slightly later than its log ends. */
const SETTLE_MS = 1_000;

/** How many missed lines can be recovered after a reconnect. */
const RESUME_LINES = 5_000;

export interface ContainerLogOptions {
  ref: AppRef;
  source: LogSource;
  previous: boolean;
  gateway: Gateway;
  clock: Clock;
  random: Random;
  /** How many lines to begin with. */
  tailLines: number;
  /** The container's current state, or `undefined` if it no longer exists. */
  now: () => LogSource | undefined;
  onLine: (entry: LogEntry) => void;
  onState: () => void;
}

/**
 * Reads the log of one run of a container for all clients. After a disconnect
 * it resumes from the last line.
 */
export class ContainerLog {
  readonly #options: ContainerLogOptions;
  readonly #retry: RetryPolicy;
  #state: LogSourceView['state'] = 'opening';
  #message?: string;
  /** The newest line's timestamp, and how many lines had it. */
  #last?: { time: string; count: number };

  constructor(options: ContainerLogOptions) {
    this.#options = options;
    this.#retry = new RetryPolicy(options.random);
  }

  get view(): LogSourceView {
    const { pod, container } = this.#options.source;
    return {
      pod,
      container,
      state: this.#state,
      ...(this.#message && { message: this.#message }),
    };
  }

  /** The newest line's timestamp. */
  get lastTime(): string | undefined {
    return this.#last?.time;
  }

  /** Reads until the container has ended or the signal is aborted; never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    while (!signal.aborted) {
      const { isWhole, waitMs } = await this.#read(signal);
      if (!this.#shouldContinue(isWhole)) break;
      await sleep(clock, waitMs, signal);
      if (!this.#shouldContinue(isWhole)) break;
    }
    this.#setState('ended');
  }

  #shouldContinue(isWhole: boolean): boolean {
    const now = this.#options.now();
    return now !== undefined && (now.isRunning || !isWhole);
  }

  /**
   * Makes one request. Returns whether the log was read to its end, and the
   * delay before the next request.
   */
  async #read(
    signal: AbortSignal,
  ): Promise<{ isWhole: boolean; waitMs: number }> {
    const { ref, source, previous, gateway, clock } = this.#options;
    const renewal = new AbortController();
    const cancel = clock.after(RENEW_MS, () => renewal.abort());
    const isNew = this.#newLineFilter();
    const last = this.#last;
    try {
      const lines = gateway.podLog({
        cluster: ref.cluster,
        namespace: ref.namespace,
        pod: source.pod,
        container: source.container,
        previous,
        follow: !previous,
        tailLines: last ? RESUME_LINES : this.#options.tailLines,
        sinceTime: last?.time,
        signal: AbortSignal.any([signal, renewal.signal]),
        onOpen: () => this.#setState('open'),
      });
      for await (const line of lines) {
        const parsed = parseLogLine(line);
        if (parsed && isNew(parsed.time)) this.#take(parsed);
      }
      if (renewal.signal.aborted) return { isWhole: false, waitMs: 0 };
      const isIdle = last === this.#last;
      const waitMs = isIdle ? this.#retry.failed({ reason: 'short' }) : 0;
      return { isWhole: true, waitMs: Math.max(waitMs, SETTLE_MS) };
    } catch (error) {
      this.#setState('failed', logErrorMessage(error, ref));
      const waitMs = this.#retry.failed(
        error instanceof GatewayError ? error : { reason: 'malformed' },
      );
      return { isWhole: false, waitMs };
    } finally {
      cancel();
    }
  }

  #take({ time, text }: { time: string; text: string }): void {
    const { pod, container } = this.#options.source;
    const count = this.#last?.time === time ? this.#last.count + 1 : 1;
    this.#last = { time, count };
    this.#retry.succeeded();
    this.#options.onLine({ time, pod, container, text });
  }

  /**
   * Returns a filter for new lines. The API server truncates `sinceTime` to
   * seconds, so a reconnect repeats lines.
   */
  #newLineFilter(): (time: string) => boolean {
    const known = this.#last;
    let again = known?.count ?? 0;
    let isBehind = known !== undefined;
    return time => {
      if (!isBehind || !known) return true;
      if (time < known.time) return false;
      if (time === known.time && again > 0) {
        again -= 1;
        return false;
      }
      isBehind = false;
      return true;
    };
  }

  #setState(state: LogSourceView['state'], message?: string): void {
    if (state === this.#state && message === this.#message) return;
    this.#state = state;
    this.#message = message;
    this.#options.onState();
  }
}
