import { HtmlOptions, NginxOptions } from '../../model';
import { resolveClaim } from '../buildObjects';
import { NginxInput } from '../input/types';
import { resolvePodSecurity } from '../podSecurity';

const IMAGE = 'nginx:stable';
const GIT_IMAGE = 'alpine/git:latest';

/** The action's input without cluster, namespace and name. @public */
export type NginxChoices = Omit<NginxInput, 'cluster' | 'namespace' | 'name'>;

function resolveHtml(html: NginxChoices['html']): HtmlOptions {
  if (!html) return { source: 'generated' };
  return html.source === 'git'
    ? { ...html, image: html.image ?? GIT_IMAGE }
    : html;
}

/**
 * Fills in omitted options. Does not validate: see `parseNginxInput`.
 *
 * @public
 */
export function resolveNginxOptions(choices: NginxChoices): NginxOptions {
  const { volume = { type: 'claim' } } = choices;
  return {
    kind: 'nginx',
    replicas: choices.replicas ?? 2,
    image: choices.image ?? IMAGE,
    html: resolveHtml(choices.html),
    volume: volume.type === 'claim' ? resolveClaim(volume) : volume,
    resources: choices.resources ?? {},
    ...resolvePodSecurity(choices.podSecurity),
  };
}
