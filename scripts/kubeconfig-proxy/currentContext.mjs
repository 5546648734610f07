import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { Problem } from '../lib/Problem.mjs';
import { clusterNames } from './clusterNames.mjs';
import { readContext, readKubeconfigText } from './loadContexts.mjs';

/** The files that kubectl reads. Like kubectl, it skips missing ones in `KUBECONFIG`. */
export function kubeconfigFiles(env = process.env) {
  const listed = (env.KUBECONFIG ?? '')
    .split(delimiter)
    .filter(Boolean)
    .map(file => resolve(env.INIT_CWD ?? '.', file));
  if (listed.length === 0) return [join(homedir(), '.kube', 'config')];
  return listed.some(existsSync) ? listed.filter(existsSync) : listed;
}

function readSource(file) {
  const text = readKubeconfigText(file);
  try {
    return { ...parse(text), file };
  } catch (cause) {
    const [reason] = cause.message.split('\n');
    throw new Problem(`${file} is not a kubeconfig: ${reason}.`, { cause });
  }
}

/**
 * Loads only the current context, so no other context's credential plugin runs.
 * As in kubectl, the first file that defines a name wins.
 */
export function loadCurrentContext(files) {
  const sources = files.map(readSource);
  const where = files.join(', ');
  const current = sources.map(it => it['current-context']).find(Boolean);
  if (!current) {
    throw new Problem(
      `No current context is set in ${where}. Run "kubectl config use-context <name>".`,
    );
  }
  const find = (section, name) => {
    for (const { [section]: entries, file } of sources) {
      const entry = entries?.find?.(it => it?.name === name);
      if (entry) return { entry, file };
    }
    return undefined;
  };
  const context = find('contexts', current)?.entry;
  const cluster = find('clusters', context?.context?.cluster);
  if (!cluster?.entry.cluster?.server) {
    throw new Problem(
      `The current context "${current}" or its cluster is not defined in ${where}.`,
    );
  }
  const user = find('users', context.context.user);
  // Paths are relative to the file that has them, and the user may be in another.
  const settings = { ...cluster.entry.cluster };
  settings['certificate-authority'] &&= resolve(
    dirname(cluster.file),
    settings['certificate-authority'],
  );
  const source = {
    contexts: [context],
    clusters: [{ ...cluster.entry, cluster: settings }],
    users: user ? [user.entry] : [],
  };
  const name = String(current);
  return {
    context: name,
    name: clusterNames([name])[0],
    ...readContext((user ?? cluster).file, source, current),
  };
}
