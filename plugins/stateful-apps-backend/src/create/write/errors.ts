import {
  afterRefusal,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/** Why an object is not written or deleted, and what to do about it. */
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

/** Where a creation or deletion ended, why, and what to do. */
export interface WriteFailure {
  object: ObjectRef;
  message: string;
  next: string;
}

/**
 * A failed write as a result tells it.
 *
 * @throws what is no failure of a write.
 */
export function explainFailure(
  error: unknown,
  object: ObjectRef,
  /** What holds whatever failed: how to go on or remove what exists. */
  goOn: string,
): WriteFailure {
  if (error instanceof WriteProblem) {
    return {
      object: error.object,
      message: error.message,
      next: `${error.next} ${goOn}`,
    };
  }
  if (error instanceof GatewayError) {
    const next = nextOf(error, object);
    return { object, message: error.message, next: `${next} ${goOn}` };
  }
  throw error;
}

function nextOf({ reason }: GatewayError, { kind }: ObjectRef): string {
  switch (reason) {
    case 'conflict':
    case 'invalid':
      return afterRefusal(reason, kind);
    case 'forbidden':
    case 'unauthorized':
      return 'Bind the role in docs/rbac/create.yaml to the ServiceAccount whose token is in statefulApps.create.clusters.';
    default:
      return afterRefusal('other', kind);
  }
}
