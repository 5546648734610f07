import { ObjectRef } from '@stateful-apps/backstage-plugin-common';
import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { afterRefusal, fixForPolicy } from '@stateful-apps/engine/create';

/** Policies and webhooks choose their own status code, so only the message identifies them. */
const DENIED_BY_POLICY = /denied (the )?request/;

/** Why an object cannot be written or deleted, and the fix. */
export class WriteProblem extends Error {
  readonly object: ObjectRef;
  readonly next: string;

  constructor(object: ObjectRef, message: string, next: string) {
    super(message);
    this.name = 'WriteProblem';
    this.object = object;
    this.next = next;
  }
}

/** The preflight checked an older version of the object. */
export class OutdatedProblem extends WriteProblem {}

/**
 * The object at which a creation or deletion stopped, the cause and the fix.
 */
export interface WriteFailure {
  object: ObjectRef;
  message: string;
  next: string;
}

/** A failure that a new preflight can resolve. It is a class, because a further field would appear in the API. */
export class OutdatedFailure implements WriteFailure {
  constructor(
    readonly object: ObjectRef,
    readonly message: string,
    readonly next: string,
  ) {}
}

/**
 * Converts a failed write into the `failure` of a result.
 *
 * @throws any error that is not a write failure.
 */
export function explainFailure(
  error: unknown,
  object: ObjectRef,
  /** Appended to every fix: how to continue, or how to remove what exists. */
  retryHint: string,
  /** Whether the write creates an app or changes one. Absent for a deletion. */
  isNewApp?: boolean,
): WriteFailure {
  if (error instanceof WriteProblem) {
    const next = `${error.next} ${retryHint}`;
    return error instanceof OutdatedProblem
      ? new OutdatedFailure(error.object, error.message, next)
      : { object: error.object, message: error.message, next };
  }
  if (error instanceof GatewayError) {
    const next =
      isNewApp !== undefined &&
      object.kind !== 'Namespace' &&
      DENIED_BY_POLICY.test(error.message)
        ? fixForPolicy(object.kind, isNewApp)
        : nextOf(error, object);
    return { object, message: error.message, next: `${next} ${retryHint}` };
  }
  throw error;
}

function nextOf(
  { reason }: GatewayError,
  { kind, namespace }: ObjectRef,
): string {
  switch (reason) {
    case 'conflict':
    case 'invalid':
      return afterRefusal(reason, kind);
    case 'forbidden':
    case 'unauthorized':
      return `${grantFix('create', { namespace })}, whose token is in statefulApps.create.clusters.`;
    default:
      return afterRefusal('other', kind);
  }
}
