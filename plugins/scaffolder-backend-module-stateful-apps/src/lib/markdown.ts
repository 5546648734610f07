import {
  escapeMarkdown,
  withUtcTimes,
} from '@stateful-apps/backstage-plugin-common/internal';

/** Escaping would break a command in backticks, or a URL. */
const VERBATIM = /(`[^`\n]+`|https?:\/\/[\w./:?=&%+-]+)/;

/** A message as Markdown, in which outside text stays text. */
export function toMarkdown(text: string): string {
  return text
    .split(VERBATIM)
    .map((part, at) =>
      at % 2 === 0 ? escapeMarkdown(withUtcTimes(part)) : part,
    )
    .join('');
}

/** A Markdown link. Its label stays text. */
export function markdownLink(label: string, url: string): string {
  return `[${escapeMarkdown(label)}](<${url}>)`;
}

/** Markdown links in one line. */
export function joinLinks(links: Array<string | false | undefined>): string {
  return links.filter(Boolean).join(' · ');
}
