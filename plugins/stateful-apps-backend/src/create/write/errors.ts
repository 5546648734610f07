import { ObjectRef } from '@stateful-apps/backstage-plugin-common';
import {
  afterRefusal,
  grantFix,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';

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

/**
 * The object at which a creation or deletion stopped, the cause and the fix.
 */
export interface WriteFailure {
  object: ObjectRef;
  message: string;
  next: string;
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
): WriteFailure {
  if (error instanceof WriteProblem) {
    return {
      object: error.object,
      message: error.message,
      next: `${error.next} ${retryHint}`,
    };
  }
  if (error instanceof GatewayError) {
    const next = nextOf(error, object);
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
      return `${grantFix('create', {
        namespace,
      })}, whose token is in statefulApps.create.clusters.`;
    default:
      return afterRefusal('other', kind);
  }
}
