/** The protection states, worst first. @public */
export const PROTECTION_STATES = [
  'failing',
  'unprotected',
  'unknown',
  'protected',
  'no-data',
] as const;

/**
 * - `failing`: a schedule applies, but it failed, or is overdue or invalid.
 * - `unprotected`: nothing is known to save all of the data regularly.
 * - `unknown`: the evidence is unreadable, not there yet, or only declared.
 * - `protected`: current backups or snapshots cover all data.
 * - `no-data`: no volume holds data, or may.
 *
 * @public
 */
export type ProtectionState = (typeof PROTECTION_STATES)[number];

/** Whether an app's data can be brought back. Only evidence gives `protected`. @public */
export interface Protection {
  state: ProtectionState;
  /** The evidence, or what is missing and its fix, in English sentences. */
  reason: string;
  /** When the newest backup or ready snapshot was taken, even a manual one. */
  newestAt?: string;
}
