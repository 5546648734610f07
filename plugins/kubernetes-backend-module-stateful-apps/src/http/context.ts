import {
  AuditorService,
  AuditorServiceCreateEventOptions,
} from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { ApiServerClient } from '../apiServer/ApiServerClient';
import { ClusterDirectory } from '../config/ClusterDirectory';
import { CredentialSource } from '../config/CredentialSource';
import { WriteUse } from '../config/writeSettings';
import { AppSecrets } from '../consul/AppSecrets';
import { MemberClient } from '../consul/MemberClient';
import { MemberTunnels } from '../consul/tunnel/MemberTunnels';

/** What every route needs. */
export interface GatewayContext {
  directory: ClusterDirectory;
  credentials: CredentialSource;
  client: ApiServerClient;
  tunnels: MemberTunnels;
  appSecrets: AppSecrets;
  members: MemberClient;
  auditor: AuditorService;
  /** For each use that is disabled, the reason and the fix. */
  off: Partial<Record<WriteUse, string>>;
  /** `statefulApps.snapshots.copyImage`. */
  copyImage?: string;
  /** Aborted when the backend shuts down. */
  shutdown: AbortSignal;
}

/**
 * Runs `action` within an audit event. The event fails if `action` throws or
 * `failureIn` finds an error in its result.
 */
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

/**
 * Aborts when the caller disconnects, the timeout expires or the backend shuts
 * down. Everything opened for a request uses this signal, so no connection to
 * the API server leaks.
 */
export function requestSignal(
  response: Response,
  shutdown: AbortSignal,
  timeoutMs: number,
): AbortSignal {
  const controller = new AbortController();
  const timer = setTimeout(
    () =>
      controller.abort(
        new GatewayError(
          'timeout',
          `No complete response within ${timeoutMs / 1000} s.`,
        ),
      ),
    timeoutMs,
  );
  const onShutdown = () => controller.abort(shutdown.reason);
  shutdown.addEventListener('abort', onShutdown);
  if (shutdown.aborted) onShutdown();
  const onClose = () => {
    clearTimeout(timer);
    shutdown.removeEventListener('abort', onShutdown);
    controller.abort();
  };
  response.once('close', onClose);
  // The caller may have left while its credentials were checked.
  if (response.closed) onClose();
  return controller.signal;
}
