import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { readJson } from '../install/system.mjs';
import {
  expandNamespaces,
  isPattern,
  probedNamespaces,
} from './namespaces.mjs';
import { veleroNamespacesOf } from './velero.mjs';

const PACKED = fileURLToPath(new URL('grants.json', import.meta.url));
const SOURCE = new URL(
  '../../plugins/stateful-apps-common/src/setup/grants.ts',
  import.meta.url,
);

let grants;

/** `GRANTS` of `-common`: packed as JSON, or read from the checkout. */
export function loadGrants() {
  if (existsSync(PACKED)) return readJson(PACKED);
  grants ??= JSON.parse(
    execFileSync(process.execPath, [
      ...['--experimental-strip-types', '--no-warnings', '--eval'],
      'import(process.argv[1]).then(it => console.log(JSON.stringify(it.GRANTS)))',
      SOURCE.href,
    ]).toString(),
  );
  return grants;
}

/** Stands for a ClusterRoleBinding in a list of namespaces. */
const CLUSTER_WIDE = undefined;

const always = probedNamespaces;
const named = cluster => always(cluster).filter(it => !isPattern(it));
const never = () => [];
const withFeature = feature => cluster =>
  cluster.features.includes(feature) ? cluster.namespaces : [];

/**
 * The namespaces in which each role of docs/rbac is bound. A role's first word
 * names its ServiceAccount.
 */
const ROLES = {
  read: named,
  'read-cluster': () => [CLUSTER_WIDE],
  'read-leases': () => ['kube-node-lease'],
  'read-inspect': named,
  'read-velero': veleroNamespacesOf,
  probe: always,
  'probe-connect': cluster =>
    cluster.portForward || cluster.appSecrets
      ? always(cluster)
      : // A token from an app's Secret travels through a port-forward.
        [
          ...(usesAppSecrets(cluster) ? cluster.namespaces : []),
          ...(cluster.chartSecrets ?? []),
        ],
  'probe-prometheus': ({ prometheus }) =>
    prometheus?.service ? [prometheus.service.namespace] : [],
  create: withFeature('create'),
  'create-preflight': withFeature('create'),
  repair: withFeature('repair'),
  'repair-volumes': ({ features }) =>
    features.includes('volumes') ? [CLUSTER_WIDE] : [],
  backup: withFeature('backups'),
  // Both allow commands in every pod, so they are granted only by hand.
  'probe-usage': never,
  'create-namespaces': never,
};

/** A created Consul has ACLs, so creation includes its Secrets, unless they or port-forwards were declined. */
export const usesAppSecrets = ({ appSecrets, portForward, features }) =>
  appSecrets ?? (features.includes('create') && portForward !== false);

/** One rule per API group, from verbs and resources as `GRANTS` writes them. */
function policyRules([verbs, resources], resourceNames) {
  const byGroup = new Map();
  for (const path of resources.split(' ')) {
    const [qualified, subresource] = path.split('/');
    const [name, ...group] = qualified.split('.');
    const apiGroup = group.join('.');
    const resource = subresource ? `${name}/${subresource}` : name;
    byGroup.set(apiGroup, [...(byGroup.get(apiGroup) ?? []), resource]);
  }
  return [...byGroup].map(([apiGroup, names]) => ({
    apiGroups: [apiGroup],
    resources: names,
    ...(resourceNames && { resourceNames }),
    verbs: verbs.split(' '),
  }));
}

/**
 * The roles that a cluster's choices need, each with its account, rules and namespaces.
 *
 * @param existing - the namespaces that patterns can match.
 */
export function selectRoles(allGrants, cluster, existing = []) {
  const roles = new Map();
  for (const [grant, { role, rules }] of Object.entries(allGrants)) {
    // read.yaml has one role for both scopes, which are bound separately here.
    const name = ['read-cluster', 'read-snapshot-classes'].includes(grant)
      ? 'read-cluster'
      : role.replace('stateful-apps-', '');
    if (!ROLES[name]) throw new Error(`ROLES does not list ${role}`);
    const entries = ROLES[name](cluster);
    const isAlways = name.startsWith('read') && name !== 'read-velero';
    if (entries.length === 0 && !isAlways) continue;
    const namespaces = entries.includes(CLUSTER_WIDE)
      ? entries
      : expandNamespaces(entries, existing);
    const service = name === 'probe-prometheus' && cluster.prometheus.service;
    const resourceNames = service && [
      `${service.scheme ?? 'http'}:${service.name}:${service.port}`,
    ];
    roles.set(name, {
      name,
      account: name.split('-')[0],
      namespaces,
      rules: [
        ...(roles.get(name)?.rules ?? []),
        ...rules.flatMap(rule => policyRules(rule, resourceNames)),
      ],
    });
  }
  return [...roles.values()].flatMap(role => {
    if (role.account !== 'read' || !cluster.readAll) return role;
    return cluster.keepsReadAccount ? [role, toReadAll(role)] : toReadAll(role);
  });
}

/** Reading everywhere has its own ServiceAccount, because the Kubernetes plugin may hold the token of `read`. */
function toReadAll({ name, namespaces, rules }) {
  return {
    name: name.replace('read', 'read-all'),
    account: 'read-all',
    namespaces: ['read-leases', 'read-velero'].includes(name)
      ? namespaces
      : [CLUSTER_WIDE],
    rules,
  };
}

/** The accounts that hold these roles. */
export const accountsOf = roles => [...new Set(roles.map(it => it.account))];

/** Each verb of RBAC rules with each resource and name. */
export function permissionsOf(rules) {
  return (rules ?? []).flatMap(rule =>
    (rule.apiGroups ?? []).flatMap(group =>
      (rule.resources ?? []).flatMap(resource =>
        (rule.resourceNames ?? [undefined]).flatMap(name =>
          rule.verbs.map(verb => ({ verb, group, resource, name })),
        ),
      ),
    ),
  );
}

export const describePermission = ({ verb, resource, name }) =>
  [verb, resource, name].filter(Boolean).join(' ');
