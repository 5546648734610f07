import { AppView, FailureMode, formatAppName, hasTrait } from '../common';
import { AlertCase, AlertRule, Notice } from './Finding';
import { certificateAlert } from './notices';
import { isFailing, isInOutage } from './protectionNotices';

/** What administrators are told about, the most urgent first. Only lost data is reported for an app with an owner. */
const TITLES = {
  data: 'Lost data',
  quorum: 'Lost quorum',
  volume: 'An unavailable or deleted volume',
  keys: 'A sharp drop in keys',
  backup: 'Failing backups',
  certificate: 'An expiring certificate',
} as const;

export type ProblemKind = keyof typeof TITLES;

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

/** Whether the app has this problem. An unknown status neither begins nor ends one. */
function hasProblem(kind: ProblemKind, item: AlertCase): boolean | undefined {
  const { view, now, schedule } = item;
  const { verdict, backup, protection, loss } = view;
  if (kind === 'keys')
    return backup && backup.missingData?.reason === 'KeysDropped';
  if (kind === 'certificate')
    return Date.parse(view.certificateExpiresAt ?? '') > Date.parse(now)
      ? certificateAlert(item) !== undefined
      : undefined;
  if (kind === 'backup') {
    if (isInOutage(view)) return undefined;
    if (backup)
      return isFailing({ status: backup }) || schedule?.lost !== undefined;
    const isUnknown =
      view.kind === 'consul' ||
      loss ||
      (protection?.state ?? 'unknown') === 'unknown';
    return isUnknown ? undefined : protection?.state === 'failing';
  }
  if (verdict.state === 'healthy') return false;
  return (
    (verdict.state === 'needs-person' && kindOf(verdict.reason) === kind) ||
    undefined
  );
}

/** The rule for each problem that is worth an administrator's attention. */
export const ADMIN_RULES = (Object.keys(TITLES) as ProblemKind[]).map(kind => {
  const rule: AlertRule = (item, told) => {
    const isPresent = hasProblem(kind, item);
    if (!isPresent && (isPresent === undefined || !told)) return undefined;
    return {
      told: isPresent ? kind : undefined,
      delayMs: item.delayMs,
      notice: { title: TITLES[kind], description: '', severity: 'high' },
    };
  };
  return { kind, rule };
});

/** The administrators' one notification about these problems. */
export function adminDigest(
  problems: ReadonlyArray<{ kind: string; view: AppView; isOwned: boolean }>,
): Notice {
  const nameOf = ({ view }: { view: AppView }) => formatAppName(view.ref);
  const apps = new Set(problems.map(nameOf));
  const lines = Object.entries(TITLES).flatMap(([kind, title]) => {
    const names = problems.filter(it => it.kind === kind).map(nameOf);
    if (names.length === 0) return [];
    const more =
      names.length > SHOWN ? ` and ${names.length - SHOWN} more` : '';
    return `${title}: ${names.sort().slice(0, SHOWN).join(', ')}${more}.`;
  });
  const [one, many] = problems.some(it => it.isOwned)
    ? ['has lost data', 'apps require action']
    : [
        'has no owner, and requires action',
        'apps without an owner require action',
      ];
  return {
    title:
      apps.size === 1
        ? `${nameOf(problems[0])} ${one}`
        : `${apps.size} ${many}`,
    description: lines.join(' '),
    severity: problems.every(it => it.kind === 'certificate')
      ? 'normal'
      : 'high',
  };
}
