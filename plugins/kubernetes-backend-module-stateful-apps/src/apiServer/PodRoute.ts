import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { setTimeout as sleep } from 'node:timers/promises';

/** How the gateway reaches a port of a pod. */
export type Transport = 'proxy' | 'port-forward';

/** Sends a cheap GET. Resolves if the member answered, with any status. */
export type Ping = (
  transport: Transport,
  signal: AbortSignal,
) => Promise<unknown>;

/** A request that is safe to send twice. */
export interface RouteRead<T> {
  /** A streaming request calls `onResponse` before it reads the body. */
  send(
    transport: Transport,
    signal: AbortSignal,
    onResponse: () => void,
  ): Promise<T>;
  ping: Ping;
  signal: AbortSignal;
  /** Probes repeat, and must report a member that stopped answering at once. */
  isProbe?: boolean;
  /** Extra time for a slow API server. Default: the route's last value. */
  slackMs?: number;
  /**
   * Takes "connection refused" from the proxy as the pod's own response. A
   * server that listens only on loopback refuses its clients too, and
   * port-forward would hide that.
   */
  isRefusalFinal?: boolean;
}

/** A firewall that drops packets causes no error, so silence starts a check too. */
const SILENCE_MS = 1_000;
/** The proxy's head start in a check. It is the cheaper transport. */
const HEAD_START_MS = 500;
const CHECK_TIMEOUT_MS = 5_000;
/** Limits the extra requests that probes of a dead member cause. */
const CHECK_INTERVAL_MS = 5_000;
/** How often a route that uses port-forward tries the proxy again. */
const RECHECK_MS = 5 * 60_000;
/** How long a response counts as proof that the transport works. */
const PROOF_MS = 15_000;

/**
 * The working transport to one port of one pod. It changes only when the member
 * answers on the other transport, so a dead member never counts as blocked.
 */
export class PodRoute {
  #transport: Transport;
  #answeredAt = -Infinity;
  #checkedAt = -Infinity;
  #recheckAt = Date.now() + RECHECK_MS;
  #check?: Promise<void>;
  #isForwardDenied = false;
  /** Added to every wait, so that a slow API server is not taken for a blocked proxy. */
  #slackMs = 0;

  constructor(
    initial: Transport,
    private readonly onChecked: (transport: Transport) => void,
  ) {
    this.#transport = initial;
  }

  /** The last check got no answer, and RBAC denied port-forward. */
  get isForwardDenied(): boolean {
    return this.#isForwardDenied;
  }

  /** Sends on the known transport, and again if a check finds that only the other works. */
  async read<T>(request: RouteRead<T>): Promise<T> {
    const { signal, isProbe } = request;
    this.#slackMs = request.slackMs ?? this.#slackMs;
    const transport = this.#transport;
    const startedAt = Date.now();
    const attempt = new AbortController();
    let hasResponse = false;
    const onResponse = () => {
      hasResponse = true;
      this.#answeredAt = Date.now();
      this.#isForwardDenied = false;
    };
    const send = async (via: Transport, until: AbortSignal) => {
      const result = await request.send(via, until, onResponse);
      onResponse();
      return result;
    };
    const silence = setTimeout(async () => {
      // If another request was answered, this one is slow and not blocked.
      if (this.#answeredAt < startedAt) await this.#startCheck(request);
      if (!hasResponse && this.#transport !== transport) attempt.abort();
    }, SILENCE_MS + this.#slackMs);
    if (transport === 'port-forward' && startedAt >= this.#recheckAt) {
      void this.#startCheck(request);
    }
    try {
      return await send(transport, AbortSignal.any([signal, attempt.signal]));
    } catch (error) {
      if (hasResponse || signal.aborted) throw error;
      if (!attempt.signal.aborted) {
        if (!mayBeBlocked(error, transport)) throw error;
        if (transport === 'proxy' && isFinal(error, request)) throw error;
        await this.#awaitCheck(this.#startCheck(request), isProbe);
        if (this.#transport === transport || signal.aborted) throw error;
      }
    } finally {
      clearTimeout(silence);
    }
    return send(this.#transport, signal);
  }

  /** The transport for a write. A write is never sent twice, so a ping goes first. */
  async forWrite(ping: Ping, signal: AbortSignal): Promise<Transport> {
    if (Date.now() - this.#answeredAt > PROOF_MS) {
      await this.read({ send: ping, ping, signal });
    }
    return this.#transport;
  }

  /** A probe waits briefly, and only for a member that has never answered. */
  async #awaitCheck(check: Promise<void>, isProbe = false): Promise<void> {
    if (!isProbe) await check;
    else if (this.#answeredAt === -Infinity) {
      await Promise.race([check, sleep(SILENCE_MS, null, { ref: false })]);
    }
  }

  /** Concurrent requests share one check, which may outlive them. Never rejects. */
  async #startCheck(request: RouteRead<unknown>): Promise<void> {
    if (!request.isProbe || Date.now() - this.#checkedAt >= CHECK_INTERVAL_MS) {
      this.#check ??= this.#runCheck(request).finally(() => {
        this.#check = undefined;
        this.#checkedAt = Date.now();
        this.#recheckAt = Date.now() + RECHECK_MS;
      });
    }
    await this.#check;
  }

  async #runCheck(request: RouteRead<unknown>): Promise<void> {
    const { ping } = request;
    const done = new AbortController();
    const { signal } = done;
    const timer = setTimeout(
      () => done.abort(),
      CHECK_TIMEOUT_MS + this.#slackMs,
    ).unref();
    const proxy = async (): Promise<Transport> => {
      await ping('proxy', signal).catch(error => {
        if (!isFinal(error, request)) throw error;
      });
      return 'proxy';
    };
    const forward = async (first: Promise<unknown>): Promise<Transport> => {
      const headStart = sleep(HEAD_START_MS + this.#slackMs, false, { signal });
      if (await Promise.race([first.catch(() => false), headStart])) {
        return 'proxy';
      }
      try {
        await ping('port-forward', signal);
        return 'port-forward';
      } catch (error) {
        this.#isForwardDenied =
          error instanceof GatewayError && error.reason === 'forbidden';
        throw error;
      }
    };
    try {
      const first = proxy();
      this.#transport = await Promise.any([first, forward(first)]);
      this.#isForwardDenied = false;
      this.onChecked(this.#transport);
    } catch {
      // Neither transport works. The request reports its own error.
    } finally {
      clearTimeout(timer);
      done.abort();
    }
  }
}

function isFinal(error: unknown, request: RouteRead<unknown>): boolean {
  return request.isRefusalFinal === true && isConnectionRefused(error);
}

/** Whether the pod's port was closed. Go reports it in these words. */
export function isConnectionRefused(error: unknown): boolean {
  return (
    error instanceof GatewayError && /connection refused/i.test(error.message)
  );
}

/** Whether the other transport could succeed after this error. */
export function mayBeBlocked(
  error: unknown,
  transport: Transport,
): error is GatewayError {
  if (!(error instanceof GatewayError)) return false;
  return (
    ['timeout', 'unreachable', 'server-error'].includes(error.reason) ||
    (transport === 'port-forward' && error.reason === 'forbidden')
  );
}
