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
import { AppRecord } from '../state/AppRecord';
import { candidateOf } from '../service/candidateOf';

const MAX_NAMES = 5;

/**
 * The apps that an entity's annotations name, the entity read as the caller may
 * read it. What is wrong with the annotations is said beside them, and also
 * what they name in vain, or that they select nothing but Pods without a controller.
 *
 * @param among - `clusters` is left out while more apps may become known.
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
      `There is no entity ${ref} in the catalog, or you may not read it.`,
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
  return `No StatefulSet, only Pods that nothing controls: ${names}${more}. They have no identity: nothing brings back one that is lost, nor its data. A StatefulSet in their place gives them one.`;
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
