import { AppRef, TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { escapeMarkdown } from '@stateful-apps/backstage-plugin-common/internal';
import { Checked, stateAppearance, Tone } from '../../../model/appearance';
import { createFact, Fact } from '../../../model/Fact';
import { visibleText } from '../../../model/text';
import { Translate } from '../../../translations/Translate';

/** One entry, ready to be shown. */
export interface TimelineRowModel {
  key: string;
  at: string;
  /** The app's status at this entry, if it is known. */
  state?: { word: string; tone: Tone; isNew: boolean };
  about: string;
  what: Fact;
  initiator?: string;
  /** ID of the operation that the entry starts or ends. */
  run?: string;
  /** The key of the operation's row that this one is folded into. */
  within?: string;
  /** How many rows are folded into this one. */
  folds?: number;
}

/** Entries as rows, each with the status at that time. */
export function timelineModel(
  ref: AppRef,
  entries: readonly TimelineEntry[],
  t: Translate,
  checked: Checked,
): TimelineRowModel[] {
  const states = statesAt(entries);
  return withFolds(
    entries,
    entries.map((entry, index) => {
      const { at, lane, ordinal, reason, evidence } = entry;
      const { state, reason: code } = states[index];
      return {
        key: [at, lane, ordinal, reason, entry.sentence].join(' '),
        at,
        ...(state && {
          state: {
            ...stateAppearance(state, t, checked, code),
            isNew: entry.state !== undefined,
          },
        }),
        about: entrySubject(ref.name, entry, t),
        what: createFact('what', entry.sentence, evidence),
        initiator: entry.initiator,
        run: /^repair\/(.+)/.exec(evidence[0]?.object ?? '')?.[1],
      };
    }),
  );
}

/** Folds an operation's start and what happened since into the row of its end. An alarm or another action stays in view. */
function withFolds(
  entries: readonly TimelineEntry[],
  rows: TimelineRowModel[],
): TimelineRowModel[] {
  for (const [end, row] of rows.entries()) {
    if (!row.run || entries[end].lane !== 'action') continue;
    const start = rows.findLastIndex(it => it.run === row.run);
    for (let at = end + 1; at <= start; at++) {
      const isOther = entries[at].lane === 'action' && at < start;
      if (isOther || entries[at].state === 'needs-person') continue;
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

/**
 * The status at each entry. Entries with the same timestamp as a status change
 * get the new status. A deleted app has none.
 */
function statesAt(
  entries: readonly TimelineEntry[],
): Array<Partial<TimelineEntry>> {
  const states: Array<Partial<TimelineEntry>> = [];
  const verdicts = entries.filter(entry => entry.state);
  const byTime = new Map(verdicts.map(it => [it.at, it]));
  let status: Partial<TimelineEntry> = { state: verdicts.at(-1)?.was };
  for (let index = entries.length - 1; index >= 0; index -= 1) {
    const { at, reason } = entries[index];
    const isDeletion = reason === 'AppDeleted' || reason === 'SetDeleted';
    status = isDeletion ? {} : (byTime.get(at) ?? status);
    states[index] = status;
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
    const word = state && stateAppearance(state, t, checked, entry.reason).word;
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
