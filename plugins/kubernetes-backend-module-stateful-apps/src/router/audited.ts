import { AuditorServiceCreateEventOptions } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { Request } from 'express';
import { GatewayContext } from './GatewayContext';

/** What `action` gives; its event ends with the action's success or failure, which may also be one that the result tells. */
export async function withAudit<T>(
  { auditor }: GatewayContext,
  request: Request,
  options: Pick<
    AuditorServiceCreateEventOptions,
    'eventId' | 'severityLevel' | 'meta'
  >,
  action: () => Promise<T>,
  failureIn: (result: T) => Error | undefined = () => undefined,
): Promise<T> {
  const event = await auditor.createEvent({ ...options, request });
  let result: T;
  try {
    result = await action();
  } catch (error) {
    await event.fail({ error: toError(error) });
    throw error;
  }
  const failure = failureIn(result);
  await (failure ? event.fail({ error: failure }) : event.success());
  return result;
}
