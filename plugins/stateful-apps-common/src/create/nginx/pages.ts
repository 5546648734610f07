import { CreateAppRequest, NginxOptions } from '../../model';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Text as it stands in a page, also between the quotes of an attribute. @internal */
function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, character => ENTITIES[character]);
}

/** A page that states which identity serves it. @internal */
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
 * The page of each ordinal, those that are given and generated ones for the
 * rest; `undefined` where pages come from a repository.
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
