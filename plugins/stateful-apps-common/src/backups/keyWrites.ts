/** Consul's `kv_max_value_size` and `txn_max_req_len`. @internal */
export interface KeyLimits {
  valueBytes: number;
  transactionBytes: number;
}

/** @internal */
export const DEFAULT_KEY_LIMITS: KeyLimits = {
  valueBytes: 512 * 1024,
  transactionBytes: 512 * 1024,
};

/** The gateway accepts 1.5 MiB of JSON per request, in which base64 makes a value a third larger. */
const MAX_VALUE_BYTES = 1024 * 1024;

/** More than the JSON around one operation's key and value. */
const OVERHEAD_BYTES = 128;

/** The size of one operation in a transaction, for a value of this length in base64. @internal */
export function operationBytes(key: string, base64Length = 0): number {
  const name = new TextEncoder().encode(JSON.stringify(key));
  return name.length + base64Length + OVERHEAD_BYTES;
}

/**
 * Whether a URL can address the key. HTTP servers normalize empty and dot
 * segments, which would write another key, and Consul refuses unprintable paths.
 *
 * @internal
 */
export function fitsInUrl(key: string): boolean {
  const segments = key.split('/');
  return (
    !/[\p{C}\p{Z}]/u.test(key.replaceAll(' ', '')) &&
    segments.every(
      (segment, index) =>
        segment !== '.' &&
        segment !== '..' &&
        (segment !== '' || index === segments.length - 1),
    )
  );
}

/** Why a value of this size cannot be written to this key, if it cannot. @internal */
export function whyNotWritable(
  key: string,
  bytes: number,
  limits: KeyLimits,
): string | undefined {
  if (bytes > limits.valueBytes) {
    return `its value has ${bytes} bytes, but the servers' kv_max_value_size is ${limits.valueBytes}`;
  }
  if (bytes > MAX_VALUE_BYTES) {
    return `its value has ${bytes} bytes, but a restore of selected keys writes at most ${MAX_VALUE_BYTES}`;
  }
  const size = operationBytes(key, 4 * Math.ceil(bytes / 3));
  return size > limits.transactionBytes && !fitsInUrl(key)
    ? 'its value is too large for a transaction, and a URL cannot address its name, which has an unprintable character or an empty, "." or ".." segment'
    : undefined;
}
