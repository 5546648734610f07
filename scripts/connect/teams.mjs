import { isPattern, matchesNamespace } from './namespaces.mjs';

/** The features that each template requires. */
const TEMPLATES = {
  'consul-cluster': ['create'],
  'nginx-with-identities': ['create'],
  'expand-volumes': ['repair'],
  'repair-consul-cluster': ['repair'],
  'restore-consul-cluster': ['repair', 'backups'],
};

/** A list from `connect` would replace the company's own, or enable access rules that it does not use. */
export const writesCreateRules = (
  { accessRules },
  { hasAdmins, hasCreateRules, leavesAllToPolicy },
) => Boolean(accessRules || hasAdmins) && !hasCreateRules && !leavesAllToPolicy;

const createRules = ({ name, namespaces, features, creators = [] }) =>
  features.includes('create')
    ? [...new Set(creators.map(it => it.group))].map(group => ({
        groups: [group],
        clusters: [name],
        namespaces: [
          ...new Set(
            creators
              .filter(it => it.group === group)
              .flatMap(it => it.namespace ?? namespaces),
          ),
        ],
      }))
    : [];

/** `statefulApps.access` and `statefulApps.ownership`. */
export function teamSections(all, backstage) {
  const create = writesCreateRules(all, backstage)
    ? all.clusters.flatMap(createRules)
    : [];
  const namespaces = {};
  for (const { name, owners = [] } of all.clusters)
    for (const { namespace, group } of owners)
      (namespaces[`${name}/${namespace}`] ??= []).push(group);
  // Under the allow-all policy, that value would let every user do everything.
  const isPolicyOnly =
    all.accessRules === false &&
    backstage.policy === 'unknown' &&
    !backstage.hasAdmins &&
    !backstage.hasCreateRules;
  const sections = {
    access: isPolicyOnly
      ? 'policy'
      : {
          ...(all.accessRules && { adminGroups: all.adminGroups ?? [] }),
          ...(create.length > 0 && { create }),
        },
    ownership: {
      ...(all.ownersFromLabels && { fromKubernetesId: true }),
      ...(Object.keys(namespaces).length > 0 && { namespaces }),
    },
  };
  return Object.fromEntries(
    Object.entries(sections).filter(([, it]) => Object.keys(it).length > 0),
  );
}

/** `catalog.providers.statefulAppsTemplates`, with the templates that can run in some cluster. */
export function templateSection({ clusters, templateOwner }) {
  const names = Object.keys(TEMPLATES).filter(name =>
    clusters.some(({ features }) =>
      // A pull request needs no access to a cluster.
      TEMPLATES[name].every(
        it => features.includes(it) || (it === 'create' && templateOwner),
      ),
    ),
  );
  return { names, owner: templateOwner };
}

/** What the user must know about who creates and owns the apps of a cluster. */
export function teamNotes(cluster, all, backstage) {
  const { features, namespaces, creators, owners } = cluster;
  const creates = features.includes('create');
  const writesRules = writesCreateRules(all, backstage);
  return [
    creates &&
      writesRules &&
      !creators &&
      'Only administrators can create apps. To let teams create them, add --creators <group>=<namespace>, such as --creators team-shop=shop.',
    creators?.length > 0 &&
      !(creates && writesRules) &&
      `Warning: --creators has no effect, because ${
        creates
          ? 'your own statefulApps.access.create or your permission policy decides who creates apps'
          : '--features lacks create'
      }.`,
    ...(creators ?? [])
      .filter(
        ({ namespace }) =>
          namespace &&
          !isPattern(namespace) &&
          !matchesNamespace(namespaces, namespace),
      )
      .map(
        ({ namespace }) =>
          `Warning: --creators names ${namespace}, but apps can be created only in --namespaces.`,
      ),
    creates &&
      !all.templateOwner &&
      !all.adminGroups?.length &&
      !backstage.hasAdmins &&
      'To give the templates an owner, add --template-owner <group>.',
    all.ownersFromLabels &&
      'Warning: --owners-from-labels trusts everyone who can register a catalog entity. If no entity has the backstage.io/kubernetes-id of a StatefulSet, the first team to register one can read its logs and delete its data. To stop that, use --no-owners-from-labels.',
    !owners &&
      'To give a team the alerts, logs and operations of all apps in a namespace, add --namespace-owners <namespace>=<group>, such as --namespace-owners shop=team-shop.',
  ];
}
