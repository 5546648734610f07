import { CreateAppRequest, NginxOptions } from '../../model';
import { generatePage } from './generatePage';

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
