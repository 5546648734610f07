/** A random UUID. `crypto.randomUUID` is unavailable on pages served without TLS. */
export function randomUuid(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(30));
  const digits = Array.from(bytes, byte => (byte % 16).toString(16));
  // Version 4, in the variant of RFC 9562.
  const form = 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx';
  return form.replace(/x/g, () => digits.pop()!);
}
