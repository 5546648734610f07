import { asText } from '../lib/json';
import { detachString } from '../lib/text';
import { WebProbe } from '../model';
import { bodyText, readProxyFailure } from './proxyFailure';

const PATH = /^\/[\w.~/-]{0,255}$/;

/**
 * Whether a path may be requested from a web server. The path is appended to
 * the pod's proxy URL, so it must not be able to leave that URL.
 */
export function isWebPath(path: string): boolean {
  return (
    PATH.test(path) &&
    !path.includes('//') &&
    path.split('/').every(segment => segment !== '.' && segment !== '..')
  );
}

/** Only this much of a page is searched for its title. */
const SEARCHED_LENGTH = 64 * 1024;
const TITLE_LENGTH = 120;
const OPENING = /<title(?:\s[^>]{0,256})?>/i;
const CLOSING = /<\/title/i;
const REFERENCE = /&(?:#(\d{1,7})|#[xX]([0-9a-fA-F]{1,6})|([a-z]{2,4}));/g;

const NAMED_REFERENCES = new Map([
  ['amp', '&'],
  ['lt', '<'],
  ['gt', '>'],
  ['quot', '"'],
  ['apos', "'"],
  ['nbsp', ' '],
]);

function decodeReference(
  whole: string,
  decimal: string | undefined,
  hexadecimal: string | undefined,
  name: string | undefined,
): string {
  if (name) return NAMED_REFERENCES.get(name) ?? whole;
  const code = decimal ? Number(decimal) : parseInt(hexadecimal ?? '', 16);
  return code > 0 && code <= 0x10ffff ? String.fromCodePoint(code) : whole;
}

/** Text of the first `<title>` of a page; `undefined` without one. */
export function readTitle(html: string): string | undefined {
  const head = html.slice(0, SEARCHED_LENGTH);
  const opening = OPENING.exec(head);
  if (!opening) return undefined;
  const rest = head.slice(opening.index + opening[0].length);
  const closing = CLOSING.exec(rest);
  if (!closing) return undefined;
  const text = rest
    .slice(0, closing.index)
    .slice(0, TITLE_LENGTH * 8)
    .replace(REFERENCE, decodeReference)
    .replace(/\s+/g, ' ')
    .trim();
  return asText(detachString(text), TITLE_LENGTH);
}

/** A web server's response. */
export interface WebAnswer {
  /** The requested path. Default: `/`. */
  path?: string;
  /** HTTP status. */
  status: number;
  contentType?: string;
  body: Uint8Array | string;
  /**
   * SHA-256 of the body, in hex. The caller computes it, because the hashing
   * API differs between platforms.
   */
  sha256?: string;
}

/** The part of a {@link WebProbe} that a response fills. */
export type WebAnswerFacts = Omit<WebProbe, 'kind' | 'podUid' | 'at'>;

/**
 * Parses a web server's response. A status such as 404 is a result; a failure
 * of the Kubernetes API server's proxy is an error. Does not throw, and does
 * not keep the body.
 */
export function parseWebPage(answer: WebAnswer): WebAnswerFacts {
  const text = bodyText(answer.body);
  const error = readProxyFailure(
    `GET ${answer.path ?? '/'}`,
    answer.status,
    text,
  );
  if (error) return { errors: [error] };
  const facts: WebAnswerFacts = {
    status: answer.status,
    bytes:
      typeof answer.body === 'string'
        ? new TextEncoder().encode(answer.body).length
        : answer.body.length,
    errors: [],
  };
  const title = readTitle(text);
  if (title) facts.title = title;
  const contentType = asText(answer.contentType, 120);
  if (contentType) facts.contentType = contentType;
  if (answer.sha256) facts.sha256 = answer.sha256;
  return facts;
}
