import { cleanText } from '../../../lib/text';
import { DetectedSetting } from '../../../model';
import { TemplateContainer } from '../templateContainer';
import { ConsulConfig } from './config';
import { ConsulFlags } from './flags';
import { readHcl } from './hcl';

type Found = [source: DetectedSetting['source'], path: string];

/** Data directories that images bring with them. */
const IMAGE_DIRECTORIES = {
  official: '/consul/data',
  bitnami: '/bitnami/consul',
};

const VARIABLE = 'CONSUL_DATA_DIR';

/** What tells where Consul's data lie. @internal */
export interface DataDirectoryOptions {
  container: TemplateContainer;
  flags: ConsulFlags['flags'];
  entryPoint?: ConsulFlags['entryPoint'];
  config: ConsulConfig;
  /** Whose entry point starts Consul and brings its defaults; left out for the bare program. */
  image?: keyof typeof IMAGE_DIRECTORIES;
}

/** What the official entry point gives the agent as `-data-dir`. */
function givenByEntryPoint({ env }: TemplateContainer): Found {
  // A value from elsewhere is as little known as a variable is.
  const value = env.has(VARIABLE) && (env.get(VARIABLE) ?? `$${VARIABLE}`);
  return value ? ['env', value] : ['image', IMAGE_DIRECTORIES.official];
}

/**
 * Where Consul's data lie by the pod template. Flags go before configuration,
 * and the official entry point adds one where it is told `agent` alone.
 *
 * @returns `undefined` where nothing tells, or nothing that can be relied on:
 * a path that is absolute and without variables.
 * @internal
 */
export function dataDirectory({
  container,
  flags,
  config,
  image,
  entryPoint,
}: DataDirectoryOptions): Found | undefined {
  const candidates: Array<[Found[0], string | undefined]> = [
    ['args', flags.get('data-dir')?.at(-1)],
    ...(entryPoint === 'agent' ? [givenByEntryPoint(container)] : []),
    ['args', readHcl(flags.get('hcl') ?? []).get('data_dir')],
    ['config', config.dataDir],
    ['image', image && IMAGE_DIRECTORIES[image]],
  ];
  for (const [source, path] of candidates) {
    if (path === undefined) continue;
    return /^\/[^$`]{0,255}$/.test(path)
      ? [source, cleanText(path, 256)]
      : undefined;
  }
  return undefined;
}
