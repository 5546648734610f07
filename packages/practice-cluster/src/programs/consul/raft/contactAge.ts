/** A contact up to this age belongs to the last simulated heartbeat. */
const RECENT_MS = 1_000;

/**
 * Milliseconds since a contact. Real leaders contact followers every 50 to 100
 * ms, more often than simulated ones, so a recent contact gets such an age.
 * `salt` varies it per server.
 */
export function contactAge(at: number, now: number, salt: string): number {
  const since = now - at;
  if (since > RECENT_MS) return since;
  const mixed = [...salt].reduce(
    (sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 1009,
    since,
  );
  return 5 + (mixed % 90);
}
