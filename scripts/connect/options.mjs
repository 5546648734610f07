import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { InstallError } from '../install/system.mjs';
import { parseLocation, parseStore } from './backupStore.mjs';

export const USAGE = `Usage: node connect.mjs --namespaces <list> [options]

Prints the RBAC objects and the Backstage config for one cluster, as YAML.
Options that you omit keep their saved values.

  --context <name>        kubectl context; default: the current one
  --kubeconfig <file>     default: the one that kubectl uses
  --cluster <name>        selects the context by the cluster's name in Backstage
  --name <name>           names or renames the cluster; default: the name that
                          Backstage has for its API server, else the context
  --[no-]listed           whether the Kubernetes plugin has a cluster of this
                          name; default: read from your config files
  --namespaces <list>     names or patterns; where apps are probed and operated
  --health-namespaces <list>   where apps are only probed, without a write role
  --[no-]read-all         shows the apps of all namespaces; default with patterns
  --add                   adds to the saved lists
  --features <list>       create, repair, backups, snapshots, restore-tests,
                          volumes, velero, or none (default)
  --velero-namespace <name>    where Velero runs; default: velero
  --creators <list>       who may create apps: <group>, <group>=<namespace>,
                          * for all users, or none (default: administrators)
                          Example: --creators team-shop=shop
  --namespace-owners <list>    <namespace>=<group>, or none
                          Example: --namespace-owners shop=team-shop
  --prometheus <source>   a URL, <namespace>/<service>[:<port>], or none
  --backup-store <store>  required for backups: an absolute directory,
                          s3://<bucket>[/<path>], own (you set it), or none
  --backup-location <where>    where a directory or a private bucket is: node,
                          storage (in the cluster), remote (outside), or none
  --[no-]port-forward     lets probes reach Consul with ACLs or mTLS
  --[no-]app-secrets      uses the ACL token and CA of created Consul clusters;
                          default with create
  --chart-secrets <list>  the namespaces in which the ACL token and CA of Consul's
                          Helm chart are used, or none; requires repair there
  --service-account-namespace <name>   default: backstage

For all clusters:

  --admin-groups <list>      who may do everything; owners operate their own apps
  --no-access-rules          leaves all decisions to your permission policy
  --template-owner <group>   owns the templates; default: the administrators
  --[no-]owners-from-labels  derives owners from backstage.io/kubernetes-id, and
                             so trusts everyone who can register an entity
  --[no-]enable-permissions  sets permission.enabled, which affects every plugin
  --[no-]dockerfile          adds the config file to the Dockerfile's CMD

  --write     saves the manifests, the config and your choices; asks nothing
  --apply     also shows a diff, asks, applies it, saves the tokens and checks
  --check     tests each ServiceAccount's access; exits with 1 on failure
  --yes, -y   asks nothing
  --help, -h  shows this text`;

const FEATURES = [
  'create',
  'repair',
  'backups',
  'snapshots',
  'restore-tests',
  'volumes',
  'velero',
];
const SYNONYMS = new Map([
  ['creation', 'create'],
  ['repairs', 'repair'],
  ['backup', 'backups'],
  ['snapshot', 'snapshots'],
  ['restore-test', 'restore-tests'],
  ['restoretests', 'restore-tests'],
  ['volume', 'volumes'],
]);

const LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

const text = { type: 'string' };
const list = { type: 'string', multiple: true };
const flag = { type: 'boolean' };

/** @type {Record<string, any>} */
const OPTIONS = {
  context: text,
  kubeconfig: text,
  name: text,
  cluster: text,
  listed: flag,
  add: flag,
  'read-all': flag,
  'admin-groups': list,
  'admin-group': list,
  'access-rules': flag,
  'owners-from-labels': flag,
  'enable-permissions': flag,
  dockerfile: flag,
  namespaces: list,
  namespace: { ...list, short: 'n' },
  'health-namespaces': list,
  creators: list,
  'namespace-owners': list,
  'template-owner': text,
  features: list,
  feature: list,
  prometheus: text,
  'velero-namespace': text,
  'backup-store': text,
  'backup-location': text,
  'service-account-namespace': text,
  'port-forward': flag,
  'app-secrets': flag,
  'chart-secrets': list,
  write: flag,
  apply: flag,
  check: flag,
  yes: { ...flag, short: 'y' },
  help: { ...flag, short: 'h' },
};

function parse(args) {
  try {
    /** @type {{ values: Record<string, any>, tokens?: any[] }} */
    const { values, tokens } = parseArgs({
      args,
      options: OPTIONS,
      allowNegative: true,
      allowPositionals: true,
      tokens: true,
    });
    // The shell splits `--namespaces a, b` into two arguments.
    let last;
    for (const token of tokens) {
      if (token.kind === 'option') last = token.name;
      if (token.kind !== 'positional') continue;
      if (!OPTIONS[last]?.multiple) throw new Error('Unexpected argument');
      values[last].push(token.value);
    }
    for (const name of ['namespace', 'feature', 'admin-group'].filter(
      it => values[it],
    )) {
      values[`${name}s`] = [...(values[`${name}s`] ?? []), ...values[name]];
    }
    return values;
  } catch (error) {
    const [cause] = error.message.split(/\.(\s|$)/);
    throw new InstallError(`${cause}.\n\n${USAGE}`);
  }
}

const words = values =>
  values
    .join(',')
    .toLowerCase()
    .split(/[\s,;]+/)
    .filter(Boolean);

const quote = value => JSON.stringify(value.slice(0, 80));

export function requireNamespace(name, source) {
  if (LABEL.test(name)) return name;
  throw new InstallError(
    `${source}: ${quote(name)} is not a namespace name. Use letters, digits and hyphens.`,
  );
}

export function parseNamespaces(values, source = '--namespaces') {
  const names = words(values).map(name =>
    LABEL.test(name.replaceAll('*', 'x'))
      ? name
      : requireNamespace(name, source),
  );
  return [...new Set(names)].sort();
}

const GROUP = /^(?:(group|user):)?(?:([\w.-]+)\/)?([\w.@+-]+)$/;

/** Groups or users as full entity references. */
export function parseGroups(values, source = '--admin-groups') {
  const refs = words(values).map(word => {
    const [, kind = 'group', namespace = 'default', name] =
      GROUP.exec(word) ?? [];
    if (name) return `${kind}:${namespace}/${name}`;
    throw new InstallError(
      `${source}: ${quote(word)} is not a group. Write it as platform or group:default/platform.`,
    );
  });
  return [...new Set(refs)];
}

/** A list of `left=right`, in which `none` is the empty list. */
function parsePairs(values, source) {
  const pairs = words([values.join(' ').replace(/\s*=\s*/g, '=')]);
  // An unset shell variable must not remove the saved list.
  if (pairs.length === 0)
    throw new InstallError(
      `${source} is empty. Use none to remove the saved list.`,
    );
  return pairs.join() === 'none' ? [] : pairs.map(it => it.split(/=(.*)/, 2));
}

/** A group with a namespace or pattern. Neither may be empty. */
function parseAssignment(group, namespace, source) {
  if (!group || namespace === '')
    throw new InstallError(
      `${source}: each = requires a group and a namespace.`,
    );
  return {
    group:
      group === '*' && source === '--creators'
        ? group
        : parseGroups([group], source)[0],
    ...(namespace && { namespace: parseNamespaces([namespace], source)[0] }),
  };
}

export function parseCreators(values) {
  const pairs = parsePairs(values, '--creators');
  const unclear = pairs.find(
    (it, index) => it.length === 1 && pairs[index - 1]?.length === 2,
  );
  if (unclear)
    throw new InstallError(
      `--creators: ${quote(unclear[0])} could be a group or a namespace. Write <group>=<namespace> for each namespace, and put other groups first.`,
    );
  return pairs.map(([group, namespace]) =>
    parseAssignment(group, namespace, '--creators'),
  );
}

const withoutOmitted = object =>
  Object.fromEntries(
    Object.entries(object).filter(([, value]) => value !== undefined),
  );

export function parseFeatures(values, source = '--features') {
  const names = words(values).map(name => SYNONYMS.get(name) ?? name);
  if (names.join() === 'none') return [];
  const unknown = names.find(name => !FEATURES.includes(name));
  if (!unknown) return FEATURES.filter(name => names.includes(name));
  throw new InstallError(
    `${source}: ${quote(unknown)} is not a feature. Use ${FEATURES.join(', ')}, or only none. Reading and probing are always included.`,
  );
}

/** `<namespace>/<service>`, also as kubectl writes it, or the Service's DNS name. */
const SERVICE = [
  /^(?<namespace>[^/]+)\/(?:(?:svc|services?)\/)?(?:(?<scheme>https?):)?(?<name>[^/:]+)(?::(?<port>[^/:]+))?$/,
  /^(?<name>[^.]+)\.(?<namespace>[^.]+)\.svc(?:\.[^/:]+)?(?::(?<port>[^/:]+))?$/,
];

/** The value of `usage.prometheus`. Errors omit the text, which may hold a password. */
function parsePrometheus(value) {
  if (/^https?:\/\//i.test(value) && URL.canParse(value)) {
    const { origin, pathname, username, password, search } = new URL(value);
    if (!username && !password && !search && !pathname.includes('$')) {
      return { url: origin + pathname.replace(/\/+$/, '') };
    }
    throw new InstallError(
      '--prometheus: the URL must have no credentials, query or variable. For a token, see dist-packages/docs/install.md#add-your-own-settings.',
    );
  }
  const match = SERVICE.map(it => it.exec(value.toLowerCase())).find(Boolean);
  const {
    namespace = '',
    name = '',
    scheme,
    port = '9090',
  } = { ...match?.groups };
  const number = /^\d+$/.test(port) ? Number(port) : undefined;
  if (
    [namespace, name, port].every(part => LABEL.test(part)) &&
    !/^(svc|services?)$/.test(namespace) &&
    (number === undefined || (number > 0 && number < 65_536))
  ) {
    return { service: { namespace, name, port: number ?? port, scheme } };
  }
  throw new InstallError(
    '--prometheus must be a URL that starts with https:// or http://, or a Service such as monitoring/prometheus:9090.',
  );
}

export function parseName(value) {
  // Backstage would expand `${…}` in the config.
  if (/^[^$\p{Cc}]{1,200}$/u.test(value) && /[a-z0-9]/i.test(value)) {
    return value;
  }
  throw new InstallError(
    '--name must have a letter or digit, at most 200 characters and no "$".',
  );
}

/**
 * Parses the command line. In `choices`, an omitted option is absent and
 * `none` is `null`, so that only the latter replaces a saved value.
 */
export function readOptions(args) {
  const values = parse(args);
  const given = (name, read) => {
    const value = values[name];
    if (value === undefined) return undefined;
    return read(typeof value === 'string' ? value.trim() : value);
  };
  const orNone = read => value => (/^none$/i.test(value) ? null : read(value));
  const namespacesOrNone = name =>
    given(name, names =>
      parseNamespaces(
        parsePairs(names, `--${name}`).map(it => it.join('=')),
        `--${name}`,
      ),
    );
  const choices = {
    name: given('name', parseName) ?? given('cluster', parseName),
    namespaces: given('namespaces', parseNamespaces),
    features: given('features', names => {
      // An unset shell variable must not remove the saved features.
      if (words(names).length > 0) return parseFeatures(names);
      throw new InstallError(
        '--features is empty. List the features, or use none to remove them all.',
      );
    }),
    prometheus: given('prometheus', orNone(parsePrometheus)),
    veleroNamespace: given('velero-namespace', name =>
      requireNamespace(name.toLowerCase(), '--velero-namespace'),
    ),
    healthNamespaces: namespacesOrNone('health-namespaces'),
    chartSecrets: namespacesOrNone('chart-secrets'),
    creators: given('creators', parseCreators),
    owners: given('namespace-owners', pairs =>
      parsePairs(pairs, '--namespace-owners').map(([namespace, group]) =>
        parseAssignment(group, namespace, '--namespace-owners'),
      ),
    ),
    readAll: values['read-all'],
    listed: values.listed,
    portForward: values['port-forward'],
    appSecrets: values['app-secrets'],
    serviceAccountNamespace: given('service-account-namespace', name =>
      requireNamespace(name.toLowerCase(), '--service-account-namespace'),
    ),
  };
  const adminGroups = given('admin-groups', names => {
    if (words(names).length > 0) return parseGroups(names);
    throw new InstallError('--admin-groups is empty. Name a group.');
  });
  if (adminGroups && values['access-rules'] === false) {
    throw new InstallError(
      '--admin-groups requires the access rules. Omit --no-access-rules.',
    );
  }
  const { write, apply, check, yes, help, add } = values;
  return {
    ...{ write, apply, check, yes, help, add },
    cluster: given('cluster', parseName),
    shared: withoutOmitted({
      accessRules: adminGroups ? true : values['access-rules'],
      adminGroups,
      templateOwner: given(
        'template-owner',
        name => parseGroups([name], '--template-owner')[0],
      ),
      backupLocation: given('backup-location', orNone(parseLocation)),
      ownersFromLabels: values['owners-from-labels'],
      enablePermissions: values['enable-permissions'],
      dockerfile: values.dockerfile,
    }),
    context: given('context', name => {
      // An unset shell variable must not select the current context.
      if (name) return name;
      throw new InstallError('--context is empty. Name a context, or omit it.');
    }),
    kubeconfig: given('kubeconfig', resolve),
    backupStore: given('backup-store', orNone(parseStore)),
    choices: withoutOmitted(choices),
  };
}
