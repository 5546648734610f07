import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { serverCommands } from './scripts';

/**
 * The running agent's configuration: its files, then its `-hcl` arguments.
 * Consul's API hides the settings that are needed here. The text contains
 * secrets and must not leave the gateway.
 *
 * @returns `undefined` if any part cannot be read.
 */
export async function readAgentConfig(
  exec: (command: readonly string[]) => Promise<ContainerResult>,
): Promise<string | undefined> {
  const commandLine = await exec(serverCommands.readArguments());
  const words = commandLine.stdout.split('\0');
  if (commandLine.exitCode !== 0 || !words.includes('agent')) return undefined;
  // With this flag, Consul also reads files of other extensions.
  if (flagValues(words, ['config-format']).length > 0) return undefined;
  const paths = flagValues(words, ['config-dir', 'config-file']);
  if (paths.some(path => !path.startsWith('/'))) return undefined;
  const files = await exec(serverCommands.readConfig(paths));
  if (files.exitCode !== 0) return undefined;
  return [files.stdout, ...flagValues(words, ['hcl'])].join('\n');
}

/** `acl.tokens.initial_management`, also under its names before Consul 1.11. */
export function initialManagementIn(config: string): string | undefined {
  return lastValue(config, 'initial_management|master|acl_master_token');
}

/** `license_path` of Consul Enterprise. */
export function licensePathIn(config: string): string | undefined {
  return lastValue(config, 'license_path');
}

/** Reads JSON and HCL alike. The last value wins, as in Consul. */
function lastValue(config: string, names: string): string | undefined {
  const setting = `\\b(?:${names})"?\\s{0,64}[:=]\\s{0,64}"([^"\\n]{0,1024})"`;
  // Comments and other strings are matched too, so that their content is skipped.
  const skipped = '"[^"\\n]{0,4096}"|(?:#|//).*|/\\*[^]*?(?:\\*/|$)';
  const pattern = new RegExp(`"?${setting}|${skipped}`, 'g');
  return [...config.matchAll(pattern)].findLast(([, value]) => value)?.[1];
}

function flagValues(words: readonly string[], names: string[]): string[] {
  return words.flatMap((word, index) => {
    const [, name, value = words[index + 1]] =
      /^--?([\w-]+)(?:=([^]*))?$/.exec(word) ?? [];
    return names.includes(name) && value !== undefined ? [value] : [];
  });
}
