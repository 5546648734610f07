import {
  COPY_BACKUPS,
  isStoreChanged,
  lacksLocation,
  LOCATION_NOTE,
  OWN_STORE,
} from './backupStore.mjs';
import { allowsFeatures, isListed, mayHideClusters } from './config.mjs';
import { BASE_FILE, CONFIG_FILE, isDeployed } from './configFiles.mjs';
import { isSameServer } from './listedClusters.mjs';
import { OWNER_LABEL } from './manifests.mjs';
import {
  isPattern,
  matchesNamespace,
  probedNamespaces,
} from './namespaces.mjs';
import { teamNotes } from './teams.mjs';
import { hasWrites, veleroNamespacesOf } from './velero.mjs';

function accessNote(backstage, all) {
  const fix = 'Run connect with --admin-groups <group> --write.';
  if (backstage.leavesAllToPolicy && !allowsFeatures(all, backstage)) {
    return 'Warning: your backend has the allow-all policy, and your config sets statefulApps.access to policy. Creation, repairs and backups therefore stay disabled. Remove that key.';
  }
  if (backstage.hasAdmins || backstage.leavesAllToPolicy) return undefined;
  if (!allowsFeatures(all, backstage)) {
    return `Warning: your backend has the allow-all policy, and no administrators are set. Creation, repairs and backups therefore stay disabled. ${fix}`;
  }
  if (all.accessRules) {
    return (
      !all.adminGroups?.length &&
      `Warning: no administrators are set (statefulApps.access.adminGroups is empty). Owners can operate their apps. Whatever your permission policy allows, no user can download backups, create apps or operate an app without an owner. ${fix} If your permission policy decides all that, use --no-access-rules.`
    );
  }
  if (backstage.policy !== 'unknown') return undefined;
  return all.accessRules === false
    ? `Warning: --no-access-rules leaves all to your permission policy. If that allows by default, every user can operate every app and download its backups. ${fix}`
    : `No administrators are set. If your permission policy allows by default, only owners can operate an app, and no user can download backups. ${fix} If your policy decides all that, use --no-access-rules.`;
}

function permissionNote({ hasPermissions }, { enablePermissions }, split) {
  const isOwn = split.omitted.some(it => it.path[0] === 'permission');
  if (hasPermissions || enablePermissions || isOwn) return undefined;
  return split.generated.permission
    ? 'The config sets permission.enabled, so every plugin enforces your permission policy. To prevent that, use --no-enable-permissions.'
    : 'Logs, creation, repairs and backups require permission.enabled. Unless your config sets it, run connect with --enable-permissions.';
}

/** How the cluster relates to those of the Kubernetes plugin, if that needs attention. */
function listingNote(cluster, backstage) {
  const { listed, lists } = backstage;
  const { name, url } = cluster;
  const twins = listed.filter(it => isSameServer(it.url, url));
  if (twins.length > 0 && !twins.some(it => it.name === name)) {
    return `Warning: ${twins[0].file} lists ${url} as "${twins[0].name}", not "${name}". Run connect with --name and that name.`;
  }
  if (!isListed(cluster, backstage)) {
    return (
      lists.kubernetes.length > 0 &&
      `Your config files do not list "${name}", so it is added for this plugin only. If Backstage has the cluster under another name, run connect with that --name, or its apps appear twice.`
    );
  }
  const other =
    url && twins.length === 0 && listed.find(it => it.name === name && it.url);
  return (
    other &&
    `Warning: ${other.file} has another address for "${name}" than ${url}, and Backstage sends the tokens there. If that is another cluster, choose another --name.`
  );
}

/** The gateway starts only if the Kubernetes plugin has a config. */
function kubernetesNote(all, backstage, { generated }) {
  const { lists, files, isConfigEdited } = backstage;
  if (generated.kubernetes || all.clusters.some(it => it.listed))
    return undefined;
  if (lists.kubernetes.length === 0) {
    return (
      mayHideClusters(all, backstage) &&
      'Warning: this folder is no Backstage repository, so the clusters of the Kubernetes plugin are unknown. If it has this cluster, add --listed --name <cluster>. If it has no config at all, add --no-listed, or the gateway does not start.'
    );
  }
  return (
    !isConfigEdited &&
    !files.some(it => isDeployed(it) && lists.kubernetes.includes(it.name)) &&
    `The gateway starts only where the Kubernetes plugin's config in ${lists.kubernetes.join(' or ')} is loaded. For other environments, set kubernetes.serviceLocatorMethod and clusterLocatorMethods in ${BASE_FILE}.`
  );
}

/** The choices that the user's files overrule. Defaults and the list of `mergeNote` need no note. */
const overruledNotes = ({ omitted }) =>
  omitted
    .filter(({ path }) => /^(statefulApps|permission)$/.test(path[0]))
    .filter(({ value }) => value.length !== 0)
    .map(
      ({ path, file }) =>
        `Warning: ${file.name} sets ${path.join('.')}, so connect does not write its own value.${
          file.name === BASE_FILE
            ? ''
            : ` For the environments without that file, set the key in ${BASE_FILE}.`
        }`,
    );

function mergeNote(backstage, { manual, omitted }) {
  const { lists, keys, isConfigEdited, isHandwritten } = backstage;
  const places = Object.keys(manual).map(section => {
    const files =
      isHandwritten && section === 'statefulApps'
        ? lists.statefulApps
        : omitted.filter(it => it.path[0] === section).map(it => it.file.name);
    return `"${section}" in ${[...new Set(files)].join(' and ')}`;
  });
  if (places.length === 0) return undefined;
  return [
    isConfigEdited
      ? `${CONFIG_FILE} was edited, so connect leaves it alone. Merge the printed config into it.`
      : `Backstage does not merge lists, so merge the printed config by hand into ${places.join(', and ')}.`,
    manual.statefulApps?.watch &&
      'Warning: a cluster or namespace that statefulApps.watch.clusters omits is not shown or backed up.',
    (keys.repair || keys.backups) && 'Keep your existing backup keys.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Some features have one switch for all clusters. */
function sharedNote({ clusters }, feature, effect) {
  const unasked = clusters.filter(
    ({ features }) =>
      features.includes('repair') && !features.includes(feature),
  );
  return (
    unasked.length > 0 &&
    clusters.some(it => it.features.includes(feature)) &&
    `Warning: the feature ${feature} applies to every cluster with repairs, so apps in ${unasked.map(it => it.name).join(', ')} ${effect} too.`
  );
}

/** Without `--add`, `--features` replaces the saved list. */
function droppedNote({ name, features }, previous) {
  const dropped = previous?.features.filter(it => !features.includes(it));
  return (
    dropped?.length > 0 &&
    `Warning: "${name}" loses ${dropped.join(', ')}, because --features replaces the saved list. To keep all, run connect with --add --features ${[...features, ...dropped]}.`
  );
}

/** What the user must know or do, besides applying the manifests. */
export function notesFor({
  cluster,
  previous,
  saved,
  all,
  backstage,
  kubeconfig,
  split,
  namespaces,
  dockerfiles,
}) {
  const has = feature => cluster.features.includes(feature);
  const formerHome = previous?.serviceAccountNamespace;
  return [
    droppedNote(cluster, previous),
    sharedNote(all, 'snapshots', 'can get a schedule'),
    sharedNote(all, 'restore-tests', 'are tested'),
    has('volumes') &&
      "Warning: the feature volumes lets the repair ServiceAccount change every PersistentVolume. Its token's holder can take any tenant's volume.",
    saved.keys?.backups &&
      all.backupStore !== OWN_STORE &&
      isStoreChanged(saved, all) &&
      `Warning: the backup store changes. ${
        saved.backupStore || backstage.hasStore
          ? 'Existing backups are not listed until you copy their files to the new store.'
          : COPY_BACKUPS
      }`,
    lacksLocation(all, backstage) && LOCATION_NOTE,
    has('velero') &&
      `If Velero's bucket is behind a Service or a private address, its apps read Unknown until you state where it is:\n\n  kubectl -n ${veleroNamespacesOf(cluster)} annotate backupstoragelocation <name> stateful-apps.io/copy-location=<node, storage or remote>`,
    hasWrites(cluster) &&
      (cluster.skipTLSVerify || cluster.url?.startsWith('http:')) &&
      "Warning: the context does not verify the API server's certificate. Unless the server is on loopback, the gateway then refuses creation, repairs and backups.",
    ...['proxy-url', 'tls-server-name'].map(
      key =>
        kubeconfig?.[key] &&
        `Warning: Backstage has no equivalent of the context's ${key}. It must reach and verify ${cluster.url} without it.`,
    ),
    formerHome &&
      formerHome !== cluster.serviceAccountNamespace &&
      `The ServiceAccounts in ${formerHome} keep their access. When Backstage has the new tokens, run:\n\n  kubectl delete -A -l ${OWNER_LABEL}=${formerHome} rolebindings,clusterrolebindings,clusterroles,secrets,serviceaccounts`,
    previous &&
      previous.name !== cluster.name &&
      `Warning: "${previous.name}" is renamed to "${cluster.name}". Its history stays under the old name. Update the annotations and rules that name it: apps keep their backups once Backstage has no cluster and no statefulApps setting with the old name. Its variables do not change.`,
    !cluster.readAll &&
      'Only the apps of the listed namespaces are shown for this cluster. To show all, add --read-all.',
    ...probedNamespaces(cluster)
      .filter(
        it =>
          isPattern(it) &&
          !namespaces.some(name => matchesNamespace([it], name)),
      )
      .map(it => `Warning: no namespace matches ${it} yet.`),
    probedNamespaces(cluster).some(isPattern) &&
      'Run connect with --apply again for each new namespace that matches a pattern. That only adds RoleBindings, so Backstage needs no restart.',
    has('repair') &&
      backstage.hasTemporaryDatabase &&
      'Repairs stay disabled while the database is in memory or embedded, as in app-config.yaml. Use a PostgreSQL server, or set backend.database to { client: better-sqlite3, connection: { directory: <folder> } }.',
    ...dockerfiles.map(
      ({ path, text }) =>
        !(text && all.dockerfile) &&
        all.dockerfile !== false &&
        `The start command in ${path} omits ${CONFIG_FILE}. ${
          text
            ? 'Run connect with --dockerfile to add it.'
            : 'Copy that file into the image, and add it with --config.'
        }`,
    ),
    ...backstage.problems.map(it => `Warning: ${it}, so it is ignored.`),
    ...teamNotes(cluster, all, backstage),
    listingNote(cluster, backstage),
    kubernetesNote(all, backstage, split),
    ...overruledNotes(split),
    mergeNote(backstage, split),
    permissionNote(backstage, all, split),
    accessNote(backstage, all),
  ].filter(Boolean);
}
