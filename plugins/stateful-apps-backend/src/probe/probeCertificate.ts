import {
  ConsulProbe,
  RENEWAL_MS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { wholeSeconds } from '../lib/clock';
import { ProbeTarget } from './probeTargets';
import { requestOperations, toProbeError } from './requestOperations';

type Certificate = ConsulProbe['certificate'];

/** Each read opens a port-forward, and a server that requires mTLS logs an error for it. */
const INTERVAL_MS = 60 * 60_000;
const DUE_INTERVAL_MS = 5 * 60_000;
const RETRY_MS = 60_000;
/** After expiry, an operator is waiting for the renewal to show. */
const EXPIRED_INTERVAL_MS = 20_000;

function isDue(known: Certificate, now: number): boolean {
  if (!known) return true;
  const ageMs = now - Date.parse(known.at);
  if (!known.expiresAt) return ageMs >= RETRY_MS;
  // The last read before expiry must see a renewal, or the status would be wrong.
  const leftMs = Date.parse(known.expiresAt) - now;
  if (leftMs < DUE_INTERVAL_MS) return ageMs >= EXPIRED_INTERVAL_MS;
  return ageMs >= (leftMs < RENEWAL_MS ? DUE_INTERVAL_MS : INTERVAL_MS);
}

/**
 * The ports to try. The RPC port's certificate decides whether servers can
 * join, but that port often listens only on the pod's IP, which port-forward
 * does not reach.
 */
function tlsPorts(
  { endpoint }: ProbeTarget,
  { config }: Pick<ConsulProbe, 'config'>,
): number[] {
  const https =
    config?.httpsPort ??
    endpoint.tlsPort ??
    (endpoint.scheme === 'https' ? endpoint.port : undefined);
  const ports = config?.hasOwnHttpsCertificate
    ? [config.rpcTlsPort, https]
    : [https, config?.rpcTlsPort];
  return ports.filter((port = 0): port is number => port > 0);
}

function parseCertificate(body: Uint8Array): {
  expiresAt?: string;
  fingerprint?: string;
} {
  try {
    const { notAfter, fingerprint } = JSON.parse(Buffer.from(body).toString());
    return { expiresAt: wholeSeconds(notAfter), fingerprint };
  } catch {
    return {};
  }
}

/**
 * Reads when a Consul server's certificate expires, unless `known` is recent
 * enough. A failed read keeps the known date. Never rejects.
 */
export async function probeCertificate(
  gateway: Pick<Gateway, 'askMember'>,
  target: ProbeTarget,
  probe: Pick<ConsulProbe, 'at' | 'config'>,
  known: Certificate,
  signal: AbortSignal,
): Promise<Certificate> {
  const { at } = probe;
  const ports = tlsPorts(target, probe);
  if (ports.length === 0) return probe.config ? undefined : known;
  if (!isDue(known, Date.parse(at))) return known;
  let error: string | undefined;
  for (const port of ports) {
    const [{ outcome }] = await requestOperations(
      gateway,
      { ...target, endpoint: { ...target.endpoint, scheme: 'https', port } },
      ['tls-certificate'],
      signal,
    );
    if (outcome instanceof Error) {
      error ??= toProbeError(outcome, target, 'TLS handshake').message;
      continue;
    }
    const served = parseCertificate(outcome.body);
    if (served.expiresAt) return { at, ...served };
    error ??= `Port ${port} of ${target.pod} presented no certificate.`;
  }
  return known?.expiresAt ? { ...known, at } : { at, error };
}
