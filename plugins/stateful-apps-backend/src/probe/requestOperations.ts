import {
  ProbeError,
  ProbeErrorKind,
} from '@stateful-apps/backstage-plugin-common';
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

/** The API server names the right that is missing, where it is not that of the proxy. */
const OTHER_RIGHT = /cannot (\w+) resource "(pods(?:\/portforward)?)"/;

/** Go's words for a port that nothing listens on, and for the wrong scheme. */
const REFUSED_PATTERN = /connection refused/i;
const TLS_PATTERN = /\btls: |x509: |HTTP response to HTTPS client/;

/** What kept a member from answering, as data. */
export function toProbeError(
  error: unknown,
  { ref, pod }: ProbeTarget,
  endpoint: string,
): ProbeError {
  const said = error instanceof Error ? error.message : String(error);
  const kind = kindOf(error, said);
  if ((kind === 'forbidden' || kind === 'unauthorized') && namesSetting(said)) {
    return { kind, endpoint, message: said };
  }
  if (kind === 'forbidden') {
    const other = OTHER_RIGHT.exec(said);
    const [, verb, resource] = other ?? ['', 'get', 'pods/proxy'];
    const role = `stateful-apps-probe${other ? '-connect' : ''}`;
    return {
      kind,
      endpoint,
      message: `Permission denied: cannot ${verb} ${resource} in namespace ${ref.namespace} of cluster ${ref.cluster}. Bind the role ${role} to the cluster's credential there.`,
    };
  }
  if (kind === 'unauthorized') {
    return {
      kind,
      endpoint,
      message: `Cluster ${ref.cluster} rejects the credential (401). Renew the cluster's token in statefulApps.clusters[].probe or, if it has none, its credential in the Kubernetes plugin.`,
    };
  }
  return { kind, endpoint, message: `Cannot reach ${pod}: ${said}` };
}

function kindOf(error: unknown, said: string): ProbeErrorKind {
  if (TLS_PATTERN.test(said)) return 'tls';
  if (REFUSED_PATTERN.test(said)) return 'refused';
  if (!(error instanceof GatewayError)) return 'failed';
  return KINDS[error.reason] ?? 'failed';
}

const TIMEOUT_MS = 3_000;
const MAX_BYTES = 1024 * 1024;

/** Asks one server several things by one request, and tells what became of each. Never rejects. */
export async function requestOperations<T extends MemberOperation>(
  gateway: Gateway,
  { ref, pod, podUid, endpoint }: ProbeTarget,
  operations: readonly T[],
  signal: AbortSignal,
  maxBytes: number = MAX_BYTES,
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
      operations,
      timeoutMs: TIMEOUT_MS,
      maxBytes,
      signal,
    })
    // What keeps the server from being asked is the failure of every question.
    .catch((error: Error) => operations.map(() => error));
  return operations.map((operation, index) => ({
    operation,
    outcome: outcomes[index],
  }));
}
