import {
  AppView,
  formatAppName,
  HealthState,
  isWorse,
  RENEWAL_MS,
} from '../common';
import { describePodsOnly } from '../status/checked';
import { hasRoom } from '../status/volumes/usage';

/** A notification for the owners of an app. */
export interface Notice {
  /**
   * The verdict's state and reason, to be stored until the app recovers. Absent
   * in a recovery notification.
   */
  told?: string;
  title: string;
  /** The status message and the next step. */
  description: string;
  severity: 'high' | 'normal' | 'low';
}

/** The inputs that decide whether to notify the owners of an app. */
export interface NoticeCase {
  view: AppView;
  /** The current time, ISO 8601. */
  now: string;
  /** Since when the verdict has had its state. */
  since: string;
  /** Since when the verdict has had its reason. */
  reasonSince: string;
  /** Whether the app has had a known state since the backend started. */
  wasKnown: boolean;
  /** `Notice.told` of the last notification, until the app recovers. */
  told?: string;
  /** How long a verdict must last before a notification. */
  delayMs: number;
}

export interface NextNotice {
  /** The notification to send now. */
  notice?: Notice;
  /** Milliseconds until the next evaluation, if nothing changes before. */
  againMs?: number;
}

/** Multiple of the delay for an unknown status. */
const LATER_DELAYS = 5;

const FILLING = 'healthy VolumeFilling';

/**
 * Decides whether to notify the owners that an app has degraded or recovered, or
 * that a volume is filling up. There is no notification for:
 *
 * - automatic recovery;
 * - a short-lived status;
 * - a status that is unknown only because the backend has just started or
 * cannot reach the cluster.
 */
export function nextNotice(item: NoticeCase): NextNotice {
  const { view, now, told } = item;
  const { state, reason } = view.verdict;
  const value = `${state} ${reason}`;
  if (value === told) return {};
  if (state === 'healing') return {};
  if (state === 'healthy' && !told && reason !== 'VolumeFilling') return {};
  if (state === 'healthy' && told === FILLING && !hasSpace(view)) return {};
  if (state === 'unknown' && (!item.wasKnown || isBlind(view))) return {};
  if (told && state !== 'healthy' && isWorse(stateOf(told), state)) return {};

  const againMs = dueAt(item) - Date.parse(now);
  return againMs > 0 ? { againMs } : { notice: noticeOf(view, value) };
}

/** When a verdict has lasted long enough, in milliseconds since the epoch. */
function dueAt(item: NoticeCase): number {
  const { view, told, delayMs } = item;
  const { state, reason } = view.verdict;
  const since = Date.parse(item.since);
  const reasonSince = Date.parse(item.reasonSince);
  // After a notification, a new reason or a new state restarts the delay.
  const isNews = (told && state !== 'healthy') || reason === 'VolumeFilling';
  const start = isNews ? Math.max(since, reasonSince) : since;
  return start + (state === 'unknown' ? LATER_DELAYS : 1) * delayMs;
}

/** A forecast also ends when growth pauses or samples are lost, which is no recovery. */
function hasSpace({ identities }: AppView): boolean {
  const claims = identities.flatMap(it =>
    it.volumes.filter(({ claim }) => claim),
  );
  const measured = claims.filter(it => it.usedPercent !== undefined);
  return measured.length > 0 && measured.every(hasRoom);
}

function isBlind({ notLive }: AppView): boolean {
  return notLive.some(({ state }) => state === 'stale' || state === 'loading');
}

function stateOf(told: string): HealthState {
  return told.split(' ')[0] as HealthState;
}

const PRESENTATION: Record<
  HealthState,
  { title: string; severity: Notice['severity'] }
> = {
  'needs-person': { title: 'requires action', severity: 'high' },
  healing: { title: 'is recovering', severity: 'low' },
  unknown: { title: 'has an unknown status', severity: 'normal' },
  healthy: { title: 'is healthy again', severity: 'low' },
};

function noticeOf({ ref, verdict }: AppView, value: string): Notice {
  const { state, sentence, next } = verdict;
  const isWarning = value === FILLING;
  const podsOnly = describePodsOnly(verdict);
  const { title, severity } = isWarning
    ? ({
        title: 'has a volume that is filling up',
        severity: 'normal',
      } as const)
    : { ...PRESENTATION[state], ...(podsOnly && { title: podsOnly }) };
  return {
    ...((state !== 'healthy' || isWarning) && { told: value }),
    title: `${formatAppName(ref)} ${title}`,
    description: next ? `${sentence} ${next.sentence}` : sentence,
    severity,
  };
}

/**
 * The notification about a server certificate in its last 30 days. `told` is
 * the expiry, so each certificate is announced once.
 *
 * @internal
 */
export function certificateNotice(
  { ref, set, certificateExpiresAt: expiresAt }: AppView,
  now: string,
): (Required<Notice> & { repair?: 'renew-certificate' }) | undefined {
  const leftMs = Date.parse(expiresAt ?? '') - Date.parse(now);
  // After expiry, the app's status notifies the owners.
  if (!expiresAt || leftMs > RENEWAL_MS || leftMs <= 0) return undefined;
  return {
    told: expiresAt,
    ...(set.isCreated && { repair: 'renew-certificate' }),
    title: `The certificate of ${ref.namespace}/${ref.name} on ${ref.cluster} expires on ${expiresAt.slice(0, 10)}`,
    description: `A Consul server's TLS certificate expires at ${expiresAt}. After that, a restarted server cannot rejoin. ${
      set.isCreated
        ? "Use Renew the certificate on the app's tab."
        : 'Renew the certificate, then reload the servers.'
    }`,
    severity: 'normal',
  };
}
