import { findActiveContent } from '../input/checkHtml';
import { htmlCost, MAX_HTML_COST } from './htmlCost';
import { HtmlBomb, parseHtml } from './parseHtml';

const PAGE_BYTES = 64 * 1024;
const TOO_LONG =
  'The page has too many tags, or attributes in one tag, to be looked through. Serve it from a git repository.';
const SHOWN = 5;

function offencesIn(html: string): string[] {
  const documents = [parseHtml(html, { scriptingEnabled: true })];
  // What a browser makes of `noscript` depends on whether it runs scripts.
  if (/<noscript/i.test(html)) {
    documents.push(parseHtml(html, { scriptingEnabled: false }));
  }
  return [...new Set(documents.flatMap(each => findActiveContent(each)))];
}

/**
 * Whether a page is small and still: no scripts and no way to one, no frames
 * or plugins, no `base`, no refresh. It is read as a browser reads it.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkHtml(html: string): string | undefined {
  if (html.includes('\0')) return 'The page has a NUL character in it.';
  const bytes = new TextEncoder().encode(html).length;
  if (bytes > PAGE_BYTES) {
    return `The page has ${bytes} bytes; at most ${PAGE_BYTES} may be given here. Serve larger pages from a git repository.`;
  }
  if (htmlCost(html) > MAX_HTML_COST) return TOO_LONG;
  let offences: string[];
  try {
    offences = offencesIn(html);
  } catch (error) {
    if (error instanceof HtmlBomb) return TOO_LONG;
    throw error;
  }
  if (offences.length === 0) return undefined;
  const more = offences.length - SHOWN;
  return `The page must not run or embed anything, but has ${offences
    .slice(0, SHOWN)
    .join(', ')}${more > 0 ? ` and ${more} more` : ''}.`;
}
