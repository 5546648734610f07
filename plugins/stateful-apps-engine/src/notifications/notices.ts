import {
  AppView,
  formatAppName,
  HealthState,
  isWorse,
  MINUTE_MS,
  RENEWAL_MS,
} from '../common';
import { describePodsOnly } from '../status/checked';
import { hasRoom } from '../status/volumes/usage';
import { AlertRule, isBlind, Notice } from './Finding';

/** Multiple of the delay for an unknown status. */
const LATER_DELAYS = 5;

const FILLING = 'healthy VolumeFilling';

/**
 * The app has degraded, or a volume is filling up. There is no finding for:
 *
 * - automatic recovery;
 * - a status that is unknown only because the backend has just started or
 * cannot reach the cluster.
 */
export const statusAlert: AlertRule = ({ view, wasKnown, delayMs }, told) => {
  const { state, reason } = view.verdict;
  const value = `${state} ${reason}`;
  // `lossAlert` asks the question.
  if (state === 'healing' || reason === 'VolumeUnconfirmed') return undefined;
  if (state === 'healthy' && value !== FILLING)
    return told && (told !== FILLING || hasSpace(view))
      ? { delayMs, notice: noticeOf(view, value) }
      : undefined;
  if (state === 'unknown' && (!wasKnown || isBlind(view))) return undefined;
  if (told && state !== 'healthy' && isWorse(stateOf(told), state))
    return undefined;
  return {
    told: value,
    // After a notification, a new reason restarts the delay too.
    phase: told ? value : state,
    delayMs: (state === 'unknown' ? LATER_DELAYS : 1) * delayMs,
    notice: noticeOf(view, value),
    ...(reason === 'VolumeLost' && {
      existedAt: Date.parse(view.loss?.at ?? ''),
    }),
  };
};

/** A forecast also ends when growth pauses or samples are lost, which is no recovery. */
function hasSpace({ identities }: AppView): boolean {
  const claims = identities.flatMap(it =>
    it.volumes.filter(({ claim }) => claim),
  );
  const measured = claims.filter(it => it.usedPercent !== undefined);
  return measured.length > 0 && measured.every(hasRoom);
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
    title: `${formatAppName(ref)} ${title}`,
    description: next ? `${sentence} ${next.sentence}` : sentence,
    severity,
  };
}

/** What the status's alert does not tell of a loss. */
function describeLoss(
  { ref, loss, verdict }: AppView,
  delayMs: number,
): Notice | undefined {
  const name = formatAppName(ref);
  const { at = '', earlierAt = '', warning, question } = loss ?? {};
  if (question && verdict.reason !== 'OperationRunning')
    return {
      title: `${name} may have lost its data`,
      description: `${question.text} Answer on the app's tab.`,
      severity: question.mayBeCopied ? 'normal' : 'high',
    };
  if (warning)
    return {
      title: `${name} lost a volume`,
      description: warning,
      severity: 'normal',
    };
  // Losses within the delay share the status's alert.
  return Date.parse(at) - Date.parse(earlierAt) > delayMs
    ? {
        title: `${name} lost data again`,
        description:
          `${verdict.sentence} ${verdict.next?.sentence ?? ''}`.trim(),
        severity: 'high',
      }
    : undefined;
}

/** A question, a loss that another replica may cover, or a loss while another is open. */
export const lossAlert: AlertRule = ({ view, delayMs }, told) => {
  const { ref, loss, verdict } = view;
  const name = formatAppName(ref);
  const notice = loss && describeLoss(view, delayMs);
  if (loss && notice)
    return {
      // Restoring the newest of several losses leaves an earlier one, which is no news.
      told: told && told > loss.at ? told : loss.at,
      delayMs,
      existedAt: Date.parse(loss.at),
      notice,
    };
  if (!told || loss || verdict.state !== 'healthy') return undefined;
  return {
    delayMs,
    notice: {
      title: `The lost volume of ${name} is no longer reported`,
      description:
        'Its data was restored or confirmed, its loss was accepted, or its replica was removed.',
      severity: 'low',
    },
  };
};

/** A server certificate is in its last 30 days. `told` is the expiry, so each certificate is announced once. */
export const certificateAlert: AlertRule = ({ view, now }, told) => {
  const { ref, set, certificateExpiresAt: expiresAt } = view;
  const leftMs = Date.parse(expiresAt ?? '') - Date.parse(now);
  const { state, checked } = view.verdict;
  if (told && !expiresAt && state === 'healthy' && checked !== 'pods')
    return {
      // After a restart, the certificate has not been read yet.
      delayMs: 15 * MINUTE_MS,
      notice: {
        title: `The certificate of ${formatAppName(ref)} is no longer reported`,
        description: 'The servers are healthy, and present no certificate.',
        severity: 'low',
      },
    };
  // After expiry, the app's status notifies the owners.
  if (!expiresAt || leftMs <= 0) return undefined;
  const subject = `The certificate of ${formatAppName(ref)}`;
  if (leftMs > RENEWAL_MS)
    return told
      ? {
          delayMs: 0,
          notice: {
            title: `${subject} is renewed`,
            description: `It now expires at ${expiresAt}.`,
            severity: 'low',
          },
        }
      : undefined;
  return {
    told: expiresAt,
    delayMs: 0,
    notice: {
      ...(set.isCreated && { repair: 'renew-certificate' }),
      title: `${subject} expires at ${expiresAt}`,
      description: `A Consul server's TLS certificate expires at ${expiresAt}. After that, a restarted server cannot rejoin. ${
        set.isCreated
          ? "Use Renew the certificate on the app's tab."
          : 'Renew the certificate, then reload the servers.'
      }`,
      severity: 'normal',
    },
  };
};
