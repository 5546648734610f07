import { join } from 'node:path';
import { readText } from '../install/system.mjs';
import { CONFIG_FILE } from './configFiles.mjs';

const PATHS = ['Dockerfile', 'packages/backend/Dockerfile'];

/** A start command, with its continuation lines. */
const COMMAND = /^(?:CMD|ENTRYPOINT)\s(?:.*\\\r?\n)*.*/gim;
const UP_TO_LAST_CONFIG = /^[^]*"--config",[\s\\]*"(?:\.\/)?app-config[^"/]*"/;
const COPIES_CONFIG = /^COPY\s.*(app-config\*|app-config\.stateful-apps)/im;

/**
 * The Dockerfiles whose start command lists config files, but not the generated one.
 * `text` is the corrected file. It is absent if the command has another form, or
 * if the image would lack the file and so fail to start.
 */
export function findDockerfiles(root) {
  return PATHS.flatMap(path => {
    const before = readText(join(root, path)) ?? '';
    const isLacking = command =>
      command.includes('--config') && !command.includes(CONFIG_FILE);
    if (!before.match(COMMAND)?.some(isLacking)) return [];
    const text = before.replace(COMMAND, command =>
      isLacking(command)
        ? command.replace(UP_TO_LAST_CONFIG, `$&, "--config", "${CONFIG_FILE}"`)
        : command,
    );
    return text !== before && COPIES_CONFIG.test(before)
      ? { path, text }
      : { path };
  });
}
