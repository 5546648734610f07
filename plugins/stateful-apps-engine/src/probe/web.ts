import { defaultTreeAdapter, DefaultTreeAdapterTypes, parse } from 'parse5';
import { asText, detachString, WebProbe } from '../common';
import { bodyText, readProxyFailure } from './proxyFailure';

/** Only the start of a page is parsed, because parse time is quadratic in tags and attributes. */
const SEARCHED_LENGTH = 16 * 1024;
const SEARCHED_TAGS = 256;
const TITLE_LENGTH = 120;

/** Text of the first `<title>` of a page; `undefined` without one. */
export function readTitle(page: string): string | undefined {
  const start = page.slice(0, SEARCHED_LENGTH).split('<', SEARCHED_TAGS);
  let title: DefaultTreeAdapterTypes.Element | undefined;
  parse(start.join('<'), {
    sourceCodeLocationInfo: true,
    treeAdapter: {
      ...defaultTreeAdapter,
      onItemPush(item) {
        if (item.nodeName === 'title' && item.namespaceURI.endsWith('/xhtml'))
          title ??= item;
      },
    },
  });
  const text = title?.sourceCodeLocation?.endTag && title.childNodes[0];
  if (!text || !defaultTreeAdapter.isTextNode(text)) return undefined;
  const line = text.value.replace(/\s+/g, ' ').trim();
  return asText(detachString(line.slice(0, TITLE_LENGTH * 8)), TITLE_LENGTH);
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
