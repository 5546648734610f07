import { cleanText } from '../../../lib/text';
import { DetectedSetting } from '../../../model';
import { TemplateContainer } from '../templateContainer';
import { ConsulConfig } from './config';
import { ConsulFlags } from './flags';
import { readHcl } from './hcl';

type Found = [source: DetectedSetting['source'], path: string];

/** The default data directory of each image. */
const IMAGE_DIRECTORIES = {
  official: '/consul/data',
  bitnami: '/bitnami/consul',
};

const VARIABLE = 'CONSUL_DATA_DIR';

/** The sources of Consul's data directory. */
export interface DataDirectoryOptions {
  container: TemplateContainer;
  flags: ConsulFlags['flags'];
  entryPoint?: ConsulFlags['entryPoint'];
  config: ConsulConfig;
  /**
   * The image whose entrypoint starts Consul with its defaults. Absent if the
   * binary is started directly.
   */
  image?: keyof typeof IMAGE_DIRECTORIES;
}

/** The `-data-dir` that the official entrypoint passes to the agent. */
function givenByEntryPoint({ env }: TemplateContainer): Found {
  // A `valueFrom` value is unknown, so it is treated like an unexpanded
  // variable.
  const value = env.has(VARIABLE) && (env.get(VARIABLE) ?? `$${VARIABLE}`);
  return value ? ['env', value] : ['image', IMAGE_DIRECTORIES.official];
}

/**
 * Consul's data directory according to the pod template. Flags override
 * configuration, and the official entrypoint adds a flag if its command is
 * `agent`.
 *
 * @returns `undefined` unless the path is known, absolute and free of
 * variables.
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
