import { AppView, BackupStatus } from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { storageAppearance, Tone } from '../../model/appearance';
import { statusTone } from '../../model/backups';
import { formatAge } from '../../model/format';
import { Translate } from '../../translations/Translate';
import { SubTab } from './subTabs';

/** One entry of the summary strip. */
export interface StripEntry {
  /** The sub-tab that has the details. */
  tab: SubTab;
  label: string;
  text: string;
  tone: Tone;
  /** Drawn in place of the icon. */
  quorum?: AppView['quorum'];
}

type Value = Pick<StripEntry, 'text' | 'tone'>;

/**
 * Quorum, last backup or snapshot, storage and recommendations.
 *
 * @param now - The time on the backend's clock.
 */
export function stripModel(
  view: AppView,
  now: number,
  t: Translate,
): StripEntry[] {
  const { readyReplicas, replicas } = view.set;
  const first: StripEntry[] =
    view.kind === 'consul'
      ? [
          {
            tab: 'raft',
            label: t('app.strip.quorum'),
            quorum: view.quorum,
            ...quorum(view, t),
          },
          {
            tab: 'backups',
            label: t('app.strip.backup'),
            ...backup(view.backup, now, t),
          },
        ]
      : [
          {
            tab: 'overview',
            label: t('app.strip.replicas'),
            text: t('card.ready', {
              ready: String(readyReplicas),
              replicas: String(replicas),
            }),
            tone: readyReplicas < replicas ? 'warn' : 'plain',
          },
        ];
  if (view.provider) {
    const label = t('app.strip.quorum');
    first.unshift({
      tab: 'overview',
      label,
      quorum: view.quorum,
      ...quorum(view, t),
    });
  }
  const { newestAt } = view.snapshots ?? {};
  if (newestAt) {
    first.push({
      tab: 'volumes',
      label: t('volumes.snapshots.last'),
      text: t('age.ago', { age: formatAge(now - Date.parse(newestAt), t) }),
      tone: 'plain',
    });
  }
  return [
    ...first,
    {
      tab: 'volumes',
      label: t('app.strip.storage'),
      ...storage(view, t),
    },
    {
      tab: 'recommendations',
      label: t('app.strip.recommendations'),
      ...recommendations(view, t),
    },
  ];
}

/** The worst fact about the app's volumes. */
function storage(view: AppView, t: Translate): Value {
  const problems = view.identities
    .flatMap(it => it.volumes)
    .flatMap(({ name, claim, fill }): Value[] => {
      const isLost =
        claim?.phase === 'Lost' ||
        (claim?.phase === 'Missing' && !claim.comesWithPod);
      const state = claim?.deletionAt ? 'deleted' : fill;
      const problem = state ? t(`app.strip.${state}`) : isLost && claim.phase;
      return problem
        ? [
            {
              text: t('app.strip.claim', {
                name: claim?.name ?? name,
                problem,
              }),
              tone: state === 'filling' ? 'warn' : 'bad',
            },
          ]
        : [];
    });
  return (
    problems.find(it => it.tone === 'bad') ??
    problems[0] ??
    storageAppearance(summarizeApp(view), t)
  );
}

function quorum(view: AppView, t: Translate): Value {
  if (view.verdict.reason === 'TwoLeaders')
    return { text: t('app.strip.severalLeaders'), tone: 'bad' };
  const { leader, voters, aliveVoters, canLose } = view.quorum ?? {};
  // Voters that cannot be queried are not counted as alive, but may have a leader.
  const isUncounted = !leader && canLose === undefined;
  if (voters === undefined || aliveVoters === undefined || isUncounted) {
    return { text: t('app.strip.unknown'), tone: 'unknown' };
  }
  const counts = { alive: String(aliveVoters), voters: String(voters) };
  if (!leader) {
    // The count would show a server that does not respond as dead.
    const text = view.identities.some(it => it.reason === 'MemberUnknown')
      ? t('app.strip.noLeaderUncounted')
      : t('app.strip.noLeader', counts);
    return { text, tone: 'bad' };
  }
  return {
    text: t('app.strip.voters', counts),
    // Autopilot removes a lost server, so all of the remaining voters can be alive.
    tone:
      aliveVoters < voters ||
      (aliveVoters < view.set.replicas && view.verdict.state !== 'healthy')
        ? 'warn'
        : 'plain',
  };
}

function backup(
  status: BackupStatus | undefined,
  now: number,
  t: Translate,
): Value {
  if (!status) return { text: t('app.strip.backupDisabled'), tone: 'warn' };
  const text = lastBackup(status, now, t);
  const tone = statusTone(status, now);
  const reason = status.missingData?.reason;
  return {
    text: reason ? t(`backups.status.${reason}`, { status: text }) : text,
    tone: tone === 'quiet' ? 'plain' : tone,
  };
}

function lastBackup(status: BackupStatus, now: number, t: Translate): string {
  const last = status.lastAt
    ? t('age.ago', { age: formatAge(now - Date.parse(status.lastAt), t) })
    : t('app.strip.backupNone');
  if (status.state === 'failed') return t('app.strip.backupFailed', { last });
  return status.state === 'overdue'
    ? t('app.strip.backupOverdue', { last })
    : last;
}

function recommendations({ advice, notLive }: AppView, t: Translate): Value {
  const unknown: Value = { text: t('app.strip.unknown'), tone: 'unknown' };
  if (!advice) return unknown;
  const counts = (['high', 'medium', 'low'] as const)
    .filter(severity => advice[severity] > 0)
    .map(severity =>
      t(`app.strip.${severity}`, { total: String(advice[severity]) }),
    );
  // Checks are skipped for unreadable resources, so a count of zero proves nothing.
  if (counts.length === 0 && notLive.length > 0) return unknown;
  return {
    text: counts.join(', ') || t('app.strip.none'),
    tone: advice.high > 0 ? 'warn' : 'plain',
  };
}
