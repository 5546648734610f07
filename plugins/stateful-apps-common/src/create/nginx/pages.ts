import { asRecord } from '../../lib/json';
import { CreateAppRequest, NginxOptions } from '../../model';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes text for HTML content and quoted attributes. */
function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, character => ENTITIES[character]);
}

/** A page that names the replica that serves it. */
export function generatePage(identity: {
  name: string;
  namespace: string;
  /** `%s` gives a format for `printf`. */
  ordinal: number | '%s';
}): string {
  const app = escapeHtml(identity.name);
  const namespace = escapeHtml(identity.namespace);
  const pod = `${app}-${identity.ordinal}`;
  return `<!DOCTYPE html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <title>${pod}</title>
  </head>
  <body>
    <h1>${pod}</h1>
    <p>Identity ${identity.ordinal} of the app ${app} in the namespace ${namespace}.</p>
  </body>
</html>
`;
}

/**
 * The page of each ordinal, inline or generated. `undefined` if the pages come
 * from a repository.
 */
export function pagesOf(
  request: CreateAppRequest & { options: NginxOptions },
): Record<string, string> | undefined {
  const { html, replicas } = request.options;
  if (html.source === 'git') return undefined;
  const given = new Map(
    html.source === 'inline' ? Object.entries(html.pages) : [],
  );
  const { name, namespace } = request.ref;
  const ordinals = Array.from({ length: replicas }, (_, ordinal) => ordinal);
  return Object.fromEntries(
    ordinals.map(ordinal => [
      String(ordinal),
      withCharset(
        given.get(String(ordinal)) ??
          generatePage({ name, namespace, ordinal }),
      ),
    ]),
  );
}

/**
 * The pages of removed replicas stay in the ConfigMap, but are no longer settings.
 *
 * @param html - What the caller asked for. Its pages stay, so that the validation reports them.
 */
export function withoutRemovedPages(
  options: NginxOptions,
  html: unknown,
): NginxOptions {
  if (options.html.source !== 'inline') return options;
  const asked = asRecord(asRecord(html)?.pages) ?? {};
  const pages = Object.entries(options.html.pages ?? {}).filter(
    ([ordinal]) => Number(ordinal) < options.replicas || ordinal in asked,
  );
  return {
    ...options,
    html:
      pages.length > 0
        ? { source: 'inline', pages: Object.fromEntries(pages) }
        : { source: 'generated' },
  };
}

const CHARSET = '<meta charset="utf-8" data-added>';

/** Browsers look for the charset only in a page's first 1024 bytes, which hold at least this many characters. */
const HEAD_LENGTH = 320;

/** nginx sends no charset, so browsers would read other text than ASCII as Windows-1252. */
function withCharset(page: string): string {
  const head = page.slice(0, HEAD_LENGTH);
  if (!/\P{ASCII}/u.test(page) || /<meta[^>]*charset=["']?utf-8/i.test(head))
    return page;
  // An element before the doctype would switch browsers to quirks mode.
  const [doctype = ''] = /^[^]*?<!doctype[^>]*>/i.exec(head) ?? [];
  return doctype + CHARSET + page.slice(doctype.length);
}

/** A page of the ConfigMap as its author typed it. */
export function typedPage(stored: string): string {
  return stored.replace(CHARSET, '');
}
