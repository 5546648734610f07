import { AuditorService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { CallOptions } from '../lib/http';
import { callerOf } from './callers';

export type Severity = 'low' | 'medium' | 'high';

/** What the audit log records of a call before it runs. */
export interface AuditEvent {
  eventId: string;
  severityLevel: Severity;
  meta: JsonObject;
  /** Leaves `initiator` out of the metadata. */
  omitsInitiator?: true;
}

/** What the audit log records of a call that did not throw. */
export interface Outcome {
  meta: JsonObject;
  /** Set if the operation failed nevertheless. */
  error?: Error;
}

/** An event about one app or, without `ref`, about none. */
export function auditEvent(
  eventId: string,
  severityLevel: Severity,
  ref: AppRef | undefined,
  meta: JsonObject,
): AuditEvent {
  const app = ref && { app: { ...ref } };
  return { eventId, severityLevel, meta: { ...meta, ...app } };
}

/** The event `app-read`. */
export function readEvent(
  queryType: string,
  ref?: AppRef,
  meta: JsonObject = {},
  severityLevel: Severity = 'low',
): AuditEvent {
  return auditEvent('app-read', severityLevel, ref, { queryType, ...meta });
}

/** Audits a call, with its initiator and its outcome. */
export async function auditCall<T>(
  auditor: AuditorService,
  { omitsInitiator, meta: about, ...event }: AuditEvent,
  { credentials, request }: CallOptions,
  run: () => Promise<T>,
  outcome: (result: T) => Outcome = () => ({ meta: {} }),
): Promise<T> {
  const audited = await auditor.createEvent({
    ...event,
    request,
    meta: omitsInitiator
      ? about
      : { ...about, initiator: callerOf(credentials) },
  });
  let result: T;
  try {
    result = await run();
  } catch (error) {
    await audited.fail({ error: error as Error });
    throw error;
  }
  const { meta, error } = outcome(result);
  await (error ? audited.fail({ meta, error }) : audited.success({ meta }));
  return result;
}
