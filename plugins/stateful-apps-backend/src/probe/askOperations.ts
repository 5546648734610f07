import {
  Gateway,
  MemberOperation,
  MemberOutcome,
} from '@stateful-apps/backstage-plugin-node';
import { ProbeTarget } from './ProbeTarget';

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
