import { DefaultTreeAdapterTypes } from 'parse5';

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
export function findActiveContent(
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
