/** A slice keeps the whole text it was cut from in memory; a copy does not. */
export function detachString(text: string): string {
  return JSON.parse(JSON.stringify(text)) as string;
}

const UNUSUAL = /[\p{Cc}\p{Bidi_C}\p{Cs}\u2028\u2029]/u;
const ESCAPE = String.fromCharCode(27);
const BELL = String.fromCharCode(7);
const TERMINAL_SEQUENCES = new RegExp(
  `${ESCAPE}(?:\\[[0-?]*[ -/]*[@-~]|\\][^${BELL}${ESCAPE}]*(?:${BELL}|${ESCAPE}\\\\)?|[@-Z\\\\^_])`,
  'g',
);
const LINE_BREAKS = /[\t\n\r\u2028\u2029]+/g;
const CONTROLS = /\p{Cc}/gu;
const BIDI_CONTROLS = /\p{Bidi_C}/gu;
const LONE_SURROGATES = /\p{Cs}/gu;

function showCodePoint(character: string): string {
  const code = character.charCodeAt(0).toString(16).toUpperCase();
  return `[U+${code.padStart(4, '0')}]`;
}

function cut(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const head = text.slice(0, Math.max(limit - 1, 0));
  const last = head.charCodeAt(head.length - 1);
  const splitsPair = last >= 0xd800 && last <= 0xdbff;
  return detachString(`${splitsPair ? head.slice(0, -1) : head}…`);
}

/**
 * Makes untrusted text safe to store and to show on one line. Removes terminal
 * sequences and control characters, turns line breaks into spaces and spells
 * out bidirectional controls. The result has at most `limit` UTF-16 units;
 * truncated text ends in `…`.
 */
export function cleanText(text: string, limit: number): string {
  const head = cut(text, limit);
  if (!UNUSUAL.test(head)) return head;
  const cleaned = head
    .replace(TERMINAL_SEQUENCES, '')
    .replace(LINE_BREAKS, ' ')
    .replace(CONTROLS, '')
    .replace(LONE_SURROGATES, '\ufffd')
    .replace(BIDI_CONTROLS, showCodePoint);
  return cut(cleaned, limit);
}

/** Escapes text so that Markdown renders it literally. */
export function escapeMarkdown(text: string): string {
  return (
    text
      .replace(/&/g, '&amp;')
      .replace(/</g, '&lt;')
      .replace(/[\\`*_[\]|~]/g, '\\$&')
      // At the start of a line, these begin a heading, a quote or a list.
      .replace(/^( {0,3})([#>+=-])/gm, '$1\\$2')
      .replace(/^( {0,3}\d{1,9})([.)])(?=\s|$)/gm, '$1\\$2')
  );
}

/** The items of a list of names, however it was separated or quoted. */
export function splitNames(text: string): string[] {
  return text.split(/[\s,;"'[\]]+/).filter(item => item !== '' && item !== '-');
}

/** The name that an annotation states, unless it is a word for none. */
export function statedName(value = ''): string | undefined {
  const name = value.trim().slice(0, 63);
  return /^(none|off|false|no|disabled|never|0)?$/i.test(name)
    ? undefined
    : name;
}
