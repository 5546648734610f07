/** The pages of `docs/` that ship with the plugin. Only the drawer loads their files. */
export const PAGE_NAMES = [
  'admission',
  'advice',
  'backup-restore',
  'change',
  'charts',
  'consul-access',
  'databases',
  'failure-modes',
  'forecast',
  'helm-gitops',
  'member-health',
  'node-upgrade',
  'operations',
  'operations-reference',
  'permissions',
  'repair',
  'repair-reference',
  'rotate',
  'snapshots',
  'support',
  'troubleshooting',
  'volumes',
] as const;

const HEADING = /^(#{1,6}) +(.*)$/;
const LINK = /(!?)\[([^\]\n]*)\]\(([^)\s]*)\)/g;
const PAGE = /^(?:([\w/.-]+)\.md)?(#.*)?$/;

/** The anchor that GitHub and MkDocs give a heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .trim()
    .replace(/ +/g, '-');
}

/**
 * The section with this anchor, or the whole page if it has no such section.
 * Headings are shifted to start at level 3, below the drawer's title.
 */
export function manualSection(page: string, anchor: string): string {
  let isCode = false;
  const lines = page.split(/\r?\n/).map(text => {
    if (text.trimStart().startsWith('```')) isCode = !isCode;
    const [, marks = '', title = ''] = (!isCode && HEADING.exec(text)) || [];
    return { text, level: marks.length, title };
  });
  const start = Math.max(
    0,
    lines.findIndex(({ level, title }) => level && anchorOf(title) === anchor),
  );
  const top = lines[start].level;
  const end = lines.findIndex(
    ({ level }, at) => at > start && level > 0 && level <= top,
  );
  return lines
    .slice(start, end < 0 ? undefined : end)
    .map(({ text, level, title }) =>
      level ? `${'#'.repeat(Math.min(6, level - top + 3))} ${title}` : text,
    )
    .join('\n');
}

/**
 * Makes the links of a page work outside the repository. Images are dropped, and
 * a link to a page that the plugin does not ship becomes its file name.
 *
 * @param linkTo - Returns the URL of a page, or `undefined` if it is not shipped.
 */
export function resolveLinks(
  markdown: string,
  page: string,
  linkTo: (page: string) => string | undefined,
): string {
  return markdown.replace(LINK, (link, image, text, target: string) => {
    if (image) return '';
    if (/^https?:/.test(target)) return link;
    const [isPage, name = page, anchor = ''] = PAGE.exec(target) ?? [];
    if (!isPage) return `${text} (\`docs/${target}\`)`;
    const url = linkTo(name);
    return url ? `[${text}](${url}${anchor})` : `${text} (\`docs/${name}.md\`)`;
  });
}
