import {
  AppView,
  HealthState,
  StateSpan,
  TrendEvent,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { Checked, stateAppearance } from '../../model/appearance';
import { formatAge, formatTime } from '../../model/format';
import { visibleSentence } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** A period or an event that the cursor can stop at. A period without a state was not observed. */
export interface LaneItem {
  from: number;
  to: number;
  state?: HealthState;
  isLeader?: boolean;
  event?: TrendEvent['type'];
  text: string;
}

export interface Lane {
  key: string;
  name: string;
  /** Oldest first, and never empty. */
  items: LaneItem[];
}

/** The lanes of the app and of every replica that exists or was observed, and the lane of repairs and backups. */
export function historyLanes(
  view: AppView,
  trends: TrendsView,
  t: Translate,
): { app: Lane; replicas: Lane[]; operations?: Lane } {
  const itemsOf = (ordinal?: number) => {
    const lane = trends.lanes.find(it => it.ordinal === ordinal);
    return periods(lane?.spans ?? [], trends, t, view.verdict.checked);
  };
  const marksOf = (ordinal?: number) =>
    trends.events.filter(it => it.ordinal === ordinal).map(it => mark(it, t));
  const ordinals = new Set(
    [...view.identities, ...trends.lanes].flatMap(it => it.ordinal ?? []),
  );
  const operations = marksOf();
  return {
    app: { key: 'app', name: t('history.app'), items: itemsOf() },
    replicas: [...ordinals]
      .sort((a, b) => a - b)
      .map(ordinal => ({
        key: String(ordinal),
        name: `${view.ref.name}-${ordinal}`,
        items: [...itemsOf(ordinal), ...marksOf(ordinal)].sort(
          (a, b) => a.from - b.from,
        ),
      })),
    ...(operations.length > 0 && {
      operations: {
        key: 'operations',
        name: t('history.operations'),
        items: operations,
      },
    }),
  };
}

/** The `count` lanes with the most to show, in their original order: problems first, then leaders. */
export function mostEventful(lanes: Lane[], count: number): Lane[] {
  const score = ({ items }: Lane) =>
    4 * Number(items.some(it => it.state === 'needs-person')) +
    2 *
      Number(
        items.some(it => it.event || (it.state ?? 'healthy') !== 'healthy'),
      ) +
    Number(items.some(it => it.isLeader));
  const chosen = [...lanes].sort((a, b) => score(b) - score(a)).slice(0, count);
  return lanes.filter(lane => chosen.includes(lane));
}

/** The index of the item at a time. Events and short periods are too thin to point at, so they win within `slackMs`. */
export function indexAt(
  items: LaneItem[],
  ms: number,
  slackMs: number,
): number {
  const cost = ({ from, to }: LaneItem) => {
    const distance = Math.max(0, from - ms, ms - to);
    if (to - from > slackMs) return slackMs + distance;
    return distance < slackMs ? distance : slackMs + distance;
  };
  return items.reduce(
    (best, item, index) => (cost(item) < cost(items[best]) ? index : best),
    0,
  );
}

/** The spans, with an item for each gap before, between and after them. */
function periods(
  spans: StateSpan[],
  trends: TrendsView,
  t: Translate,
  checked: Checked,
): LaneItem[] {
  const items: LaneItem[] = [];
  const add = (span: Pick<StateSpan, 'from' | 'to'> & Partial<StateSpan>) => {
    const { state, isLeader } = span;
    const [from, to] = [Date.parse(span.from), Date.parse(span.to)];
    if (!state && to <= from) return;
    const word = state
      ? stateAppearance(state, t, checked).word
      : t('history.notObserved');
    const text = t('history.span', {
      state: isLeader ? t('history.asLeader', { state: word }) : word,
      from: formatTime(span.from, { seconds: true }),
      to:
        span.to === trends.asOf
          ? t('trends.now')
          : formatTime(span.to, { seconds: true }),
      duration: formatAge(to - from, t),
    });
    items.push({ from, to, state, isLeader, text });
  };
  let end = trends.from;
  for (const span of spans) {
    add({ from: end, to: span.from });
    add(span);
    end = span.to;
  }
  add({ from: end, to: trends.asOf });
  return items;
}

function mark({ at, type, message }: TrendEvent, t: Translate): LaneItem {
  const key = type === 'backup-failed' ? 'backupFailed' : type;
  const event = t(`history.event.${key}`);
  const title = t('history.mark', {
    event,
    time: formatTime(at, { seconds: true }),
  });
  const text = message ? `${title} ${visibleSentence(message)}` : title;
  return { from: Date.parse(at), to: Date.parse(at), event: type, text };
}
