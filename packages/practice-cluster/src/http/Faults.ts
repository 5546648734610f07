import { ApiError } from '../types';
import { RequestTarget, ResourceTarget } from './RequestTarget';

/** A fault to inject into requests: a delay, a refusal, or both. */
export interface RequestFault {
  /** The requests to affect. Default: all. */
  matches?: {
    verb?: string;
    resource?: string;
    namespace?: string;
    /** Default: matches requests with or without a subresource. */
    subresource?: string;
    /** User of the token. */
    user?: string;
  };
  /** Real milliseconds before the request is handled or refused. */
  delayMs?: number;
  /** HTTP status of the refusal. Default: the request is handled. */
  status?: number;
  /** Reason in the Status. Default: the usual reason for `status`. */
  reason?: string;
  message?: string;
  retryAfterSeconds?: number;
  /** The connection is cut instead of answered. */
  reset?: boolean;
  /** How many requests to affect. Default: all, until the fault is removed. */
  times?: number;
}

/** The operations that faults can perform on an open watch. @internal */
export interface WatchHandle {
  setStalled(stalled: boolean): void;
}

const REASONS = new Map([
  [400, 'BadRequest'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'NotFound'],
  [409, 'Conflict'],
  [410, 'Expired'],
  [429, 'TooManyRequests'],
  [500, 'InternalError'],
  [503, 'ServiceUnavailable'],
  [504, 'Timeout'],
]);
const MESSAGES = new Map([
  [401, 'Unauthorized'],
  [410, 'too old resource version'],
  [
    429,
    'the server has received too many requests and has asked us to try again later',
  ],
  [503, 'the server is currently unable to handle the request'],
  [504, 'Timeout: request did not complete within the allotted timeout'],
]);

/** Injects API faults. Available only inside the process. */
export class Faults {
  private readonly requestFaults = new Set<RequestFault>();
  private readonly watches = new Set<WatchHandle>();
  private stalled = false;

  static create(hooks: {
    dropConnections(): void;
    forgetHistory(): void;
  }): Faults {
    return new Faults(hooks);
  }

  private constructor(
    private readonly hooks: {
      dropConnections(): void;
      forgetHistory(): void;
    },
  ) {}

  /**
   * Injects the fault into later requests. Returns a function that removes it.
   */
  onRequests(fault: RequestFault): () => void {
    const copy = { ...fault };
    this.requestFaults.add(copy);
    return () => this.requestFaults.delete(copy);
  }

  /** Cuts every open connection. New ones are accepted. */
  dropConnections(): void {
    this.hooks.dropConnections();
  }

  /**
   * Watches stay open but send nothing, not even bookmarks. Returns a function
   * that ends the stall and sends the held events.
   */
  stallWatches(): () => void {
    this.setStalled(true);
    return () => this.setStalled(false);
  }

  /**
   * Discards all past changes, so watches from earlier versions get 410 Gone.
   */
  forgetHistory(): void {
    this.hooks.forgetHistory();
  }

  /** Ends all faults. */
  clear(): void {
    this.requestFaults.clear();
    this.setStalled(false);
  }

  /** @internal */
  take(target: RequestTarget, user: string): RequestFault | undefined {
    for (const fault of this.requestFaults) {
      if (!matches(fault, target, user)) continue;
      if (fault.times !== undefined) {
        fault.times -= 1;
        if (fault.times <= 0) this.requestFaults.delete(fault);
      }
      return fault;
    }
    return undefined;
  }

  /** @internal */
  static toError(fault: RequestFault): ApiError | undefined {
    if (fault.status === undefined) return undefined;
    return new ApiError(
      fault.status,
      fault.reason ?? REASONS.get(fault.status) ?? 'InternalError',
      fault.message ??
        MESSAGES.get(fault.status) ??
        `answer of a fault: status ${fault.status}`,
      fault.retryAfterSeconds === undefined
        ? undefined
        : { retryAfterSeconds: fault.retryAfterSeconds },
    );
  }

  /** @internal */
  registerWatch(watch: WatchHandle): () => void {
    this.watches.add(watch);
    if (this.stalled) watch.setStalled(true);
    return () => this.watches.delete(watch);
  }

  private setStalled(stalled: boolean) {
    this.stalled = stalled;
    for (const watch of this.watches) watch.setStalled(stalled);
  }
}

function matches(fault: RequestFault, target: RequestTarget, user: string) {
  const wanted = fault.matches ?? {};
  if (wanted.user !== undefined && wanted.user !== user) return false;
  const fields = ['verb', 'resource', 'namespace', 'subresource'] as const;
  return fields.every(
    field =>
      wanted[field] === undefined ||
      wanted[field] === (target as Partial<ResourceTarget>)[field],
  );
}
