import {
  AppRef,
  escapeMarkdown,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { stateAppearance } from './stateLook';
import { entrySubject, entrySentence } from '../features/timeline/model';
import { visibleText } from '../model/text';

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
