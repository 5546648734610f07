import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InstallError, readJson } from '../install/system.mjs';
import { isStoreChanged } from './backupStore.mjs';
import { isSameServer } from './listedClusters.mjs';
import {
  isPattern,
  matchesNamespace,
  probedNamespaces,
} from './namespaces.mjs';
import {
  parseFeatures,
  parseNamespaces,
  requireNamespace,
} from './options.mjs';
import { hasWrites } from './velero.mjs';

export const FOLDER = 'stateful-apps-setup';
export const CHOICES_FILE = `${FOLDER}/choices.json`;

/** A cluster's name as part of a file name or, in capitals, of a variable. A rename keeps it. */
export const slugOf = ({ name, slug = name }) =>
  slug
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join('-') ?? '';

/** The saved choices of all clusters. The file may have been edited. */
export function readSaved(root) {
  const file = join(root, CHOICES_FILE);
  const saved = existsSync(file) ? readJson(file) : { clusters: [] };
  const isValid = cluster =>
    typeof cluster?.name === 'string' &&
    typeof cluster.url === 'string' &&
    typeof cluster.serviceAccountNamespace === 'string' &&
    Array.isArray(cluster.namespaces) &&
    Array.isArray(cluster.features);
  if (!Array.isArray(saved.clusters) || !saved.clusters.every(isValid)) {
    throw new InstallError(
      `${CHOICES_FILE} is damaged: each entry of "clusters" requires name, url, serviceAccountNamespace, namespaces and features. Restore the file from Git.`,
    );
  }
  const clusters = saved.clusters.map(cluster => ({
    ...cluster,
    serviceAccountNamespace: requireNamespace(
      cluster.serviceAccountNamespace,
      CHOICES_FILE,
    ),
    namespaces: parseNamespaces(cluster.namespaces, CHOICES_FILE),
    features: parseFeatures(cluster.features, CHOICES_FILE),
    ...(cluster.veleroNamespace && {
      veleroNamespace: requireNamespace(cluster.veleroNamespace, CHOICES_FILE),
    }),
    ...(cluster.chartSecrets && {
      chartSecrets: parseNamespaces([cluster.chartSecrets], CHOICES_FILE),
    }),
    ...(cluster.healthNamespaces && {
      healthNamespaces: parseNamespaces(
        [cluster.healthNamespaces],
        CHOICES_FILE,
      ),
    }),
  }));
  return { ...saved, clusters };
}

/** Context names differ between users, so the API server identifies a saved cluster. */
export function findSaved(clusters, { context, url }, name) {
  const sameServer = clusters.find(it => isSameServer(it.url, url));
  const sameName = clusters.find(it => it.name === (name ?? context));
  if (sameServer && name && sameName && sameName !== sameServer) {
    throw new InstallError(
      `${url} is already saved as "${sameServer.name}", and "${name}" is another cluster. Check --context and --name.`,
    );
  }
  if (!sameServer && sameName && url && !name) {
    throw new InstallError(
      `"${context}" is saved with the API server ${sameName.url}, but this context has ${url}. For another cluster, choose a --name. If the cluster has moved, confirm that with --name ${context}.`,
    );
  }
  return sameServer ?? sameName;
}

function validate(cluster, others) {
  const { name, namespaces, features, serviceAccountNamespace } = cluster;
  const refuse = message => {
    throw new InstallError(message);
  };
  if (
    namespaces.length === 0 &&
    ((!cluster.readAll && !cluster.healthNamespaces?.length) ||
      hasWrites(cluster))
  ) {
    const known = others.map(it => `${it.name} at ${it.url}`).join(', ');
    refuse(
      `No namespaces are given or saved for "${name}". List the namespaces of your apps, as in --namespaces consul,course.${known && ` Saved clusters: ${known}.`}`,
    );
  }
  if (probedNamespaces(cluster).some(isPattern) && !cluster.readAll) {
    refuse(
      'A pattern requires --read-all, because Backstage would not see a new namespace without it. Add that option, or list exact names.',
    );
  }
  const twin = others.find(
    it => slugOf(it) === slugOf(cluster) || it.name === name,
  );
  if (twin || !slugOf(cluster) || name.includes('$')) {
    refuse(
      `The name "${name}" ${
        twin
          ? `would share its variables with "${twin.name}"`
          : 'cannot be used in variables'
      }. Choose another with --name.`,
    );
  }
  const extension = features.find(it =>
    ['snapshots', 'restore-tests', 'volumes'].includes(it),
  );
  if (extension && !features.includes('repair')) {
    refuse(
      `The feature ${extension} extends repair. Add repair to --features.`,
    );
  }
  if (cluster.appSecrets && !features.includes('create')) {
    refuse(
      '--app-secrets reads Secrets with the ServiceAccount that creates apps. Add create to --features, or use --no-app-secrets.',
    );
  }
  const unrepaired = cluster.chartSecrets?.find(
    it => !features.includes('repair') || !matchesNamespace(namespaces, it),
  );
  if (unrepaired) {
    refuse(
      `--chart-secrets reads Secrets with the ServiceAccount that repairs apps. Add repair to --features and ${unrepaired} to --namespaces, or use --chart-secrets none.`,
    );
  }
  if (!features.includes('create') && !features.includes('repair')) return;
  if (matchesNamespace(namespaces, serviceAccountNamespace)) {
    refuse(
      `Creation and repairs are refused in ${serviceAccountNamespace}, the ServiceAccounts' own namespace: either could use the other accounts. Exclude it from --namespaces, or choose another --service-account-namespace.`,
    );
  }
  if (namespaces.includes('kube-system')) {
    refuse(
      'Creation and repairs are refused in kube-system: its ServiceAccounts control the whole cluster. Remove it from --namespaces.',
    );
  }
}

/** A group that was allowed in all namespaces gets none that is added later. */
function pinCreators(cluster) {
  const creators = cluster.creators?.flatMap(it =>
    it.namespace
      ? it
      : cluster.namespaces.map(namespace => ({ ...it, namespace })),
  );
  return creators ? { ...cluster, creators } : cluster;
}

/** A namespace that a pattern covers is not added, so that the config stays the same. */
function addTo(previous, { namespaces = [], features = [], ...choices }) {
  const lists = {
    ...choices,
    healthNamespaces: choices.healthNamespaces?.filter(
      it => !matchesNamespace(probedNamespaces(previous), it),
    ),
  };
  const merged = ['healthNamespaces', 'chartSecrets', 'creators', 'owners']
    .filter(name => lists[name])
    .map(name => {
      const all = new Map(
        [...(previous[name] ?? []), ...lists[name]].map(it => [
          JSON.stringify(it),
          it,
        ]),
      );
      return [name, all.size > 0 ? [...all.values()] : previous[name]];
    });
  const added = namespaces.filter(
    it => !matchesNamespace(previous.namespaces, it),
  );
  return {
    namespaces: parseNamespaces([...previous.namespaces, ...added]),
    features: parseFeatures([...previous.features, ...features]),
    ...Object.fromEntries(merged),
  };
}

/**
 * Merges the command line into the saved choices.
 *
 * @returns the chosen cluster, how it was saved before, and the choices of all clusters.
 */
export function chooseCluster(
  saved,
  options,
  { context, ...connection },
  listed = [],
) {
  const { choices, backupStore = saved.backupStore } = options;
  const previous = findSaved(
    saved.clusters,
    { context, url: connection.url },
    choices.name,
  );
  const twins = listed.filter(it => isSameServer(it.url, connection.url));
  const cluster = {
    name: (twins.find(it => it.name === context) ?? twins[0])?.name ?? context,
    namespaces: [],
    features: [],
    serviceAccountNamespace: 'backstage',
    // `migrateChoices` converts a cluster without this key.
    ...(previous ? pinCreators(previous) : { dedicated: true }),
    ...choices,
    ...(options.add && previous && addTo(pinCreators(previous), choices)),
    ...connection,
  };
  // --add must not hide the namespaces that the Kubernetes plugin's credential shows.
  const wasVisible =
    options.add && !previous && listed.some(it => it.name === cluster.name);
  if (wasVisible || probedNamespaces(cluster).some(isPattern))
    cluster.readAll ??= true;
  if (previous && previous.name !== cluster.name)
    cluster.slug = slugOf(previous);
  validate(
    cluster,
    saved.clusters.filter(it => it !== previous),
  );
  const clusters = previous
    ? saved.clusters.map(it => (it === previous ? cluster : it))
    : [...saved.clusters, cluster];
  // `watch` would hide the other clusters, and limit nothing in these.
  const watch = clusters.every(it => it.readAll) ? undefined : saved.watch;
  const all = { ...saved, backupStore, watch, clusters };
  // The saved location is a statement about the saved store.
  if (isStoreChanged(saved, all)) delete all.backupLocation;
  return { cluster, previous, all };
}
