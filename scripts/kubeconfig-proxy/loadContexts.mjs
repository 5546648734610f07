import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { KubeConfig } from '@kubernetes/client-node';
import { parse, stringify } from 'yaml';
import { isMissing } from '../lib/isMissing.mjs';
import { Problem } from '../lib/Problem.mjs';
import { clusterNames } from './clusterNames.mjs';
import { credentialPlugin } from './credentialPlugin.mjs';
import { impersonationHeaders } from './impersonationHeaders.mjs';

export function readKubeconfigText(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch (cause) {
    throw new Problem(
      isMissing(cause)
        ? `There is no kubeconfig at ${file}.`
        : `The kubeconfig ${file} cannot be read: ${cause.message}.`,
      { cause },
    );
  }
}

/** Reads a user's token from its file each time, as kubectl does. */
function tokenFromFile(folder, files) {
  return {
    isAuthProvider: user => files.has(user.name),
    applyAuthentication(user, options) {
      const file = resolve(folder, files.get(user.name));
      const token = readFileSync(file, 'utf8').trim();
      options.headers.Authorization = `Bearer ${token}`;
    },
  };
}

/** client-node caches an agent with its first certificate. `keptAgents` keeps one only until that is renewed. */
class RenewingKubeConfig extends KubeConfig {
  createAgent(...options) {
    this.agentCache.clear();
    return super.createAgent(...options);
  }
}

/**
 * Loads a kubeconfig with client-node and adds support for `tokenFile`, which
 * it ignores.
 */
function readKubeConfig(source, folder) {
  const tokenFiles = new Map();
  const users = (source.users ?? []).map(({ name, user }) => {
    const { tokenFile, ...others } = user ?? {};
    if (tokenFile && !others.token) tokenFiles.set(name, tokenFile);
    return { name, user: others };
  });
  const kubeConfig = new RenewingKubeConfig();
  kubeConfig.addAuthenticator(tokenFromFile(folder, tokenFiles));
  kubeConfig.loadFromString(stringify({ ...source, users }));
  kubeConfig.makePathsAbsolute(folder);
  return kubeConfig;
}

/** One context's connection settings; `undefined` if its cluster is not defined. */
export function readContext(file, source, context) {
  const folder = dirname(file);
  const kubeConfig = readKubeConfig(source, folder);
  kubeConfig.setCurrentContext(context);
  const cluster = kubeConfig.getCurrentCluster();
  if (!cluster) return undefined;
  // client-node allows plain HTTP only with this flag.
  if (cluster.server.startsWith('http:')) cluster.skipTLSVerify = true;
  const current = kubeConfig.getCurrentUser();
  const described = source.clusters.find(({ name }) => name === cluster.name);
  const plugin =
    current?.exec && credentialPlugin(folder, current.exec, described.cluster);
  if (plugin) {
    // Otherwise client-node's own exec authenticator would take precedence.
    delete current.exec;
    kubeConfig.addAuthenticator(plugin);
  }
  if (!current) {
    // Without a user, client-node would also omit the cluster's CA.
    kubeConfig.users = [...kubeConfig.users, { name: '' }];
    kubeConfig.getCurrentContextObject().user = '';
  }
  const user = source.users?.find(({ name }) => name === current?.name)?.user;
  const headers = impersonationHeaders(user);
  return { kubeConfig, server: new URL(cluster.server), headers, plugin };
}

/**
 * Loads every context of a kubeconfig with its connection settings. A context
 * whose cluster is not defined is skipped and reported to `onLeftOut`. At least
 * one context must remain.
 */
export function loadContexts(file, onLeftOut) {
  const text = readKubeconfigText(file);
  try {
    const source = parse(text);
    const contexts = (source?.contexts ?? []).map(({ name }) => String(name));
    if (contexts.length === 0) {
      throw new Problem(`The kubeconfig ${file} has no contexts.`);
    }
    const names = clusterNames(contexts);
    const read = contexts.flatMap((context, i) => {
      const found = readContext(file, source, context);
      if (found) return [{ context, name: names[i], ...found }];
      onLeftOut(
        `skipping context "${context}": ${file} does not define its cluster`,
      );
      return [];
    });
    if (read.length > 0) return read;
    throw new Problem(
      `No context in the kubeconfig ${file} refers to a defined cluster.`,
    );
  } catch (cause) {
    if (cause instanceof Problem) throw cause;
    throw new Problem(
      `${file} is not a kubeconfig: ${cause.message.split('\n')[0]}.`,
      { cause },
    );
  }
}
