import { asText } from '../../lib/json';

/** Gossip carries `version:revision`; only the version is used. */
export function parseBuild(value: unknown): string | undefined {
  return asText(value, 256)?.split(':')[0] || undefined;
}

const DURATION = /^(?:\d+(?:\.\d+)?(?:ns|us|µs|μs|ms|s|m|h))+$/;
const PART = /(\d+(?:\.\d+)?)(ns|us|µs|μs|ms|s|m|h)/g;

const MILLISECONDS = new Map([
  ['ns', 1e-6],
  ['us', 1e-3],
  ['µs', 1e-3],
  ['μs', 1e-3],
  ['ms', 1],
  ['s', 1000],
  ['m', 60_000],
  ['h', 3_600_000],
]);

/**
 * Parses a Go duration, for example `1m30.5s` or `80.33ms`.
 *
 * @returns whole milliseconds; `undefined` for other text, such as `never`.
 */
export function parseGoDuration(text: unknown): number | undefined {
  if (text === '0') return 0;
  if (typeof text !== 'string' || text.length > 64 || !DURATION.test(text)) {
    return undefined;
  }
  let total = 0;
  for (const [, digits, unit] of text.matchAll(PART)) {
    total += Number(digits) * MILLISECONDS.get(unit)!;
  }
  return Number.isFinite(total) ? Math.round(total) : undefined;
}

/**
 * Summarizes `retry-join` for display. Cloud auto-join strings can contain
 * access keys, so only the provider's name is shown.
 */
export function redactJoinAddress(
  addresses: readonly string[],
): string | undefined {
  if (addresses.length === 0) return undefined;
  const provider = /provider=["']?([\w-]+)/.exec(addresses[0])?.[1];
  const first =
    provider && provider !== 'k8s' ? `provider=${provider}` : addresses[0];
  return addresses.length > 1
    ? `${first} and ${addresses.length - 1} more`
    : first;
}

/** Whether Consul responded that it does not know a token. `readRejection` decides what that means. @internal */
export function isTokenRejection(response: string): boolean {
  return /ACL not found|token does not exist/i.test(response);
}
