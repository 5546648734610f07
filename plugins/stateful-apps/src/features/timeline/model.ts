import {
  AppRef,
  AppView,
  HealthState,
  TimelineEntry,
  TimelineLane,
} from '@stateful-apps/backstage-plugin-common';
import { escapeMarkdown } from '@stateful-apps/backstage-plugin-common/internal';
import { Checked, stateAppearance, Tone } from '../../model/appearance';
import { createFact, Fact } from '../../model/Fact';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/**
 * With more replicas than this, they share one lane, because separate lanes
 * could not be told apart.
 */
const MAX_REPLICA_LANES = 8;

const OTHER_LANES = ['member', 'claim', 'cluster', 'action'] as const;

/** One entry, ready to be shown. */
export interface TimelineRowModel {
  key: string;
  at: string;
  time: string;
  /** The app's status at this entry, if it is known. */
  state?: { word: string; tone: Tone; isNew: boolean };
  /**
   * The lane of the entry's dot. Omitted for status changes, which are drawn as
   * the band.
   */
  lane?: number;
  about: string;
  what: Fact;
  /** ID of the operation that the entry starts or ends. */
  run?: string;
  /** The key of the operation's row that this one is folded into. */
  within?: string;
  /** How many rows are folded into this one. */
  folds?: number;
}

/** A timeline, ready to be shown. */
export interface TimelineModel {
  /** Number of lanes. */
  lanes: number;
  /** Newest first. */
  rows: TimelineRowModel[];
}

/** Entries as rows, each with its lane and the status at that time. */
export function timelineModel(
  { ref, identities }: Pick<AppView, 'ref' | 'identities'>,
  entries: readonly TimelineEntry[],
  t: Translate,
  checked: Checked,
): TimelineModel {
  const lanes = lanesOf(identities, entries);
  const states = statesAt(entries);
  return {
    lanes: lanes.size,
    rows: withFolds(
      entries,
      entries.map((entry, index) => {
        const { at, lane, ordinal, reason, evidence } = entry;
        const state = states[index];
        const position = lanes.get(laneKey(lane, ordinal)) ?? lanes.get(lane);
        return {
          key: [at, lane, ordinal, reason, entry.sentence].join(' '),
          at,
          time: formatTime(at),
          ...(state && {
            state: {
              ...stateAppearance(state, t, checked),
              isNew: entry.state !== undefined,
            },
          }),
          ...(position !== undefined && { lane: position }),
          about: entrySubject(ref.name, entry, t),
          what: createFact('what', entrySentence(entry, t), evidence),
          run: /^repair\/(.+)/.exec(evidence[0]?.object ?? '')?.[1],
        };
      }),
    ),
  };
}

/** Folds what happened during an operation into the row of its end. An alarm or another action stays in view. */
function withFolds(
  entries: readonly TimelineEntry[],
  rows: TimelineRowModel[],
): TimelineRowModel[] {
  for (const [end, row] of rows.entries()) {
    const start = row.run ? rows.findLastIndex(it => it.run === row.run) : end;
    for (let at = end + 1; at < start; at++) {
      if (entries[at].lane === 'action' || entries[at].state === 'needs-person')
        continue;
      rows[at].within = row.key;
      row.folds = (row.folds ?? 0) + 1;
    }
  }
  return rows;
}

/** An entry's text, with its initiator. */
function entrySentence(
  { sentence, initiator }: TimelineEntry,
  t: Translate,
): string {
  return initiator ? t('timeline.by', { sentence, initiator }) : sentence;
}

/** The replica that an entry is about, or else the name of its lane. */
function entrySubject(
  setName: string,
  { lane, ordinal }: TimelineEntry,
  t: Translate,
): string {
  if (lane !== 'identity') return t(`timeline.lanes.${lane}`);
  return visibleText(`${setName}-${ordinal}`);
}

function laneKey(lane: TimelineLane, ordinal: number | undefined): string {
  return lane === 'identity' ? `identity ${ordinal}` : lane;
}

function lanesOf(
  identities: AppView['identities'],
  entries: readonly TimelineEntry[],
): Map<string, number> {
  const ordinals = new Set([
    ...identities.map(({ ordinal }) => ordinal),
    ...entries.flatMap(({ lane, ordinal }) =>
      lane === 'identity' && ordinal !== undefined ? ordinal : [],
    ),
  ]);
  const own =
    ordinals.size > MAX_REPLICA_LANES
      ? ['identity']
      : [...ordinals]
          .sort((a, b) => a - b)
          .map(ordinal => laneKey('identity', ordinal));
  return new Map([...own, ...OTHER_LANES].map((key, index) => [key, index]));
}

/**
 * The status at each entry. Entries with the same timestamp as a status change
 * get the new status.
 */
function statesAt(
  entries: readonly TimelineEntry[],
): Array<HealthState | undefined> {
  const states: Array<HealthState | undefined> = [];
  const verdicts = entries.filter(entry => entry.state);
  const stateByTime = new Map(verdicts.map(({ at, state }) => [at, state]));
  let state = verdicts.at(-1)?.was;
  for (let index = entries.length - 1; index >= 0; index -= 1) {
    state = stateByTime.get(entries[index].at) ?? state;
    states[index] = state;
  }
  return states;
}

/** A timeline as a Markdown document for a post-mortem, oldest first. */
export function timelineMarkdown(
  app: AppRef,
  entries: readonly TimelineEntry[],
  t: Translate,
  checked: Checked,
): string {
  const rows = entries.map(entry => {
    const { at, state, was, evidence } = entry;
    const about = entrySubject(app.name, entry, t);
    const word = state && stateAppearance(state, t, checked).word;
    const change =
      word && was && was !== state
        ? t('timeline.markdown.change', {
            was: stateAppearance(was, t, checked).word,
            state: word,
          })
        : word;
    return [
      utc(at),
      about,
      [change && `**${change}.** `, literal(entrySentence(entry, t))].join(''),
      evidence
        .map(({ object, field, value }) =>
          literal(`${object} ${field}: ${value}`),
        )
        .join('; '),
    ];
  });
  const head = [
    t('timeline.markdown.whenUtc'),
    t('timeline.lane'),
    t('timeline.what'),
    t('timeline.markdown.source'),
  ];
  const title = t('timeline.markdown.title', {
    app: t('board.subtitle', { ...app }),
  });
  return [
    `# ${literal(title)}`,
    '',
    t('timeline.markdown.note'),
    '',
    line(head),
    line(head.map(() => '---')),
    ...rows.reverse().map(line),
    '',
  ].join('\n');
}

function line(cells: string[]): string {
  return `| ${cells.join(' | ')} |`;
}

function utc(instant: string): string {
  return instant.replace('T', ' ').replace(/(\.\d+)?Z$/, '');
}

function literal(text: string): string {
  return escapeMarkdown(visibleText(text));
}
