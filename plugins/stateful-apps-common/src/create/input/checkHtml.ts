import { defaultTreeAdapter, DefaultTreeAdapterTypes, parse } from 'parse5';

/**
 * Comparing a tag with all open tags costs more than comparing two attributes.
 */
const TAG_STEPS = 8;

function countOf(text: string, pattern: RegExp): number {
  let count = 0;
  for (const _ of text.matchAll(pattern)) count += 1;
  return count;
}

/**
 * Estimates the worst-case parser steps for a page. Parse time is quadratic in
 * the number of tags, which may all be nested, and in the attributes of one
 * tag.
 */
export function htmlCost(html: string): number {
  const [, ...tags] = html.split('<');
  const attributes = tags.reduce(
    (sum, tag) => sum + countOf(tag, /[\s/"']+/g) ** 2,
    0,
  );
  return TAG_STEPS * tags.length ** 2 + attributes;
}

/** About 0.2 s of parsing. Ordinary pages stay far below this. */
export const MAX_HTML_COST = 50_000_000;

/**
 * The allowed average of elements per tag. The parser repeats unclosed `b`, `i`
 * and similar tags in every following paragraph, so a 25 KB page could expand
 * to millions of elements.
 */
const ELEMENTS_OF_TAG = 3;
const ALWAYS = 100;

/** The page expands to far more elements than it has tags. */
class HtmlBomb extends Error {}

/**
 * Reads a page as a browser does.
 *
 * @throws HtmlBomb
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

/** URLs that run scripts, also as one of the values of an SVG animation. */
const SCRIPT_ADDRESS =
  /(?:^|[;,])(?:javascript|vbscript|data:text\/html|data:[^,;]*xml)/i;

/** Browsers ignore control characters and whitespace in a URL's scheme. */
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
      offences.push(`a script in \`${key}\` of \`${name}\``);
    } else if (key === 'http-equiv' && /^refresh$/i.test(value)) {
      offences.push('a `meta` refresh');
    }
  }
  return offences.map(each => each.slice(0, 80));
}

/**
 * Describes everything in a page that runs a script or embeds another page, in
 * document order.
 */
function findActiveContent(
  document: DefaultTreeAdapterTypes.Document,
): string[] {
  const offences: string[] = [];
  // An explicit stack, because nesting can exceed the call stack.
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
  'The page has too many tags, or too many attributes in one tag, to be checked. Serve it from a Git repository.';
const SHOWN = 5;

function offencesIn(html: string): string[] {
  const documents = [parseHtml(html, { scriptingEnabled: true })];
  // A browser parses `noscript` differently with scripts enabled and disabled.
  if (/<noscript/i.test(html)) {
    documents.push(parseHtml(html, { scriptingEnabled: false }));
  }
  return [...new Set(documents.flatMap(each => findActiveContent(each)))];
}

/**
 * Checks that a page is small and static: no scripts, frames, plugins, `base`
 * or refresh. It is parsed as a browser would parse it.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkHtml(html: string): string | undefined {
  if (html.includes('\0')) return 'The page contains a NUL character.';
  const bytes = new TextEncoder().encode(html).length;
  if (bytes > PAGE_BYTES) {
    return `The page has ${bytes} bytes; the limit is ${PAGE_BYTES}. Serve larger pages from a Git repository.`;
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
  return `The page must not run or embed anything, but has ${offences.slice(0, SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}.`;
}
