import {
  AppManifests,
  AppRef,
  CreateAppRequest,
  listNeededObjects,
  listNeededRights,
  matchesNamespace,
  NeededRight,
  ObjectRef,
  PreflightFacts,
  StandingObject,
} from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { AuthService } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { AppStore } from '../../state/AppStore';
import { WatchedCluster } from '../../watch/types';
import { OwnerFilter } from '../AppCreationService';
import { CreateSettings } from '../settings/CreateSettings';
import { gatewayRef } from '../write/objectRefs';
import { checkBackups } from './checkBackups';
import { knownObjects } from '../gather/knownObjects';
import { clusterErrorMessage } from '../gather/messageOf';
import { readComponent } from '../gather/readComponent';
import { readNamespace } from './clusterReads';
import { readPods } from '../gather/readPods';
import { tryAdmission } from './tryAdmission';
import { dryRunChange } from '../gather/tryChange';

/** What a preflight draws on. */
export interface PreflightSources {
  settings: CreateSettings;
  gateway: CreateGateway;
  /** What the watches know of the cluster. */
  watched: WatchedCluster | undefined;
  store: Pick<AppStore, 'get'>;
  catalog: CatalogService;
  auth: AuthService;
  readable: OwnerFilter;
  signal?: AbortSignal;
}

/**
 * The one place that reads settings, watches and cluster for a preflight.
 * Decides nothing. Nodes, storage classes and claims come from the watches; all
 * else is asked with the credential that will write. A cluster or namespace in
 * which no apps may be created is not asked at all.
 */
export async function gatherPreflightFacts(
  request: CreateAppRequest,
  manifests: AppManifests,
  sources: PreflightSources,
): Promise<PreflightFacts> {
  const { settings, gateway, watched, store, readable, signal } = sources;
  const { cluster, namespace } = request.ref;
  const there = settings.clusters.get(cluster);
  const mayCreate = there?.createNamespaces ?? false;
  const choices = there?.namespaces ?? [];
  const enabled = matchesNamespace(choices, namespace);

  const { state, message, unreachable, metadata } = enabled
    ? await readNamespace(gateway, { cluster, namespace, signal })
    : { state: 'unknown' as const, message: 'It was not asked.' };
  const askable = enabled && unreachable === undefined;
  const holdsObjects = askable && state !== 'missing';
  const rights = listNeededRights(manifests, mayCreate && state === 'missing');
  const objects = listNeededObjects(manifests);
  const verdict = store.get(request.ref)?.view.verdict;
  const facts: PreflightFacts = {
    request,
    cluster: {
      enabled: there !== undefined,
      choices: [...settings.clusters.keys()],
      ...(unreachable !== undefined && { unreachable }),
    },
    namespace: {
      enabled,
      choices,
      state,
      ...(message !== undefined && { message }),
      mayCreate,
    },
    rights: askable
      ? await Promise.all(
          rights.map(right => review(gateway, cluster, right, signal)),
        )
      : [],
    objects: holdsObjects
      ? await Promise.all(
          objects.map(object =>
            read(gateway, request.ref, manifests, object, signal),
          ),
        )
      : [],
    ...(verdict && { verdict }),
    ...(enabled &&
      request.entityRef !== undefined && {
        catalog: await readComponent(sources, request.entityRef),
      }),
    ...(request.entity && {
      readable: readable(request.entity.owner.toLowerCase()),
    }),
    nodes: knownObjects(watched, 'nodes'),
    storageClasses: knownObjects(watched, 'storageclasses'),
    claims: knownObjects(watched, 'persistentvolumeclaims', namespace),
    ...(holdsObjects && {
      pods: await readPods(gateway, request.ref, signal),
    }),
  };
  const [admission, backups] = await Promise.all([
    metadata && state === 'exists'
      ? tryAdmission(gateway, {
          ref: request.ref,
          manifests,
          objects: facts.objects,
          namespace: metadata,
          signal,
        })
      : undefined,
    askable ? checkBackups(gateway, request, signal) : undefined,
  ]);
  return {
    ...facts,
    ...(admission && { admission }),
    ...(backups && { backups }),
  };
}

async function review(
  gateway: CreateGateway,
  cluster: string,
  right: NeededRight,
  signal: AbortSignal | undefined,
): Promise<PreflightFacts['rights'][number]> {
  try {
    const { allowed, reason } = await gateway.reviewAccess(cluster, right, {
      signal,
    });
    return { right, allowed, ...(reason && { message: reason }) };
  } catch (error) {
    return { right, message: clusterErrorMessage(error) };
  }
}

async function read(
  gateway: CreateGateway,
  app: AppRef,
  manifests: AppManifests,
  object: ObjectRef,
  signal: AbortSignal | undefined,
): Promise<StandingObject> {
  try {
    const found = await gateway.getObject(gatewayRef(app.cluster, object), {
      signal,
    });
    if (found === undefined) return { object, state: 'absent' };
    const wanted = manifests.objects.find(
      ({ kind, metadata }) =>
        kind === object.kind && metadata.name === object.name,
    );
    const tried = await dryRunChange(gateway, app, wanted, found);
    return { object, state: 'present', found, ...(tried && { tried }) };
  } catch (error) {
    return { object, state: 'unknown', message: clusterErrorMessage(error) };
  }
}
