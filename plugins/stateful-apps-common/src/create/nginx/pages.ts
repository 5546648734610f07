import { CreateAppRequest, NginxOptions } from '../../model';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes text for HTML content and quoted attributes. @internal */
function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, character => ENTITIES[character]);
}

/** A page that names the replica that serves it. @internal */
export function generatePage(identity: {
  name: string;
  namespace: string;
  ordinal: number;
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
 *
 * @internal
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
      given.get(String(ordinal)) ?? generatePage({ name, namespace, ordinal }),
    ]),
  );
}
