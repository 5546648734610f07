import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { FileConfigSource } from '@backstage/config-loader';
import { parse } from 'yaml';
import { InstallError, readText } from '../install/system.mjs';

export const CONFIG_FILE = 'app-config.stateful-apps.yaml';
export const BASE_FILE = 'app-config.yaml';

/** Stands for an `$include` or `$file` that is missing on this host, and so may set anything. */
const UNREADABLE = Symbol('unreadable');

export const isObject = value => value?.constructor === Object;

/** Merges as Backstage does: objects key by key, anything else as a whole. */
export function merge(base, override) {
  if (!isObject(base) || !isObject(override)) return override ?? base;
  const keys = Object.keys({ ...base, ...override });
  return Object.fromEntries(
    keys.map(key => [key, merge(base[key], override[key])]),
  );
}

/** Whether production loads a file. Another environment's file says nothing about it. */
export const isDeployed = ({ name }) =>
  /^app-config(\.production)?\.ya?ml$/.test(name);

/** Whether a file belongs to one developer. Backstage loads it after the generated file. */
export const isLocal = ({ name }) => name.includes('.local.');

/**
 * A file's value at a path of keys.
 *
 * @param {{ data: unknown }} file
 * @param {string[]} path
 */
export const valueAt = ({ data }, path) =>
  path.reduce((value, key) => {
    if (value === UNREADABLE) return value;
    return isObject(value) ? value[key] : undefined;
  }, data);

/** Resolves a part of the file at `path` with Backstage's loader. */
async function transform(path, value, substitutionFunc) {
  const parser = async () => ({ result: { value } });
  const options = { path, parser, substitutionFunc, watch: false };
  const source = FileConfigSource.create(options);
  const { value: read } = await source.readConfigData().next();
  return read && read.configs[0].data.value;
}

/** Like `transform`, but keeps an unset variable as text, and a missing file affects only its key. */
async function resolve(path, value) {
  try {
    const resolved = await transform(path, value);
    // The loader drops a key whose variable is unset, but production has the variable.
    const asText = async name => `\${${name}}`;
    const written = await transform(path, value, asText).catch(() => undefined);
    return merge(written, resolved);
  } catch {
    if (Array.isArray(value))
      return Promise.all(value.map(it => resolve(path, it)));
    if (!isObject(value) || Object.keys(value).some(it => it.startsWith('$')))
      return UNREADABLE;
    const entries = Object.entries(value).map(async ([key, child]) => [
      key,
      await resolve(path, child),
    ]);
    return Object.fromEntries(await Promise.all(entries));
  }
}

async function loadFile(root, name) {
  const path = join(root, name);
  const text = readText(path) ?? '';
  try {
    const parsed = parse(text, { logLevel: 'error' });
    return { name, text, data: await resolve(path, parsed) };
  } catch (error) {
    // The parser's message quotes the file, which may hold a secret.
    const line = error.linePos ? ` in line ${error.linePos[0].line}` : '';
    const problem = `${name} is not valid YAML${line}`;
    if (!isDeployed({ name })) return { name, text, problem };
    throw new InstallError(`${problem}, so nothing was changed. Correct it.`);
  }
}

/**
 * Every `app-config*.yaml` of a folder, starting with `app-config.yaml`.
 *
 * @param {string} root
 * @returns {Promise<Array<{ name: string, text: string, data?: unknown, problem?: string }>>}
 */
export function loadConfigFiles(root) {
  const names = readdirSync(root)
    .filter(name => /^app-config.*\.ya?ml$/.test(name))
    .sort()
    .sort((a, b) => Number(b === BASE_FILE) - Number(a === BASE_FILE));
  return Promise.all(names.map(name => loadFile(root, name)));
}
