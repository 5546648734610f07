import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { InputError, NotFoundError } from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppRef,
  ClusterStatusView,
  explainMissingApps,
  selectAppsForEntity,
  StatefulSetCandidate,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { CreateSettings } from '../create/settings';
import { AppRecord } from '../state/AppStore';
import { ClusterDirectory } from '../state/sources';
import { FleetWatcher } from '../watch/types';

/**
 * Running pods without a controller in all clusters, as candidates for entity
 * annotations.
 */
export function* unownedPods(
  fleet: Pick<FleetWatcher, 'clusters'>,
): Generator<StatefulSetCandidate> {
  for (const [cluster, { watcher }] of fleet.clusters()) {
    for (const pod of watcher?.store.all('pods') ?? []) {
      const { owner, phase, namespace, name, labels } = pod;
      const statefulSet = { namespace, name, labels, templateLabels: {} };
      if (!owner && phase === 'Running') yield { cluster, statefulSet };
    }
  }
}

/** An app as a candidate for entity annotations. */
export function candidateOf({
  view,
  statefulSet,
}: Pick<AppRecord, 'view' | 'statefulSet'>): StatefulSetCandidate {
  return { cluster: view.ref.cluster, statefulSet };
}

const MAX_NAMES = 5;

/**
 * Selects the apps that an entity's annotations name, reading the entity with
 * the caller's credentials. `problems` reports invalid annotations, names
 * without a match, and a selection of only pods without a controller.
 *
 * @param among - `clusters` is absent while more apps may still be found.
 * @throws InputError, NotFoundError
 */
export async function selectForEntity(
  catalog: CatalogService,
  credentials: BackstageCredentials,
  entityRef: string,
  among: {
    all: AppRecord[];
    pods: Iterable<StatefulSetCandidate>;
    clusters?: ClusterStatusView[];
  },
): Promise<{ records: AppRecord[]; problems: string[] }> {
  const { all, pods, clusters } = among;
  const ref = normalize(entityRef);
  const entity = await catalog.getEntityByRef(ref, { credentials });
  if (!entity) {
    throw new NotFoundError(
      `Entity ${ref} is not in the catalog, or you do not have permission to read it.`,
    );
  }
  const { refs, errors } = selectAppsForEntity(entity, all.map(candidateOf));
  const bare = refs.length ? [] : selectAppsForEntity(entity, pods).refs;
  if (bare.length > 0) errors.push(describePods(bare));
  else if (clusters) errors.push(...explainMissingApps(entity, refs, clusters));
  const selected = new Set(refs.map(stringifyAppRef));
  return {
    records: all.filter(({ view }) => selected.has(stringifyAppRef(view.ref))),
    problems: errors.map(error => `Entity ${ref}: ${error}`),
  };
}

function describePods(refs: AppRef[]): string {
  const names = refs.slice(0, MAX_NAMES).map(stringifyAppRef).join(', ');
  const more =
    refs.length > MAX_NAMES ? ` and ${refs.length - MAX_NAMES} more` : '';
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
 * Whether every StatefulSet that can describe a component has been read and
 * assessed. Only clusters with app creation count. If one of those is not
 * listed, it may return in a moment, so the fleet is incomplete.
 */
export function isFleetComplete(
  clusters: ClusterDirectory,
  settings: CreateSettings,
): boolean {
  return [...settings.clusters.keys()].every(name => {
    const status = clusters.status(name);
    return (
      status !== undefined &&
      status.state !== 'failed' &&
      status.notLive.every(({ resource }) => resource !== 'statefulsets') &&
      !clusters.isLoading(name)
    );
  });
}
