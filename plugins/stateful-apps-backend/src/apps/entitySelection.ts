import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  Entity,
  parseEntityRef,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import {
  InputError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppRef,
  ClusterStatusView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { findAnnotationErrors } from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import {
  barePodQueries,
  clustersOfEntity,
  explainMissingApps,
  selectAppsForEntity,
  StatefulSetCandidate,
} from '@stateful-apps/engine/apps';
import { CreateSettings } from '../create/settings';
import { KnownApp } from '../deletedApps/KnownApps';
import { AppRecord } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { FleetWatcher } from '../watch/types';

/** Running pods without a controller that the entity's annotations may select. */
async function findBarePods(
  fleet: Pick<FleetWatcher, 'clusters'>,
  entity: Entity,
): Promise<StatefulSetCandidate[]> {
  const names = [...fleet.clusters().keys()];
  const searches = [...fleet.clusters()].flatMap(([cluster, { watcher }]) =>
    barePodQueries(entity, cluster, names).map(async query => {
      const pods = (await watcher?.samplePods(query)) ?? [];
      return pods
        .filter(({ owner, phase }) => !owner && phase === 'Running')
        .map(({ namespace, name, labels }) => ({
          cluster,
          statefulSet: { namespace, name, labels, templateLabels: {} },
        }));
    }),
  );
  return (await Promise.all(searches)).flat();
}

/** An app as a candidate for entity annotations. */
export function candidateOf({
  view,
  statefulSet,
}: Pick<AppRecord, 'view' | 'statefulSet'>): StatefulSetCandidate {
  return { cluster: view.ref.cluster, statefulSet };
}

interface Progress {
  asOf: string;
  isLoading: boolean;
}

type ClusterProgress = Progress & { name: string };

/** How current and complete the data of one cluster is, or of all. */
export function progressOf(
  clusters: ClusterDirectory,
  name?: string,
): Progress {
  return { asOf: clusters.asOf(name), isLoading: clusters.isLoading(name) };
}

const MAX_NAMES = 5;

/**
 * Reads an entity with the caller's credentials.
 *
 * @throws InputError, NotFoundError
 */
export async function readEntity(
  catalog: CatalogService,
  credentials: BackstageCredentials,
  entityRef: string,
): Promise<Entity> {
  const ref = normalize(entityRef);
  const entity = await catalog
    .getEntityByRef(ref, { credentials })
    .catch(error => {
      if (error.statusCode < 500) throw error;
      throw new ServiceUnavailableError(
        `The catalog did not return ${ref}. Try again later.`,
      );
    });
  if (!entity) {
    throw new NotFoundError(
      `Entity ${ref} is not in the catalog, or you do not have permission to read it.`,
    );
  }
  return entity;
}

/**
 * Selects the readable apps that an entity's annotations name. Permissions are
 * checked after the selection, because checking a whole fleet is slow.
 * `problems` reports invalid annotations, names without a match, and a
 * selection of only pods without a controller.
 * `progress` covers only the clusters in which the entity can have apps.
 *
 * @param among - `clusters` is absent while the clusters cannot be listed.
 * `fleet` is absent if the caller may not see pods without a controller.
 */
export async function selectForEntity(
  entity: Entity,
  among: {
    all: AppRecord[];
    readableOf: (records: AppRecord[]) => Promise<AppRecord[]>;
    couldRead: (app: AppResource) => boolean;
    visibleClusters: string[];
    deleted?: KnownApp[];
    fleet?: Pick<FleetWatcher, 'clusters'>;
    clusters?: ClusterStatusView[];
    progress: ClusterProgress[];
  },
): Promise<{
  records: AppRecord[];
  deleted?: KnownApp[];
  problems: string[];
  progress?: Progress;
}> {
  const { all, fleet, clusters } = among;
  const ref = stringifyEntityRef(entity);
  const records = await among.readableOf(named(entity, all, candidateOf));
  const refs = records.map(({ view }) => view.ref);
  const errors = findAnnotationErrors(entity, among.visibleClusters);
  const deleted = selectKnown(entity, among.deleted ?? [], among.couldRead);
  const pods = fleet && !refs.length ? await findBarePods(fleet, entity) : [];
  const bare = selectAppsForEntity(entity, pods).refs;
  const names = clustersOfEntity(entity, among.progress);
  const searched = among.progress.filter(it => names.includes(it.name));
  const isLoading = searched.some(it => it.isLoading);
  const [asOf] = searched.map(it => it.asOf).sort();
  if (bare.length > 0) errors.push(describePods(bare));
  else if (clusters && !isLoading)
    errors.push(
      ...explainMissingApps(
        entity,
        [...refs, ...deleted.map(it => it.ref)],
        clusters,
      ),
    );
  return {
    records,
    deleted,
    problems: errors.map(error => `Entity ${ref}: ${error}`),
    ...(asOf && { progress: { asOf, isLoading } }),
  };
}

/** The apps that the entity's annotations select. */
function named<App>(
  entity: Entity,
  apps: App[],
  toCandidate: (app: App) => StatefulSetCandidate,
): App[] {
  const candidates = apps.map(toCandidate);
  const { refs } = selectAppsForEntity(entity, candidates);
  const ids = new Set(refs.map(stringifyAppRef));
  const namespaces = new Set(refs.map(it => it.namespace));
  return apps.filter((_, index) => {
    const { cluster, statefulSet } = candidates[index];
    const { namespace = '', name } = statefulSet;
    // The first test spares building an ID for every app of the fleet.
    return (
      namespaces.has(namespace) &&
      ids.has(stringifyAppRef({ cluster, namespace, name }))
    );
  });
}

/** Some of the entity's former apps, judged with their last known owners. The most recently deleted come first. */
export function selectKnown(
  entity: Entity,
  apps: KnownApp[],
  couldRead: (app: AppResource) => boolean,
): KnownApp[] {
  return named(entity, apps, ({ ref, last }) => ({
    cluster: ref.cluster,
    statefulSet: { ...ref, ...last },
  }))
    .filter(({ ref, last }) => couldRead({ ref, owners: last.owners }))
    .sort((a, b) => (b.deletedAt ?? '').localeCompare(a.deletedAt ?? ''))
    .slice(0, MAX_NAMES);
}

function describePods(refs: AppRef[]): string {
  const all = [...new Set(refs.map(stringifyAppRef))];
  const names = all.slice(0, MAX_NAMES).join(', ');
  const more = all.length > MAX_NAMES ? ' and more' : '';
  return `No StatefulSet found, only pods without a controller: ${names}${more}. They have no stable identity: a lost pod is not recreated, and its data is not recovered. Replace them with a StatefulSet.`;
}

function normalize(entityRef: string): string {
  try {
    return stringifyEntityRef(parseEntityRef(entityRef));
  } catch (error) {
    throw new InputError(
      'entityRef must be a full entity reference, for example component:default/consul.',
      error,
    );
  }
}

/**
 * The clusters in which a StatefulSet that describes a component may be unread
 * or not yet assessed. Only clusters with app creation count. If one of those is
 * not listed, it may return in a moment, so it is incomplete.
 */
export function findIncompleteClusters(
  clusters: ClusterDirectory,
  settings: CreateSettings,
): string[] {
  return [...settings.clusters.keys()].filter(name => {
    const status = clusters.status(name);
    return !(
      status !== undefined &&
      status.state !== 'failed' &&
      status.notLive.every(({ resource }) => resource !== 'statefulsets') &&
      !clusters.isLoading(name)
    );
  });
}
