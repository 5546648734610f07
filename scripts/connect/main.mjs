import { confirm, InstallError } from '../install/system.mjs';
import { applyChanges, planChanges, readTokens } from './applyObjects.mjs';
import { findRoot, readBackstage } from './backstage.mjs';
import { requireStore } from './backupStore.mjs';
import { checkAccess } from './checkAccess.mjs';
import { chooseCluster, readSaved } from './choices.mjs';
import { buildConfig } from './config.mjs';
import { CONFIG_FILE } from './configFiles.mjs';
import { findDockerfiles } from './dockerfiles.mjs';
import { accountsOf, loadGrants, selectRoles } from './grants.mjs';
import { Kubectl, NoClusterError } from './Kubectl.mjs';
import { isSameServer } from './listedClusters.mjs';
import { buildManifests } from './manifests.mjs';
import { migrateChoices } from './migrateChoices.mjs';
import { findNamespaces } from './namespaces.mjs';
import { notesFor } from './notes.mjs';
import { readOptions, USAGE } from './options.mjs';
import { askAboutBackstage, askAboutCluster, promptFor } from './questions.mjs';
import { requireUntracked, saveFiles } from './saveFiles.mjs';
import {
  planKeys,
  readSecrets,
  SECRETS_FILE,
  tokenVariable,
} from './secrets.mjs';
import { splitConfig } from './splitConfig.mjs';
import { toComment, toYaml } from './toYaml.mjs';
import { offerVelero } from './velero.mjs';

/** The gateway runs only if the file with the Kubernetes plugin's clusters is loaded too. */
function startStep({ cluster, backstage: { listed, lists } }) {
  const listing = listed
    .filter(it => it.name === cluster.name)
    .map(it => it.file);
  const environments = (listing.length > 0 ? listing : lists.kubernetes).map(
    file =>
      /^app-config\.(?!local\.|stateful-apps\.)([\w-]+)\./.exec(file)?.[1],
  );
  const names = [
    ...(environments.every(Boolean) ? environments.slice(0, 1) : []),
    'stateful-apps',
  ];
  return `Start Backstage with the new config, and open /stateful-apps/setup:

  (set -a; . ./${SECRETS_FILE}; BACKSTAGE_ENV=${names.join()} yarn start)

For a deployment, see dist-packages/docs/production.md#deploy-the-config-and-the-secrets.`;
}

/** @returns {undefined} */
function print(text) {
  process.stdout.write(`${text}\n`);
}

/** The context's API server. Printing also works without kubectl or a kubeconfig. */
async function readConnection(kubectl, options) {
  try {
    const { context, cluster } = await kubectl.useContext(options.context);
    const connection = {
      context,
      url: cluster.server.replace(/(?<=:\/\/)[^/]*@|\/+$/g, ''),
      caData: cluster['certificate-authority-data'],
      skipTLSVerify: cluster['insecure-skip-tls-verify'],
    };
    return { connection, kubeconfig: cluster };
  } catch (error) {
    const context = options.context ?? options.choices.name;
    const isPrinting = !options.write && !options.apply && !options.check;
    if (!(error instanceof NoClusterError && isPrinting && context))
      throw error;
    process.stderr.write(`${error.message} The API server is unknown.\n`);
    return { connection: { context } };
  }
}

/** Like `readConnection`, for `--cluster`. It never falls back to the current context, which may be another cluster's. */
async function readNamedConnection(kubectl, options, { saved, backstage }) {
  const { cluster: name } = options;
  const own = saved.clusters.find(it => it.name === name);
  const urls = own
    ? [own.url]
    : backstage.listed.filter(it => it.name === name).map(it => it.url);
  const context = options.context ?? (await kubectl.findContext(urls));
  if (!context) {
    throw new InstallError(
      `No kubectl context is known for the cluster "${name}". Check the name, or add --context.`,
    );
  }
  const found = await readConnection(kubectl, { ...options, context });
  if (
    saved.clusters.find(it => isSameServer(it.url, found.connection.url)) !==
    own
  ) {
    throw new InstallError(
      `The context ${context} does not match what is saved for "${name}". Check --context, or use --name to rename or move a cluster.`,
    );
  }
  return found;
}

/** Decides everything from the options, the repository and the user's answers. Changes nothing. */
async function prepare(kubectl, options) {
  const root = findRoot(process.cwd());
  const stored = readSaved(root);
  const backstage = await readBackstage(root, stored.configChecksum);
  const saved = migrateChoices(stored);
  const dockerfiles = findDockerfiles(root);
  const read = options.cluster ? readNamedConnection : readConnection;
  const { connection, kubeconfig } = await read(kubectl, options, {
    saved,
    backstage,
  });
  const facts = {
    saved,
    options,
    connection,
    kubeconfig,
    backstage,
    dockerfiles,
  };
  const prompt = promptFor(options);
  const choices = await askAboutCluster(facts, prompt);
  const chosen = chooseCluster(
    saved,
    { ...options, choices },
    connection,
    backstage.listed,
  );
  const { cluster } = chosen;
  const all = await askAboutBackstage({ ...facts, ...chosen }, prompt);
  const isOnlyChecking = options.check && !options.write && !options.apply;
  if (!isOnlyChecking) requireStore(all, saved, backstage);
  const namespaces = await findNamespaces(kubeconfig && kubectl, cluster);
  const known = { ...process.env, ...readSecrets(root) };
  const keys = await planKeys(
    known,
    saved.keys,
    all.clusters
      .flatMap(({ features }) => features)
      .filter(feature => !backstage.keys[feature]),
  );
  all.keys = keys.keys;
  const roles = selectRoles(loadGrants(), cluster, namespaces);
  const objects = buildManifests(cluster, roles);
  const header = `RBAC for the cluster ${cluster.name}, written by connect.mjs.
Requires the namespace ${cluster.serviceAccountNamespace}.`;
  const split = splitConfig(buildConfig(all, backstage), backstage);
  return {
    ...{ split, namespaces, kubeconfig, dockerfiles },
    ...{ root, cluster, all, backstage, known, keys, roles, objects },
    manifests: toComment(header) + objects.map(toYaml).join('---\n'),
    notes: [
      ...notesFor({ ...facts, ...chosen, all, split, namespaces }),
      // Only --apply is sure to reach the cluster.
      ...(await offerVelero(options.apply && kubectl, cluster)),
    ],
  };
}

const mergeStep = ({ manual }) =>
  Object.keys(manual).length > 0 &&
  `Config to merge by hand:\n\n${toYaml(manual).trimEnd()}`;

/** @returns {undefined} */
function printYaml({ manifests, split, notes }) {
  const closing =
    'Nothing was changed. Add --write to save the files, or --apply to also apply them.';
  process.stdout.write(
    [
      `${manifests}---`,
      toComment(CONFIG_FILE) + toYaml(split.generated),
      toComment(
        [mergeStep(split), ...notes, closing].filter(Boolean).join('\n\n'),
      ),
    ].join('\n'),
  );
}

/** Brings the cluster up to date, and returns the tokens by variable. */
async function apply(kubectl, plan, { yes }) {
  const { cluster, roles, objects, notes, known } = plan;
  const accounts = accountsOf(roles);
  const saved = accounts.flatMap(it => known[tokenVariable(cluster, it)] ?? []);
  print(`Cluster ${cluster.name}, API server ${cluster.url}\n`);
  const changes = await planChanges(kubectl, cluster, objects, saved);
  print(changes.lines.join('\n') || 'The cluster is up to date.');
  if (changes.lines.length > 0) {
    if (!yes && !process.stdin.isTTY) {
      throw new InstallError(
        'Nothing was changed: there is no terminal to confirm on. Add --yes to apply the changes.',
      );
    }
    if (!yes) notes.forEach(note => print(`\n${note}`));
    if (!yes && !(await confirm())) {
      throw new InstallError('Cancelled. Nothing was changed.');
    }
    await applyChanges(kubectl, changes);
  }
  const tokens = await readTokens(kubectl, cluster, accounts);
  return Object.fromEntries(
    accounts.map((it, index) => [tokenVariable(cluster, it), tokens[index]]),
  );
}

/** Saves the files, and returns what remains to do. */
function write(plan, tokens) {
  const { root, backstage, keys, notes, split } = plan;
  const written = saveFiles(root, {
    ...plan,
    config: backstage.isConfigEdited ? undefined : split.generated,
    secrets: { ...keys.generated, ...tokens },
  });
  const lines = written.map(path => `write    ${path}`);
  print(`\n${lines.join('\n') || 'The files are up to date.'}`);
  const newKeys = Object.keys(keys.generated).join(' and ');
  return [
    newKeys &&
      `Warning: copy ${newKeys} from ${SECRETS_FILE} to your secret store now. A backup cannot be restored without its key.`,
    mergeStep(split),
    ...notes,
    tokens
      ? startStep(plan)
      : 'The cluster was not changed. Run connect with --apply to apply the manifests and save the tokens. If your GitOps tool has applied them, that only saves the tokens.',
  ].filter(Boolean);
}

async function connect(args) {
  const options = readOptions(args);
  if (options.help) return print(USAGE);
  const kubectl = new Kubectl(options.kubeconfig);
  const plan = await prepare(kubectl, options);
  const isWriting = options.write || options.apply;
  if (!isWriting && !options.check) return printYaml(plan);
  if (isWriting && plan.keys.error) throw plan.keys.error;
  if (isWriting) requireUntracked(plan.root);

  const tokens = options.apply
    ? await apply(kubectl, plan, options)
    : undefined;
  // Printed before the check, so that its failure cannot hide a new key.
  if (isWriting) write(plan, tokens).forEach(step => print(`\n${step}`));
  if (!options.apply && !options.check) return 0;
  const { cluster, known } = plan;
  print(`\nAccess in cluster ${cluster.name}, API server ${cluster.url}:\n`);
  const secrets = { ...known, ...tokens };
  const result = await checkAccess(kubectl, plan, secrets);
  print(result.report);
  return result.isPassed ? 0 : 1;
}

/** Runs the command, and returns the exit code. */
export async function main(args) {
  try {
    return (await connect(args)) ?? 0;
  } catch (error) {
    // A system error, such as EACCES, names its cause and its file.
    const isExpected = error instanceof InstallError || error.syscall;
    process.stderr.write(`\n${isExpected ? error.message : error.stack}\n`);
    return 1;
  }
}
