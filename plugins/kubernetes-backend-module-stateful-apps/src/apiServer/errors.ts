import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import {
  ContainerResult,
  GatewayError,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { IncomingMessage } from 'node:http';
import { authProviderOf, ClusterSettings } from '../config/clusterSettings';
import { CredentialUse } from '../config/CredentialSource';
import { WRITE_USES } from '../config/writeSettings';
import { readBody, truncateMessage } from './body';
import {
  isAbsentObject,
  isOtherObject,
  isUntypedObject,
  maskedStatusMessage,
  statusMessage,
} from './status';

/** The request that failed, and its credential. */
interface FailureContext {
  cluster: ClusterDetails;
  use: CredentialUse;
  settings?: ClusterSettings;
  method?: string;
  segments?: readonly string[];
  /**
   * Omits the API server's error messages, which may quote a Secret's values.
   */
  isSecret?: boolean;
}

/** Upper limit for a server's Retry-After. */
const MAX_RETRY_AFTER_S = 300;

const RBAC_DENIAL = /in API group "" in the namespace "([a-z0-9-]+)"/;

const REASONS: ReadonlyMap<number, GatewayErrorReason> = new Map([
  [401, 'unauthorized'],
  [403, 'forbidden'],
  [404, 'not-found'],
  [410, 'gone'],
  [429, 'throttled'],
]);

/**
 * Requests with the create or repair credential send objects, which can also be
 * invalid or conflict.
 */
const REASONS_OF_OBJECTS: ReadonlyMap<number, GatewayErrorReason> = new Map([
  ...REASONS,
  [400, 'invalid'],
  [409, 'conflict'],
  [422, 'invalid'],
]);

/** Converts a failed response to an error with the API server's message. */
export function errorFromStatus(
  response: IncomingMessage,
  body: Buffer,
  context: FailureContext,
): GatewayError {
  const status = response.statusCode ?? 0;
  const retryAfterMs = retryAfterOf(response);
  const isPlain = !response.headers['content-encoding'];
  const messageIn = context.isSecret ? maskedStatusMessage : statusMessage;
  const message = (isPlain && messageIn(body)) || `status ${status}`;
  if (status === 401) {
    return new GatewayError(
      'unauthorized',
      `The API server rejected the credential of ${sourceOf(context)} (${message}). Renew the cluster's token or certificate.`,
      { status },
    );
  }
  const probeProblem = context.settings?.probeProblem;
  if (status === 403 && context.use === 'probe' && probeProblem) {
    return new GatewayError(
      'forbidden',
      `${probeProblem} statefulApps.clusters has no probe token for this cluster, and the API server refused the read credential: ${message}`,
      { status },
    );
  }
  const [, namespace] = RBAC_DENIAL.exec(message) ?? [];
  // The other credentials have prechecks or callers that give the fix.
  if (status === 403 && context.use === 'backup' && namespace) {
    const fix = grantFix('backup', {
      cluster: context.cluster.name,
      namespace,
    });
    return new GatewayError('forbidden', `${message}. ${fix}.`, { status });
  }
  if (status >= 300 && status < 400) {
    return new GatewayError(
      'malformed',
      `The API server's address returned a redirect (${status}), which is not followed. Correct the cluster's url.`,
      { status },
    );
  }
  return new GatewayError(reasonOf(status, body, context), message, {
    status,
    retryAfterMs,
  });
}

function reasonOf(
  status: number,
  body: Buffer,
  { use, method, segments = [] }: FailureContext,
): GatewayErrorReason {
  // For a DELETE, `not-found` means that the object is gone, so a 404 from a
  // load balancer must not be reported as such.
  const isForeign404 =
    method === 'DELETE' &&
    status === 404 &&
    !isAbsentObject(status, body, segments);
  if (isForeign404) return 'unreachable';
  const isWrite = use === 'create' || use === 'repair';
  if (isWrite && isUntypedObject(status, body)) return 'invalid';
  if (isWrite && isOtherObject(status, body)) return 'conflict';
  const reasons = isWrite ? REASONS_OF_OBJECTS : REASONS;
  return reasons.get(status) ?? (status >= 500 ? 'server-error' : 'malformed');
}

function sourceOf({ cluster, use, settings }: FailureContext): string {
  if (use === 'probe' && settings?.probe) return settings.probe.at;
  if ((use === 'read' || use === 'probe') && settings?.read) {
    return settings.read.at;
  }
  return use !== 'read' && use !== 'probe'
    ? `${WRITE_USES[use].path}.clusters`
    : `auth provider '${authProviderOf(cluster)}'`;
}

function retryAfterOf(response: IncomingMessage): number | undefined {
  const text = response.headers['retry-after'] ?? 'none';
  // A proxy in front of the API server may send a date instead of seconds.
  const seconds = text.endsWith('GMT')
    ? Math.max(0, Math.ceil((Date.parse(text) - Date.now()) / 1000))
    : Number(text);
  return Number.isFinite(seconds) && seconds >= 0
    ? Math.min(seconds, MAX_RETRY_AFTER_S) * 1000
    : undefined;
}

/** At most this many bytes of an error body are read. */
const MAX_BODY = 64 * 1024;

/** As `errorFromStatus`, after reading the body. */
export async function errorFromResponse(
  response: IncomingMessage,
  context: FailureContext,
): Promise<GatewayError> {
  // If the body is cut off or too long, the status code alone is reported.
  const body = await readBody(response, MAX_BODY).catch(() => Buffer.alloc(0));
  return errorFromStatus(response, body, context);
}

/** Throws `invalid` with the command's stderr unless it succeeded. */
export function requireSuccess({ exitCode, stderr }: ContainerResult): void {
  if (exitCode === 0) return;
  throw new GatewayError(
    'invalid',
    truncateMessage(stderr) ?? `The command failed with exit code ${exitCode}.`,
  );
}
