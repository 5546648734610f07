import { X509Certificate } from '@peculiar/x509';
import { isWithinDays } from './validity';

/** The time of a server's certificate: nearer to its end, an authority cuts it short. */
const EXPIRY_WARNING_DAYS = 365;

/**
 * What is to be said of an authority that stands: why it cannot be used, or
 * that it soon cannot.
 */
export function checkAuthority(
  certificate: string,
  now: number,
): { problem?: string; warning?: string } {
  let end: Date;
  try {
    end = new X509Certificate(certificate).notAfter;
  } catch (error) {
    return { problem: `its certificate cannot be read: ${error}` };
  }
  if (isWithinDays(end, now, 0)) {
    return { problem: `the authority ended at ${end.toISOString()}` };
  }
  if (!isWithinDays(end, now, EXPIRY_WARNING_DAYS)) return {};
  return {
    warning: `ends at ${end.toISOString()}, and every certificate by it with it. It is never replaced by itself: plan to make the cluster anew, or to give all servers and clients another authority.`,
  };
}
