import { npm } from './npm.mjs';

/** Whether a host or one of its parent domains is in the no-proxy list. */
function isExempt(hostname, exceptions) {
  return exceptions
    .split(',')
    .map(each => each.trim().replace(/^\./, ''))
    .some(each => each && `.${hostname}`.endsWith(`.${each}`));
}

/**
 * The proxy that npm uses for a registry, from its settings or else from the
 * environment.
 */
function findProxy(registry, config, env) {
  const { protocol, hostname } = new URL(registry);
  const named = Object.fromEntries(
    Object.entries(env).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const exceptions = String(config.noproxy || '') || named.no_proxy || '';
  if (isExempt(hostname, exceptions)) return undefined;
  const plain = protocol === 'http:' ? named.http_proxy : undefined;
  return config['https-proxy'] || config.proxy || named.https_proxy || plain;
}

/**
 * Translates the npm settings that yarn does not read into yarn's environment
 * variables.
 */
export function translateSettings(config, env) {
  const registry = env.YARN_NPM_REGISTRY_SERVER ?? config.registry;
  const proxy = findProxy(registry, config, env);
  const translated = {
    YARN_NPM_REGISTRY_SERVER: config.registry,
    YARN_HTTP_PROXY: proxy,
    YARN_HTTPS_PROXY: proxy,
    YARN_HTTPS_CA_FILE_PATH: config.cafile,
  };
  // Variables that are already set take precedence.
  const settings = Object.fromEntries(
    Object.entries(translated).filter(
      ([name, value]) => value && env[name] === undefined,
    ),
  );
  if (settings.YARN_NPM_REGISTRY_SERVER?.startsWith('http:')) {
    settings.YARN_UNSAFE_HTTP_WHITELIST = new URL(registry).hostname;
  }
  return settings;
}

/** Environment variables that make yarn use npm's registry and proxy. */
export async function yarnSettings() {
  const { code, output } = await npm(['config', 'list', '--json']);
  if (code !== 0) return {};
  const json = output.slice(output.indexOf('{'), output.lastIndexOf('}') + 1);
  try {
    return translateSettings(JSON.parse(json), process.env);
  } catch {
    return {};
  }
}
