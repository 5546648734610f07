import { Request, Response } from 'express';
import { getObject } from '../upstream/getObject';
import { GatewayContext } from './GatewayContext';
import { parseParameters } from '../http/parameters';
import { requestSignal } from '../http/context';

const LEASE_TIMEOUT_MS = 5_000;

/** Where the kubelets renew their Leases. */
const LEASES = [
  ...['apis', 'coordination.k8s.io', 'v1'],
  ...['namespaces', 'kube-node-lease', 'leases'],
];

/** The Lease of one node's kubelet. */
export async function serveNodeLease(
  { directory, client, shutdown }: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { cluster: name, node } = parseParameters.node(request);
  const object = await getObject(client, {
    cluster: await directory.get(name),
    settings: directory.settingsOf(name),
    use: 'read',
    segments: [...LEASES, node],
    headers: { accept: 'application/json', 'accept-encoding': 'identity' },
    headTimeoutMs: LEASE_TIMEOUT_MS,
    signal: requestSignal(response, shutdown, LEASE_TIMEOUT_MS),
  });
  response.json({ object });
}
