import {
  GatewayError,
  gatewayErrorOf,
  gatewayRoute,
  MemberOutcome,
  MemberRequest,
  unpackOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError, truncatedResponseError } from './errors';
import { GatewayConnection, withTimeout } from './GatewayConnection';
import { readBytes, readLines } from './streams';

/** Extra time for a member's responses to travel back. */
const GRACE_MS = 2_000;
/** Size limit of the metadata that the gateway adds to a member's responses. */
const MAX_HEAD_BYTES = 256 * 1024;

/** Timers that are due together fire within this time. */
const WINDOW_MS = 5;
/** The gateway's limit. */
const MAX_BATCH = 64;

interface Pending {
  request: MemberRequest;
  resolve(outcomes: MemberOutcome[] | Promise<MemberOutcome[]>): void;
  reject(error: unknown): void;
}

/**
 * Sends member requests that start together as one gateway request, because
 * authenticating, routing and logging a request costs more than a probe. Each
 * result is streamed when it is ready, so a hung member delays no other.
 */
export class MemberBatcher {
  readonly #connection: GatewayConnection;
  /** The batches that are being collected, by timeout. */
  readonly #open = new Map<number, Pending[]>();

  constructor(connection: GatewayConnection) {
    this.#connection = connection;
  }

  ask(request: MemberRequest): Promise<MemberOutcome[]> {
    return new Promise((resolve, reject) => {
      this.#batchFor(request.timeoutMs).push({ request, resolve, reject });
    });
  }

  #batchFor(timeoutMs: number): Pending[] {
    const open = this.#open.get(timeoutMs);
    if (open && open.length < MAX_BATCH) return open;
    const batch: Pending[] = [];
    this.#open.set(timeoutMs, batch);
    setTimeout(() => {
      if (this.#open.get(timeoutMs) === batch) this.#open.delete(timeoutMs);
      if (batch.length === 1) this.#sendSingly(batch);
      else void this.#sendBatch(batch, timeoutMs);
    }, WINDOW_MS);
    return batch;
  }

  #sendSingly(batch: Pending[]): void {
    for (const { request, resolve } of batch) resolve(this.#sendOne(request));
  }

  async #sendOne(request: MemberRequest): Promise<MemberOutcome[]> {
    const { cluster, namespace, pod, ...query } = parametersOf(request);
    const response = await this.#connection.request({
      ...gatewayRoute('member', { cluster, namespace, pod }),
      query,
      signal: withTimeout(request.signal, request.timeoutMs + GRACE_MS),
    });
    const packed = await readBytes(response, maxBytesOf(request)).catch(
      error => {
        throw truncatedResponseError(error);
      },
    );
    return unpackOutcomes(packed, request.operations.length);
  }

  /** Settles every request. One that is aborted runs on with the others. */
  async #sendBatch(batch: Pending[], timeoutMs: number): Promise<void> {
    const requests = batch.map(({ request }) => request);
    try {
      const response = await this.#connection.request({
        ...gatewayRoute('members', {}),
        query: { timeoutMs },
        body: { members: requests.map(parametersOf) },
        signal: AbortSignal.timeout(timeoutMs + GRACE_MS),
      });
      // Twice the size leaves room for base64.
      const maxBytes = 2 * Math.max(...requests.map(maxBytesOf));
      const unanswered = new Map(batch.entries());
      for await (const line of readLines(response.body!, { maxBytes })) {
        const { index, packed, error } = parseLine(line);
        const pending = unanswered.get(index as number);
        if (!pending)
          throw malformedResponseError('returned an unknown member');
        const count = pending.request.operations.length;
        const failure = gatewayErrorOf(error);
        if (failure) pending.reject(failure);
        else {
          const bytes = Buffer.from(String(packed), 'base64');
          pending.resolve(unpackOutcomes(bytes, count));
        }
        unanswered.delete(index as number);
      }
      if (unanswered.size > 0) {
        throw malformedResponseError('returned no result for the member');
      }
    } catch (error) {
      // The connection failed, perhaps because it was idle. Only a GET is retried.
      if (
        error instanceof GatewayError &&
        error.reason === 'gateway-missing' &&
        error.cause
      ) {
        this.#sendSingly(batch);
        return;
      }
      // This has no effect on requests that already have their result.
      for (const { reject } of batch) reject(truncatedResponseError(error));
    }
  }
}

function parametersOf(request: MemberRequest) {
  const { cluster, namespace, pod, app, uid, scheme, serverName, path } =
    request;
  return {
    ...{ cluster, namespace, pod },
    operations: request.operations.join(),
    ...{ app, uid, scheme, serverName, path },
    query: request.query,
    port: String(request.port),
    tlsPort: request.tlsPort?.toString(),
    timeoutMs: String(request.timeoutMs),
    slackMs: request.slackMs?.toString(),
    maxBytes: String(request.maxBytes),
  };
}

function maxBytesOf({ operations, maxBytes }: MemberRequest): number {
  return MAX_HEAD_BYTES + operations.length * maxBytes;
}

function parseLine(line: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(line) };
  } catch {
    throw malformedResponseError('returned a line that is not JSON');
  }
}
