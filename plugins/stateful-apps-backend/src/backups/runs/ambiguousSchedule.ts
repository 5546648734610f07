import { LoggerService } from '@backstage/backend-plugin-api';
import {
  BackupManifest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../state/AppStore';
import { describeAmbiguity, Schedule } from '../settings';
import { BackupState, BackupStates, setKeyOf } from './BackupStates';

/** Records and logs when an app's schedule becomes ambiguous, and forgets that once it is corrected. */
export async function noteAmbiguity(
  options: { states: BackupStates; clock: Clock; logger: LoggerService },
  record: AppRecord,
  { ambiguous_since: since }: BackupState,
  schedule: Schedule | undefined,
): Promise<void> {
  const { states, clock, logger } = options;
  const warning = describeAmbiguity(schedule);
  if (Boolean(warning) === Boolean(since)) return;
  await states.update(
    setKeyOf(record),
    { ambiguous_since: warning ? isoTime(clock) : null },
    { ambiguous_since: since },
  );
  if (schedule?.source === 'annotation' && warning) {
    logger.warn(`${stringifyAppRef(record.view.ref)}: ${warning}`);
  }
}

/**
 * The IDs that retention must skip. An ambiguous schedule can run far more
 * often than was meant, so its backups displace only each other.
 */
export function keptDuringAmbiguity(
  { ambiguous_since: since }: BackupState,
  backups: readonly BackupManifest[],
): string[] {
  if (since === null) return [];
  return backups
    .filter(
      ({ trigger, createdAt }) => trigger !== 'schedule' || createdAt < since,
    )
    .map(({ id }) => id);
}
