import { AuthService } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_ORIGIN_LOCATION,
  RELATION_OWNED_BY,
} from '@backstage/catalog-model';
import { stringifyError } from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppManifests,
  AppRef,
  CreateAppRequest,
  KubernetesObject,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  isOurs,
  matchesNamespace,
  PodFacts,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import {
  CatalogFacts,
  Known,
  listNeededObjects,
  listNeededRights,
  NeededRight,
  PreflightFacts,
  StandingObject,
  TriedChange,
} from '@stateful-apps/engine/create';
import { LastSettings } from '../LastSettings';
import { readKubeObject } from '../../gateway/kubeObject';
import { AppStore } from '../../status/AppStore';
import { WatchedCluster } from '../../watch/types';
import { OwnerFilter } from '../requests';
import { CreateSettings, missingAclToken } from '../settings';
import { desiredObject, gatewayRef, objectRef } from '../write/objects';
import { checkBackups } from './checkBackups';
import { checkPortForward } from './checkPortForward';
import {
  clusterErrorMessage,
  knownObjects,
  readNamespace,
} from './clusterReads';
import { tryAdmission } from './tryAdmission';

/**
 * Looks up the entity with the backend's credentials, because an entity that
 * the user cannot see also occupies the name.
 */
async function readComponent(
  { catalog, auth }: { catalog: CatalogService; auth: AuthService },
  entityRef: string,
): Promise<CatalogFacts> {
  try {
    const credentials = await auth.getOwnServiceCredentials();
    const entity = await catalog.getEntityByRef(entityRef, { credentials });
    if (!entity) return { state: 'absent' };
    const { metadata, relations = [] } = entity;
    return {
      state: 'present',
      owners: relations
        .filter(({ type }) => type === RELATION_OWNED_BY)
        .map(({ targetRef }) => targetRef.toLowerCase()),
      origin: metadata.annotations?.[ANNOTATION_ORIGIN_LOCATION] ?? '',
    };
  } catch (error) {
    return { state: 'unknown', message: stringifyError(error) };
  }
}

/**
 * The pods that the app's selector would match. They are listed from the API
 * server, because the watches drop pods of Deployments and DaemonSets.
 */
async function readPods(
  gateway: CreateGateway,
  { cluster, namespace, name }: AppRef,
  signal: AbortSignal | undefined,
): Promise<Known<PodFacts>> {
  try {
    const found = await gateway.listObjects(
      { cluster, resource: 'pods', namespace, labels: { app: name } },
      { signal },
    );
    return {
      known: true,
      items: found.flatMap(raw => projectObject('pods', raw) ?? []),
    };
  } catch (error) {
    return { known: false, message: clusterErrorMessage(error) };
  }
}

/**
 * Dry-runs the change to an existing object of this app; `undefined` for other
 * objects.
 */
async function dryRunChange(
  { gateway, takesEdits }: PreflightSources,
  { cluster, name: app }: { cluster: string; name: string },
  object: KubernetesObject | undefined,
  found: unknown,
): Promise<TriedChange | undefined> {
  if (!object || !isOurs(found, app)) return undefined;
  try {
    const existing = readKubeObject(found);
    const after = await gateway.applyObject(
      gatewayRef(cluster, objectRef(object)),
      desiredObject(object, existing),
      { dryRun: true, takesEdits },
    );
    return { after };
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    const { reason, message } = error;
    const refused =
      reason === 'conflict' || reason === 'invalid' ? reason : 'other';
    return { refused, message };
  }
}

export interface PreflightSources {
  lastSettings?: Pick<LastSettings, 'find'>;
  settings: CreateSettings;
  gateway: CreateGateway;
  watched: WatchedCluster | undefined;
  store: Pick<AppStore, 'get'>;
  catalog: CatalogService;
  auth: AuthService;
  readable: OwnerFilter;
  /** See `CreateGateway.applyObject`. */
  takesEdits?: boolean;
  signal?: AbortSignal;
}

/**
 * Collects the facts for a preflight, and decides nothing. Nodes,
 * StorageClasses and PVCs come from the watches. Everything else is read with
 * the credential that will write. A cluster or namespace in which creation is
 * disabled is never queried.
 */
export async function gatherPreflightFacts(
  request: CreateAppRequest,
  manifests: AppManifests,
  sources: PreflightSources,
): Promise<PreflightFacts> {
  const { settings, gateway, watched, readable, signal } = sources;
  const { cluster, namespace } = request.ref;
  const clusterSettings = settings.clusters.get(cluster);
  const mayCreate = clusterSettings?.createNamespaces ?? false;
  const choices = clusterSettings?.namespaces ?? [];
  const enabled = matchesNamespace(choices, namespace);

  const { state, message, unreachable, metadata } = enabled
    ? await readNamespace(gateway, { cluster, namespace, signal })
    : { state: 'unknown' as const, message: 'It was not checked.' };
  const isQueryable = enabled && unreachable === undefined;
  const holdsObjects = isQueryable && state !== 'missing';
  const rights = listNeededRights(manifests, mayCreate && state === 'missing');
  const objects = listNeededObjects(manifests);
  const verdict = currentVerdict(sources, request.ref);
  const facts: PreflightFacts = {
    request,
    cluster: {
      enabled: clusterSettings !== undefined,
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
    rights: isQueryable
      ? await Promise.all(
          rights.map(right => review(gateway, cluster, right, signal)),
        )
      : [],
    objects: holdsObjects
      ? await Promise.all(
          objects.map(object => read(sources, request.ref, manifests, object)),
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
    missingAclToken: missingAclToken(settings, request.ref),
    nodes: knownObjects(watched, 'nodes'),
    storageClasses: knownObjects(watched, 'storageclasses'),
    claims: knownObjects(watched, 'persistentvolumeclaims', namespace),
    ...(holdsObjects && {
      pods: await readPods(gateway, request.ref, signal),
    }),
  };
  const [admission, backups, portForward] = await Promise.all([
    metadata && state === 'exists'
      ? tryAdmission(gateway, {
          ref: request.ref,
          manifests,
          objects: facts.objects,
          namespace: metadata,
          senderOnlyPolicies: settings.senderOnlyPolicies,
          signal,
        })
      : undefined,
    isQueryable ? checkBackups(sources, request) : undefined,
    isQueryable ? checkPortForward(request, sources) : undefined,
  ]);
  return {
    ...facts,
    ...(admission && { admission }),
    ...(backups && { backups }),
    ...(portForward && { portForward }),
  };
}

/**
 * The displayed status stays healthy for a few seconds after a watch breaks.
 * That must not permit replacing or removing servers, so a healthy status
 * counts only while pods and StatefulSets are being watched.
 */
function currentVerdict(
  { store, watched }: PreflightSources,
  ref: AppRef,
): PreflightFacts['verdict'] {
  const verdict = store.get(ref)?.assessed.verdict;
  if (verdict?.state !== 'healthy') return verdict;
  const freshness = watched?.watcher?.freshness({ namespace: ref.namespace });
  const isWatched = ['pods', 'statefulsets'].every(resource => {
    const state = freshness?.find(it => it.resource === resource)?.state;
    return state === 'live' || state === 'partial';
  });
  return isWatched ? verdict : undefined;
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
  sources: PreflightSources,
  app: AppRef,
  manifests: AppManifests,
  object: ObjectRef,
): Promise<StandingObject> {
  const { gateway, signal } = sources;
  try {
    const found = await gateway.getObject(gatewayRef(app.cluster, object), {
      signal,
    });
    if (found === undefined) return { object, state: 'absent' };
    const wanted = manifests.objects.find(
      ({ kind, metadata }) =>
        kind === object.kind && metadata.name === object.name,
    );
    const tried = await dryRunChange(sources, app, wanted, found);
    return { object, state: 'present', found, ...(tried && { tried }) };
  } catch (error) {
    return { object, state: 'unknown', message: clusterErrorMessage(error) };
  }
}
