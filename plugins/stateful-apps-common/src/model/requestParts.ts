/** A JSON merge patch of the create action's input. @public */
export type SettingsPatch = Record<string, unknown>;

/**
 * Restores a whole backup, or only `keys`, or only the keys under `prefix`. A
 * selected key that the backup lacks is deleted. In a run, a caller who may not
 * compare backups gets `…` for each key and for the prefix.
 *
 * @public
 */
export interface RestoreRequest {
  repair: 'restore';
  /** ID of the backup. @remarks `maxLength: 100` */
  backup: string;
  /** @remarks `minItems: 1, maxItems: 100, items: { minLength: 1, maxLength: 2048 }` */
  keys?: string[];
  /** @remarks `minLength: 1, maxLength: 2048` */
  prefix?: string;
  /** Restores without a safety backup, so the restore cannot be undone. */
  safetyBackup?: 'skip';
}
