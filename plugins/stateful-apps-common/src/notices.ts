import { AppView, HealthState, isWorse } from './model';

/** What the owners of an app are told. @public */
export interface Notice {
  /** State and reason of the verdict, to be remembered until it is over; left out where the app is well again. */
  told?: string;
  title: string;
  /** How it is, and what to do next. */
  description: string;
  severity: 'high' | 'normal' | 'low';
}

/** What it hangs on whether the owners of an app are told something. @public */
export interface NoticeCase {
  view: AppView;
  /** The instant, ISO 8601. */
  now: string;
  /** Since when the verdict has had its state. */
  since: string;
  /** Since when it has had its reason. */
  reasonSince: string;
  /** Whether the app was known to be in any other state since the backend runs. */
  wasKnown: boolean;
  /** What the owners were told, as `Notice.told` had it, while that is not over. */
  told?: string;
  /** How long a verdict has to stand. */
  delayMs: number;
}

/** @public */
export interface NextNotice {
  /** What to tell now. */
  notice?: Notice;
  /** After how many milliseconds it has to be looked at again, where nothing else changes. */
  againMs?: number;
}

/** Of what is only not known, or may heal by itself, somebody has to hear less soon. */
const LATER_DELAYS = 5;

/** An ordinary drain or roll-out keeps a single server away for up to so long. */
const HEALING_DELAYS = 3;

/**
 * Whether the owners of an app are to be told that it has become worse, or that
 * this is over. Nobody is told of what heals, unless writes are refused for
 * longer than expected, of what does not last, and of what is unknown only
 * because the backend has just started or cannot see the cluster: that is no
 * matter of the app's.
 *
 * @public
 */
export function nextNotice(item: NoticeCase): NextNotice {
  const { view, now, told } = item;
  const { state, reason } = view.verdict;
  const value = `${state} ${reason}`;
  if (value === told) return {};
  if (state === 'healing' && reason !== 'QuorumAway') return {};
  if (state === 'healthy' && !told) return {};
  if (state === 'unknown' && (!item.wasKnown || isBlind(view))) return {};
  if (told && state !== 'healthy' && isWorse(stateOf(told), state)) return {};

  const againMs = dueAt(item) - Date.parse(now);
  return againMs > 0 ? { againMs } : { notice: noticeOf(view, value) };
}

/** When a verdict has stood for long enough, in milliseconds since the epoch. */
function dueAt(item: NoticeCase): number {
  const { view, told, delayMs } = item;
  const { state, next } = view.verdict;
  const since = Date.parse(item.since);
  const reasonSince = Date.parse(item.reasonSince);
  if (state === 'healing') {
    const soon = reasonSince + HEALING_DELAYS * delayMs;
    const late = reasonSince + LATER_DELAYS * delayMs;
    // Each step that is late puts off what is expected.
    const expected = next?.by ? Date.parse(next.by) : late;
    return Math.min(Math.max(soon, expected), late);
  }
  // After what was told, another reason is news, and so is another state with the same reason.
  const isNews = told && state !== 'healthy';
  const start = isNews ? Math.max(since, reasonSince) : since;
  return start + (state === 'unknown' ? LATER_DELAYS : 1) * delayMs;
}

function isBlind({ notLive }: AppView): boolean {
  return notLive.some(({ state }) => state === 'stale' || state === 'loading');
}

function stateOf(told: string): HealthState {
  return told.split(' ')[0] as HealthState;
}

const WORDS: Record<
  HealthState,
  { title: string; severity: Notice['severity'] }
> = {
  'needs-person': { title: 'requires action', severity: 'high' },
  healing: { title: 'is still failing writes', severity: 'high' },
  unknown: { title: 'has an unknown status', severity: 'normal' },
  healthy: { title: 'is healthy again', severity: 'low' },
};

function noticeOf({ ref, verdict }: AppView, value: string): Notice {
  const { state, sentence, next } = verdict;
  const { title, severity } = WORDS[state];
  return {
    ...(state !== 'healthy' && { told: value }),
    title: `${ref.namespace}/${ref.name} on ${ref.cluster} ${title}`,
    description: next ? `${sentence} ${next.sentence}` : sentence,
    severity,
  };
}
