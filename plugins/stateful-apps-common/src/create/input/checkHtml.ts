import { defaultTreeAdapter, DefaultTreeAdapterTypes, parse } from 'parse5';

/** A tag is compared with all that are open, which takes longer than to compare two attributes. */
const TAG_STEPS = 8;

function countOf(text: string, pattern: RegExp): number {
  let count = 0;
  for (const _ of text.matchAll(pattern)) count += 1;
  return count;
}

/**
 * How many steps a parser takes at most to read a page, roughly: its time grows
 * with the square of the number of tags, as each may lie within all others, and
 * with that of the attributes of one tag.
 *
 * @internal
 */
export function htmlCost(html: string): number {
  const [, ...tags] = html.split('<');
  const attributes = tags.reduce(
    (sum, tag) => sum + countOf(tag, /[\s/"']+/g) ** 2,
    0,
  );
  return TAG_STEPS * tags.length ** 2 + attributes;
}

/** As many as take a fifth of a second. What people write stays far below. @internal */
export const MAX_HTML_COST = 50_000_000;

/**
 * Elements that a parser makes for one tag, on average. It repeats `b`, `i` and
 * the like in each paragraph that follows them unclosed: of a page of 25 KB it
 * could make millions of elements.
 */
const ELEMENTS_OF_TAG = 3;
const ALWAYS = 100;

/** The page makes more of itself than it is. @internal */
class HtmlBomb extends Error {}

/**
 * Reads a page as a browser does.
 *
 * @throws HtmlBomb
 * @internal
 */
function parseHtml(
  html: string,
  options: { scriptingEnabled: boolean },
): DefaultTreeAdapterTypes.Document {
  let left = ALWAYS + ELEMENTS_OF_TAG * html.split('<').length;
  return parse(html, {
    ...options,
    treeAdapter: {
      ...defaultTreeAdapter,
      createElement(...element) {
        left -= 1;
        if (left < 0) throw new HtmlBomb();
        return defaultTreeAdapter.createElement(...element);
      },
    },
  });
}

type ChildNode = DefaultTreeAdapterTypes.ChildNode;
type Element = DefaultTreeAdapterTypes.Element;

const ELEMENTS = new Set([
  'applet',
  'base',
  'embed',
  'frame',
  'frameset',
  'iframe',
  'object',
  'portal',
  'script',
]);

/** Addresses that run: also as one of the values of an SVG animation. */
const SCRIPT_ADDRESS =
  /(?:^|[;,])(?:javascript|vbscript|data:text\/html|data:[^,;]*xml)/i;

/** Browsers pass over control characters and blanks wherever they stand in the scheme of an address. */
const IGNORED = /[\p{Cc}\s]/gu;

function isElement(node: ChildNode): node is Element {
  return 'tagName' in node;
}

function offencesOf(element: Element): string[] {
  const name = element.tagName.toLowerCase();
  const offences: string[] = [];
  if (ELEMENTS.has(name)) offences.push(`the element \`${name}\``);
  for (const attribute of element.attrs) {
    const key = attribute.name.toLowerCase();
    const value = attribute.value.replace(IGNORED, '');
    if (key.startsWith('on') || key === 'srcdoc') {
      offences.push(`the attribute \`${key}\` of \`${name}\``);
    } else if (SCRIPT_ADDRESS.test(value)) {
      offences.push(`a script as \`${key}\` of \`${name}\``);
    } else if (key === 'http-equiv' && /^refresh$/i.test(value)) {
      offences.push('a `meta` refresh');
    }
  }
  return offences.map(each => each.slice(0, 80));
}

/**
 * What in a page runs a script or brings in a page of its own, in the order of
 * the page, in words.
 *
 * @internal
 */
function findActiveContent(
  document: DefaultTreeAdapterTypes.Document,
): string[] {
  const offences: string[] = [];
  // A stack of our own: pages may be nested deeper than calls can be.
  const waiting: ChildNode[] = [...document.childNodes].reverse();
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (!isElement(node)) continue;
    offences.push(...offencesOf(node));
    const content =
      'content' in node
        ? (node as DefaultTreeAdapterTypes.Template).content.childNodes
        : [];
    for (const child of [...node.childNodes, ...content].reverse()) {
      waiting.push(child);
    }
  }
  return offences;
}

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
