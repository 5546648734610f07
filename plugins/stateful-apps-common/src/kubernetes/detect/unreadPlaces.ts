import { cleanText } from '../../lib/text';
import { ConsulConfig } from './consul/config';
import { ConsulFlags, isOfficialImage } from './consul/flags';
import { TemplateContainer } from './templateContainer';

/** The official image's entry point reads configuration here without being told. */
const CONFIG_DIRECTORY = '/consul/config';
const VALUE_LENGTH = 256;
const MAX_PLACES = 16;

/** Where the agent may get settings that the pod template does not show. @internal */
export function unreadableConfigSources(
  container: TemplateContainer,
  found: ConsulFlags | undefined,
  config: ConsulConfig,
  bitnami: boolean,
): string[] {
  const hasEntryPoint = found?.entryPoint === 'agent';
  const places = [
    ...(container.isTruncated ? ['arguments or env past the size limit'] : []),
    ...(found?.flags.get('config-dir') ?? []),
    ...(found?.flags.get('config-file') ?? []),
    ...container.mountPaths.filter(
      path =>
        `${path}/`.startsWith(`${CONFIG_DIRECTORY}/`) ||
        (hasEntryPoint && `${CONFIG_DIRECTORY}/`.startsWith(`${path}/`)),
    ),
    ...(config.unreadable ? ['CONSUL_LOCAL_CONFIG'] : []),
    ...(bitnami ? ['/opt/bitnami/consul/conf'] : []),
    ...(!found && !bitnami ? ['the start command'] : []),
    // The entry point writes CONSUL_LOCAL_CONFIG to a file, wherever it comes from.
    ...(found?.entryPoint && container.envIsOpen ? ['envFrom'] : []),
    ...(hasEntryPoint && !isOfficialImage(container) ? ['the image'] : []),
    // A variable among the flags may stand for any of them.
    ...container.words.filter(word => /^\$[{(]?\w+[})]?$/.test(word)),
  ];
  return [...new Set(places)]
    .slice(0, MAX_PLACES)
    .map(place => cleanText(place, VALUE_LENGTH));
}
