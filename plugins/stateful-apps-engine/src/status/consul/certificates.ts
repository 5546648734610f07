import { Evidence, execCommand, NextStep } from '../../common';
import { AssessContext } from '../context';
import { evidence } from '../evidence';
import { operatorStep } from '../nextStep';

/** The server certificate that expires first. */
export interface ServerCertificate {
  expiresAt: string;
  isExpired: boolean;
  /** The replicas whose servers present it. */
  servers: string[];
  evidence: Evidence[];
}

/**
 * The earliest expiry among the certificates that the running servers present.
 *
 * @returns an error if the servers have TLS but no certificate could be read,
 * and `undefined` if no TLS is known.
 */
export function findCertificate({
  slots,
  inputs,
  now,
}: AssessContext): ServerCertificate | { error: string } | undefined {
  const read = slots.flatMap(({ name, pod }) => {
    const probe = pod && inputs.probes.get(pod.uid);
    return probe?.kind === 'consul' && probe.certificate
      ? { name, ...probe.certificate }
      : [];
  });
  const [expiresAt] = read.flatMap(it => it.expiresAt ?? []).sort();
  if (!expiresAt) return read[0]?.error ? { error: read[0].error } : undefined;
  const first = read.filter(it => it.expiresAt === expiresAt);
  return {
    expiresAt,
    isExpired: Date.parse(expiresAt) <= now,
    servers: first.map(({ name }) => name),
    evidence: first
      .slice(0, 3)
      .map(({ name, at }) =>
        evidence(`Consul/${name}`, 'TLS certificate, notAfter', expiresAt, at),
      ),
  };
}

/** The same, if a certificate could be read. */
export function knownCertificate(
  context: AssessContext,
): ServerCertificate | undefined {
  const found = findCertificate(context);
  return found && 'expiresAt' in found ? found : undefined;
}

/**
 * The renewal. The command sends SIGHUP, because `consul reload` cannot reach a
 * server whose certificate has expired.
 */
export function renewalStep(
  { set }: AssessContext,
  { servers }: ServerCertificate,
): NextStep {
  return operatorStep(
    'Renew the certificate, wait until the pods have the new file, then reload the servers. Do not restart them instead.',
    `for pod in ${servers.join(' ')}; do ${execCommand(set, '$pod', `sh -c 'kill -HUP $(pidof consul)'`)}; done`,
  );
}
