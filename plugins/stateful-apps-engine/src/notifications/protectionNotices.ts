import {
  AppView,
  formatAppName,
  hasTrait,
  MINUTE_MS,
  RECENT_BACKUP_MS,
} from '../common';
import { AlertRule, Finding, isBlind, Notice, ScheduleReport } from './Finding';

/** A failed set is first retried after two minutes, and must then become ready. */
const SNAPSHOT_DELAYS = 5;
/** Covers a restart, or a watch that starts again. */
const UNPROTECTED_MS = 15 * MINUTE_MS;

const FAILING = 'failing';
/** Recorded, so that its end is noticed after a restart too. */
export const WAS_PROTECTED = 'protected';

/** A problem that only an upgrade has shown waits for that upgrade's digest. */
const REVEALED = { delayMs: 0, existedAt: 0 };

const ended = (title: string, description: string): Finding => ({
  delayMs: 0,
  notice: { title, description, severity: 'low' },
});

export const isFailing = (report?: Pick<ScheduleReport, 'status'>): boolean =>
  report?.status.state === 'failed' || report?.status.state === 'overdue';

/** Without a leader no backup can be taken, and the status has its own alert. */
export function isInOutage({ verdict: { reason } }: AppView): boolean {
  return (
    hasTrait(reason, 'too-few-voters') || hasTrait(reason, 'election-fails')
  );
}

function describeNewest({ noun, status }: ScheduleReport): string {
  const kind = noun === 'backup' ? noun : 'complete scheduled set';
  return status.lastAt
    ? `The newest ${kind} was taken at ${status.lastAt}.`
    : `This StatefulSet has no ${kind}.`;
}

function describeFailure(name: string, report: ScheduleReport): Notice {
  const { noun, status, error, invalid, dueAt } = report;
  const subject = noun === 'backup' ? 'Backup' : 'Snapshot';
  const [title, cause] = (status.state === 'failed' && [
    `${subject} of ${name} failed`,
    error,
  ]) ||
    (invalid && [
      `The ${noun} schedule of ${name} is invalid`,
      `A default runs meanwhile, and no ${noun} expires. ${invalid}`,
    ]) || [
      `${subject} of ${name} is overdue`,
      `A ${noun} was due at ${dueAt}.`,
    ];
  return {
    title,
    description: `${cause} ${describeNewest(report)}`,
    severity: 'high',
  };
}

/** A scheduled backup or snapshot failed or is overdue. */
export const scheduleAlert: AlertRule = ({ view, schedule, delayMs }, told) => {
  if (schedule && isFailing(schedule)) {
    if (!told && isInOutage(view)) return undefined;
    const isRetried =
      schedule.noun === 'snapshot' && schedule.status.state === 'failed';
    return {
      told: told ?? FAILING,
      delayMs: (isRetried ? SNAPSHOT_DELAYS : 1) * delayMs,
      notice: describeFailure(formatAppName(view.ref), schedule),
    };
  }
  if (!told) return undefined;
  const name = formatAppName(view.ref);
  const { state = 'unknown', reason = '' } = view.protection ?? {};
  if (schedule) {
    const subject = schedule.noun === 'backup' ? 'Backup' : 'Snapshot';
    return ended(
      `${subject} problem of ${name} is resolved`,
      describeNewest(schedule),
    );
  }
  if (state === 'unknown' || state === 'failing') return undefined;
  return state === 'unprotected'
    ? {
        delayMs: 0,
        notice: {
          title: `${name} is now unprotected`,
          description: `Its failing schedule no longer applies. ${reason}`,
          severity: 'normal',
        },
      }
    : ended(`The failing schedule of ${name} no longer applies`, reason);
};

const failingTools = ({ protection }: AppView) =>
  protection?.tools?.filter(it => it.state === 'failing') ?? [];

/** Velero or a CronJob fails, even if another copy keeps the app Protected. */
export const toolAlert: AlertRule = ({ view, isUpgrading }, told) => {
  const failing = failingTools(view);
  if (failing.length === 0 && !told) return undefined;
  const name = formatAppName(view.ref);
  if (failing.length > 0)
    return {
      told: FAILING,
      delayMs: UNPROTECTED_MS,
      ...(isUpgrading && !told && REVEALED),
      notice: {
        title: `${failing[0].name} is failing for ${name}`,
        description: failing.map(it => it.reason).join(' '),
        severity: 'high',
      },
    };
  const { state, reason = '', tools = [] } = view.protection ?? {};
  const isIn = (wanted: string) => tools.some(it => it.state === wanted);
  if (!state || isBlind(view) || (isIn('unknown') && !isIn('working')))
    return undefined;
  return isIn('working')
    ? ended(`The backup tool of ${name} no longer fails`, reason)
    : {
        ...ended(
          `The failing backup tool of ${name} no longer applies`,
          reason,
        ),
        // After a restart, the tool has not been read yet.
        delayMs: UNPROTECTED_MS,
      };
};

/** Backups that were verified are gone, or cannot be read. A new backup does not bring them back. */
export const storeAlert: AlertRule = ({ view, schedule }, told) => {
  if (!schedule?.lost && !(told && schedule)) return undefined;
  const name = formatAppName(view.ref);
  if (!schedule?.lost)
    return ended(
      `No backup of ${name} is reported as lost any more`,
      'The backups are readable again, or their records have expired.',
    );
  const { id, message } = schedule.lost;
  return {
    told: told && told > id ? told : id,
    delayMs: 0,
    notice: {
      title: `Backups of ${name} are gone or unreadable`,
      description: `${message} ${describeNewest(schedule)}`,
      severity: 'high',
    },
  };
};

/** A backup has far fewer keys than the one before it. */
export const keysAlert: AlertRule = ({ view, schedule }, told) => {
  const { missingData } = schedule?.status ?? {};
  if (missingData?.reason !== 'KeysDropped')
    return told && schedule
      ? ended(
          `The drop in keys of ${formatAppName(view.ref)} is no longer reported`,
          'The keys are back, or the loss was accepted.',
        )
      : undefined;
  const { since, message, backupId } = missingData;
  return {
    told: told && told > since ? told : since,
    delayMs: 0,
    notice: {
      title: `Keys of ${formatAppName(view.ref)} have dropped sharply`,
      description: `${message} If the deletion was not intended, compare and restore the backup ${backupId}.`,
      severity: 'high',
    },
  };
};

/** The app was Protected, and no other alert says why it no longer is. */
export const protectionAlert: AlertRule = (
  { view, schedule, isUpgrading },
  told,
) => {
  const { ref, verdict, protection, loss } = view;
  if (!protection) return undefined;
  const { state, code, reason, isPending, survives } = protection;
  const isAlerted = told !== undefined && told !== WAS_PROTECTED;
  if (state === 'protected' && !isAlerted)
    return { told: WAS_PROTECTED, delayMs: 0 };
  if (state === 'protected' || state === 'no-data')
    return isAlerted
      ? ended(
          `${formatAppName(ref)} ${state === 'protected' ? 'is protected again' : 'has no data to protect'}`,
          reason,
        )
      : undefined;
  // An earlier release called it Protected on less evidence. The oldest did not record that.
  const isRevealed =
    isUpgrading &&
    !isAlerted &&
    !isPending &&
    (told ? code !== 'Unreadable' : survives);
  const isCovered =
    verdict.state === 'needs-person' ||
    isFailing(schedule) ||
    code === 'TestFailed' ||
    code === 'TestRefused' ||
    failingTools(view).length > 0 ||
    (loss && !loss.warning);
  if (!(told ?? isRevealed) || isCovered || isBlind(view)) return undefined;
  const isAwaited =
    isPending ?? (verdict.state === 'healing' && state === 'unknown');
  return {
    told: 'unprotected',
    phase: `${isAwaited}`,
    delayMs: isAwaited ? RECENT_BACKUP_MS : UNPROTECTED_MS,
    ...(isRevealed && REVEALED),
    notice: {
      title: `${formatAppName(ref)} is no longer protected`,
      description: reason,
      severity: 'high',
    },
  };
};
