import { AppView, FailureMode, formatAppName, hasTrait } from '../common';
import { certificateNotice, Notice } from './notices';

/** What administrators are told about an app without an owner, the most urgent first. */
const TITLES = {
  data: 'Lost data',
  quorum: 'Lost quorum',
  volume: 'An unavailable or deleted volume',
  keys: 'A sharp drop in keys',
  backup: 'Failing backups',
  certificate: 'An expiring certificate',
} as const;

export type ProblemKind = keyof typeof TITLES;

/** A problem that the administrators have not been told about. */
export interface WaitingProblem {
  kind: ProblemKind;
  view: AppView;
  /** When it was first seen, in milliseconds since the epoch. */
  since: number;
}

/** Problems that keep coming hold back the first for at most this many delays. */
const MAX_DELAYS = 5;
/** Clusters load, and outages escalate, over the first minutes. */
const DIGEST_MS = 5 * 60_000;
/** After an outage of the store, each app fails when its next backup is due. */
const BACKUP_PAUSE_MS = 6 * 3_600_000;
const SHOWN = 20;

function kindOf(reason: FailureMode): ProblemKind | undefined {
  if (hasTrait(reason, 'tells-loss')) return 'data';
  // This is how the loss of a disk shows in an app without a quorum.
  if (reason === 'VolumeUnavailable' || reason === 'VolumeTerminating')
    return 'volume';
  const stopsQuorum =
    hasTrait(reason, 'too-few-voters') ||
    hasTrait(reason, 'election-fails') ||
    hasTrait(reason, 'tolerance-misleads') ||
    reason === 'TwoLeaders' ||
    reason === 'NoPrimary';
  return stopsQuorum ? 'quorum' : undefined;
}

/** The app's present problems that are worth an administrator's attention. */
export function seriousProblems(view: AppView, now: string): ProblemKind[] {
  const { verdict, backup, protection } = view;
  const isFailing = backup
    ? backup.state === 'failed' || backup.state === 'overdue'
    : protection?.state === 'failing';
  const kinds: Array<ProblemKind | false | undefined> = [
    verdict.state === 'needs-person' && kindOf(verdict.reason),
    backup?.missingData?.reason === 'KeysDropped' && 'keys',
    isFailing && 'backup',
    certificateNotice(view, now) && 'certificate',
  ];
  return kinds.flatMap(it => it || []);
}

/** Whether a problem is known to be over. An unknown status ends none. */
export function hasEnded(
  kind: ProblemKind,
  view: AppView,
  now: string,
): boolean {
  if (seriousProblems(view, now).includes(kind)) return false;
  if (kind === 'backup' && view.kind !== 'consul')
    return view.protection !== undefined && view.protection.state !== 'unknown';
  if (kind === 'keys' || kind === 'backup') return view.backup !== undefined;
  if (kind === 'certificate')
    return Date.parse(view.certificateExpiresAt ?? '') > Date.parse(now);
  return view.verdict.state === 'healthy';
}

/** The problems to send now, as one notification. It waits while more are arriving. */
export function dueProblems<T extends WaitingProblem>(
  waiting: readonly T[],
  times: {
    now: number;
    /** How long a problem must last. */
    delayMs: number;
    /** When this database first watched for such problems. */
    firstStartAt: number;
    /** When the newest alert about backups that still fail was sent. */
    backupAlertAt: number;
  },
): T[] {
  const { now, delayMs, firstStartAt, backupAlertAt } = times;
  const isPaused = now < backupAlertAt + BACKUP_PAUSE_MS;
  const ages = waiting
    .filter(it => !(isPaused && it.kind === 'backup'))
    .map(it => now - it.since);
  if (ages.length === 0 || now < firstStartAt + DIGEST_MS) return [];
  const isComplete =
    ages.every(age => age >= delayMs) ||
    ages.some(age => age >= MAX_DELAYS * delayMs);
  return isComplete ? waiting.filter(it => now - it.since >= delayMs) : [];
}

/** The one notification about problems of apps without an owner. */
export function unownedNotice(problems: readonly WaitingProblem[]): Notice {
  const nameOf = ({ view }: WaitingProblem) => formatAppName(view.ref);
  const apps = new Set(problems.map(nameOf));
  const lines = Object.entries(TITLES).flatMap(([kind, title]) => {
    const names = problems.filter(it => it.kind === kind).map(nameOf);
    if (names.length === 0) return [];
    const more =
      names.length > SHOWN ? ` and ${names.length - SHOWN} more` : '';
    return `${title}: ${names.sort().slice(0, SHOWN).join(', ')}${more}.`;
  });
  return {
    title:
      apps.size === 1
        ? `${nameOf(problems[0])} has no owner, and requires action`
        : `${apps.size} apps without an owner require action`,
    description: lines.join(' '),
    severity: problems.every(it => it.kind === 'certificate')
      ? 'normal'
      : 'high',
  };
}

/** Replaces that notification once all its problems have ended. */
export function unownedRecovery(kinds: readonly string[]): Notice {
  const title = 'The reported problems of apps without an owner have ended';
  const description = "Each app's history shows whether it lost data.";
  return kinds.includes('data')
    ? { title: `${title}, but data was lost`, description, severity: 'normal' }
    : { title, description, severity: 'low' };
}
