import {
  grantFix,
  ProbeError,
  ProbeErrorKind,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayError,
  GatewayErrorReason,
  MemberOperation,
  MemberOutcome,
} from '@stateful-apps/backstage-plugin-node';
import { namesSetting } from '../lib/config';
import { ProbeTarget } from './probeTargets';

const KINDS: Partial<Record<GatewayErrorReason, ProbeErrorKind>> = {
  forbidden: 'forbidden',
  unauthorized: 'unauthorized',
  timeout: 'timeout',
  unreachable: 'unreachable',
  untrusted: 'tls',
  'not-found': 'unreachable',
  'too-large': 'too-large',
  malformed: 'malformed',
};

/**
 * Matches the API server's message if the denied permission is not
 * `pods/proxy`.
 */
const DENIED_PERMISSION = /cannot (\w+) resource "(pods(?:\/portforward)?)"/;

/** Go's errors for a closed port and for the wrong scheme. */
const REFUSED_PATTERN = /connection refused/i;
const TLS_PATTERN = /\btls: |x509: |HTTP response to HTTPS client/;

/** Converts a failed request to a probe error. */
export function toProbeError(
  error: unknown,
  { ref, pod }: ProbeTarget,
  endpoint: string,
): ProbeError {
  const message = error instanceof Error ? error.message : String(error);
  // Consul returned 403, and the gateway could not read the app's token.
  if (
    error instanceof GatewayError &&
    error.reason === 'unreadable' &&
    error.status === 403
  ) {
    return { kind: 'acl', endpoint, message };
  }
  const kind = kindOf(error, message);
  if (
    (kind === 'forbidden' || kind === 'unauthorized') &&
    namesSetting(message)
  ) {
    return { kind, endpoint, message };
  }
  if (kind === 'forbidden') {
    const other = DENIED_PERMISSION.exec(message);
    const [, verb, resource] = other ?? ['', 'get', 'pods/proxy'];
    const fix = grantFix(other ? 'probe-connect' : 'probe', ref);
    return {
      kind,
      endpoint,
      message: `Permission denied: cannot ${verb} ${resource} in namespace ${ref.namespace} of cluster ${ref.cluster}. ${fix}.`,
    };
  }
  if (kind === 'unauthorized') {
    return {
      kind,
      endpoint,
      message: `Cluster ${ref.cluster} rejects the credential (401). Renew the cluster's token in statefulApps.clusters[].probe or, if it has none, its credential in the Kubernetes plugin.`,
    };
  }
  if (error instanceof GatewayError && error.reason === 'throttled') {
    return {
      kind,
      endpoint,
      message: `The API server of cluster ${ref.cluster} is throttling requests (429), so ${pod} was not queried.`,
    };
  }
  const isForwardDenied =
    error instanceof GatewayError && error.isForwardDenied;
  return {
    kind,
    endpoint,
    message: `Cannot reach ${pod}: ${message}`,
    ...(isForwardDenied && { isForwardDenied }),
  };
}

function kindOf(error: unknown, message: string): ProbeErrorKind {
  if (TLS_PATTERN.test(message)) return 'tls';
  if (REFUSED_PATTERN.test(message)) return 'refused';
  if (!(error instanceof GatewayError)) return 'failed';
  return KINDS[error.reason] ?? 'failed';
}

const TIMEOUT_MS = 3_000;
const MAX_BYTES = 1024 * 1024;

/**
 * Runs several operations on one server in one request, and returns each
 * outcome. Never rejects.
 */
export async function requestOperations<T extends MemberOperation>(
  gateway: Pick<Gateway, 'askMember'>,
  { ref, pod, podUid, endpoint, query }: ProbeTarget & { query?: string },
  operations: readonly T[],
  signal: AbortSignal,
  {
    maxBytes = MAX_BYTES,
    timeoutMs = TIMEOUT_MS,
  }: { maxBytes?: number; timeoutMs?: number } = {},
): Promise<Array<{ operation: T; outcome: MemberOutcome | Error }>> {
  const outcomes = await gateway
    .askMember({
      cluster: ref.cluster,
      namespace: ref.namespace,
      app: ref.name,
      pod,
      uid: podUid,
      scheme: endpoint.scheme,
      port: endpoint.port,
      tlsPort: endpoint.tlsPort,
      serverName: endpoint.serverName,
      ...(endpoint.path && { path: endpoint.path }),
      ...(query && { query }),
      operations,
      timeoutMs,
      maxBytes,
      signal,
    })
    // A failed request fails every operation.
    .catch((error: Error) => operations.map(() => error));
  return operations.map((operation, index) => ({
    operation,
    outcome: outcomes[index],
  }));
}
