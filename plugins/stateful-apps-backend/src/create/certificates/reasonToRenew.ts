import {
  SubjectAlternativeNameExtension,
  X509Certificate,
} from '@peculiar/x509';
import { ServerNames } from './ServerNames';
import { isWithinDays } from './validity';

const RENEW_DAYS = 30;

/**
 * Why a server's certificate has to be made anew by the authority that there
 * is; `undefined` while it serves.
 *
 * @throws where one of the two is no certificate.
 */
export async function renewalReason(options: {
  /** PEM. */
  certificate: string;
  /** PEM of the authority's certificate. */
  authority: string;
  names: ServerNames;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<string | undefined> {
  const { names, crypto, now } = options;
  const certificate = new X509Certificate(options.certificate);
  const authority = new X509Certificate(options.authority);
  const signed = await certificate.verify(
    { publicKey: authority, signatureOnly: true },
    crypto,
  );
  if (!signed) return 'it was signed by another authority';
  if (isWithinDays(certificate.notAfter, now, RENEW_DAYS)) {
    return `it ends at ${certificate.notAfter.toISOString()}`;
  }
  if (!hasNames(certificate, names)) return 'the names of the servers differ';
  return undefined;
}

function hasNames(certificate: X509Certificate, names: ServerNames): boolean {
  const there = certificate
    .getExtension(SubjectAlternativeNameExtension)
    ?.names.toJSON()
    .map(({ type, value }) => `${type} ${value}`);
  const wanted = [
    ...names.dnsNames.map(value => `dns ${value}`),
    ...names.ipAddresses.map(value => `ip ${value}`),
  ];
  return there?.sort().join() === wanted.sort().join();
}
