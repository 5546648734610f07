import {
  AppRef,
  AppView,
  escapeMarkdown,
  HealthState,
  TimelineEntry,
  TimelineLane,
} from '@stateful-apps/backstage-plugin-common';
import { stateAppearance } from '../../model/appearance';
import { createFact, Fact, Tone } from '../../model/Fact';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** With more identities than this they share a lane: single ones could not be told apart. */
const MOST_IDENTITIES = 8;

const OTHER_LANES = ['member', 'claim', 'cluster', 'action'] as const;

/** One entry, ready to be shown. */
export interface TimelineRowModel {
  key: string;
  at: string;
  time: string;
  /** How the app was judged from then on; left out where it is not known. */
  state?: { word: string; tone: Tone; isNew: boolean };
  /** Where its dot is among the lanes; left out for verdicts, which are the band beside them. */
  lane?: number;
  about: string;
  what: Fact;
}

/** A timeline, ready to be shown. */
export interface TimelineModel {
  /** Number of lanes. */
  lanes: number;
  /** Newest first. */
  rows: TimelineRowModel[];
}

/** Entries as rows, with the lanes that they are on and the verdict as it stood at each. */
export function timelineModel(
  { ref, identities }: Pick<AppView, 'ref' | 'identities'>,
  entries: readonly TimelineEntry[],
  t: Translate,
): TimelineModel {
  const lanes = lanesOf(identities, entries);
  const states = statesAt(entries);
  return {
    lanes: lanes.size,
    rows: entries.map((entry, index) => {
      const { at, lane, ordinal, reason, evidence } = entry;
      const state = states[index];
      const position = lanes.get(laneKey(lane, ordinal)) ?? lanes.get(lane);
      return {
        key: [at, lane, ordinal, reason, entry.sentence].join(' '),
        at,
        time: formatTime(at),
        ...(state && {
          state: {
            ...stateAppearance(state, t),
            isNew: entry.state !== undefined,
          },
        }),
        ...(position !== undefined && { lane: position }),
        about: entrySubject(ref.name, entry, t),
        what: createFact('what', entrySentence(entry, t), evidence),
      };
    }),
  };
}

/** What an entry says, with who did it. */
function entrySentence(
  { sentence, initiator }: TimelineEntry,
  t: Translate,
): string {
  return initiator ? t('timeline.by', { sentence, initiator }) : sentence;
}

/** The identity that it is about, or else the word for its lane. */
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
    ordinals.size > MOST_IDENTITIES
      ? ['identity']
      : [...ordinals]
          .sort((a, b) => a - b)
          .map(ordinal => laneKey('identity', ordinal));
  return new Map([...own, ...OTHER_LANES].map((key, index) => [key, index]));
}

/** The verdict as it stood when each entry was made, with what was seen at the same instant. */
function statesAt(
  entries: readonly TimelineEntry[],
): Array<HealthState | undefined> {
  const states: Array<HealthState | undefined> = [];
  const verdicts = entries.filter(entry => entry.state);
  const told = new Map(verdicts.map(({ at, state }) => [at, state]));
  let state = verdicts.at(-1)?.was;
  for (let index = entries.length - 1; index >= 0; index -= 1) {
    state = told.get(entries[index].at) ?? state;
    states[index] = state;
  }
  return states;
}

/** A timeline as a document, the oldest first, as a post-mortem tells it. */
export function timelineMarkdown(
  app: AppRef,
  entries: readonly TimelineEntry[],
  t: Translate,
): string {
  const rows = entries.map(entry => {
    const { at, state, was, evidence } = entry;
    const about = entrySubject(app.name, entry, t);
    const word = state && stateAppearance(state, t).word;
    const change =
      word && was && was !== state
        ? t('timeline.markdown.change', {
            was: stateAppearance(was, t).word,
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
