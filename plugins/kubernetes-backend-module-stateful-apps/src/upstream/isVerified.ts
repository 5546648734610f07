import { Connection } from '../apiServer/connection';

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/** Whether what is sent there reaches the API server and nobody else: it has to prove who it is, unless it is on this machine. */
export function isTlsVerified({ url, tls }: Connection): boolean {
  const { protocol, hostname } = new URL(url);
  return (
    LOOPBACK.test(hostname) || (protocol === 'https:' && tls.rejectUnauthorized)
  );
}
