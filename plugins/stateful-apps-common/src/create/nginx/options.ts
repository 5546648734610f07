import { HtmlOptions, NginxOptions } from '../../model';
import { resolveClaim } from '../buildObjects';
import { DEFAULT_IMAGES } from '../defaultImages';
import { NginxInput } from '../inputTypes';
import { resolvePodOptions } from '../podOptions';
import { resolvePodSecurity } from '../podSecurity';

/** The action's input without cluster, namespace and name. */
export type NginxChoices = Omit<NginxInput, 'cluster' | 'namespace' | 'name'>;

function resolveHtml(html: NginxChoices['html']): HtmlOptions {
  if (!html) return { source: 'generated' };
  return html.source === 'git'
    ? { ...html, image: html.image || DEFAULT_IMAGES.git }
    : html;
}

/** Fills in omitted options. Does not validate: see `parseNginxInput`. */
export function resolveNginxOptions(choices: NginxChoices): NginxOptions {
  const { volume = { type: 'claim' } } = choices;
  return {
    kind: 'nginx',
    replicas: choices.replicas ?? 2,
    image: choices.image || DEFAULT_IMAGES.nginx,
    html: resolveHtml(choices.html),
    volume: volume.type === 'claim' ? resolveClaim(volume) : volume,
    resources: choices.resources ?? {},
    ...(choices.imagePullSecrets?.length && {
      imagePullSecrets: choices.imagePullSecrets,
    }),
    ...resolvePodOptions(choices),
    ...resolvePodSecurity(choices.podSecurity),
  };
}
