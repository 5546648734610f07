import { PreflightFacts } from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { KubeObject, readKubeObject } from '../write/KubeObject';
import { clusterErrorMessage } from '../gather/messageOf';

/** With these nothing else will be answered either. */
const UNREACHABLE: ReadonlySet<GatewayErrorReason> = new Set([
  'unreachable',
  'gateway-missing',
  'timeout',
  'unauthorized',
  'unreadable',
  'untrusted',
]);

/** Whether the namespace stands, or why that is not known. */
export async function readNamespace(
  gateway: CreateGateway,
  options: { cluster: string; namespace: string; signal?: AbortSignal },
): Promise<{
  state: PreflightFacts['namespace']['state'];
  message?: string;
  /** Why the cluster cannot be reached at all. */
  unreachable?: string;
  metadata?: KubeObject['metadata'];
}> {
  const { cluster, namespace: name, signal } = options;
  try {
    const raw = await gateway.getObject(
      { cluster, resource: 'namespaces', name },
      { signal },
    );
    if (raw === undefined) return { state: 'missing' };
    const { metadata } = readKubeObject(raw);
    return {
      state: metadata.deletionTimestamp ? 'terminating' : 'exists',
      metadata,
    };
  } catch (error) {
    const message = clusterErrorMessage(error);
    const down = error instanceof GatewayError && UNREACHABLE.has(error.reason);
    return { state: 'unknown', message, ...(down && { unreachable: message }) };
  }
}
