/** When a token expires, from its own claims. */
export interface TokenLifetime {
  /** ISO 8601. */
  expiresAt: string;
  issuedAt?: string;
  /** Whether the token is read from a file, which something may renew. */
  isFile?: boolean;
}

const WARNING_MS = 14 * 86_400_000;

/** The kubelet renews a projected token when a fifth of its lifetime is left. */
const OVERDUE_SHARE = 0.1;

/**
 * Describes a token's expiry as the end of a sentence. It is urgent within two
 * weeks, or for a file once its renewal is overdue.
 *
 * @internal
 */
export function describeExpiry(
  { expiresAt, issuedAt, isFile }: TokenLifetime,
  now: number,
): { state: 'valid' | 'expiring' | 'expired'; text: string } {
  const end = Date.parse(expiresAt);
  if (end <= now) return { state: 'expired', text: `expired at ${expiresAt}` };
  const overdueMs =
    isFile && issuedAt
      ? (end - Date.parse(issuedAt)) * OVERDUE_SHARE
      : Infinity;
  return {
    state: end - now < Math.min(WARNING_MS, overdueMs) ? 'expiring' : 'valid',
    text: `expires at ${expiresAt}${isFile ? ', unless its file is renewed' : ''}`,
  };
}
