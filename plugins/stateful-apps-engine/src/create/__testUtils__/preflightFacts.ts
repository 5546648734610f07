import {
  buildApp,
  CreateAppRequest,
  NodeFacts,
  StorageClassFacts,
} from '../../common';
import { listNeededObjects, listNeededRights } from '../preflight/permissions';
import { PreflightFacts, StandingObject } from '../preflight/PreflightFacts';

const meta = { uid: 'u', resourceVersion: '1' };

/** A schedulable node. */
export function nodeFacts(
  name: string,
  changes: Partial<NodeFacts> = {},
): NodeFacts {
  const usual = { hostname: name, zone: 'a', ready: 'True' } as const;
  return {
    ...meta,
    name,
    ...usual,
    unschedulable: false,
    taints: [],
    ...changes,
  };
}

/** A typical StorageClass. */
export function classFacts(
  name: string,
  changes: Partial<StorageClassFacts> = {},
): StorageClassFacts {
  return {
    ...meta,
    name,
    provisioner: 'example.org/disk',
    isDefault: false,
    bindingMode: 'WaitForFirstConsumer',
    reclaimPolicy: 'Delete',
    allowVolumeExpansion: false,
    ...changes,
  };
}

/** Simulates the dry run of each existing object, without server defaults. */
function tryChanges(
  request: CreateAppRequest,
  objects: StandingObject[],
): StandingObject[] {
  const wanted = buildApp(request).objects;
  return objects.map(each => {
    if (each.state !== 'present' || each.tried) return each;
    const after = wanted.find(
      ({ kind, metadata }) =>
        kind === each.object.kind && metadata.name === each.object.name,
    );
    return after ? { ...each, tried: { after } } : each;
  });
}

/** The facts of a cluster in which every check passes. */
export function preflightFacts(
  request: CreateAppRequest,
  changes: Partial<PreflightFacts> = {},
): PreflightFacts {
  const manifests = buildApp(request);
  const { cluster, namespace } = request.ref;
  return {
    request,
    cluster: { enabled: true, choices: [cluster] },
    namespace: {
      enabled: true,
      choices: [namespace],
      state: 'exists',
      mayCreate: false,
    },
    rights: listNeededRights(manifests, false).map(right => ({
      right,
      allowed: true,
    })),
    objects: listNeededObjects(manifests).map(object => ({
      object,
      state: 'absent',
    })),
    nodes: { known: true, items: ['n1', 'n2', 'n3'].map(n => nodeFacts(n)) },
    storageClasses: {
      known: true,
      items: [classFacts('standard', { isDefault: true })],
    },
    ...changes,
    ...(changes.objects && { objects: tryChanges(request, changes.objects) }),
  };
}

/** All objects of an app after it was created. */
export function existingObjects(
  request: CreateAppRequest,
  change: (set: any) => void = () => {},
): StandingObject[] {
  const { objects } = buildApp(request);
  const { labels, annotations } = objects[0].metadata;
  return preflightFacts(request).objects.map(({ object }) => {
    const written = objects.find(
      ({ kind, metadata }) =>
        kind === object.kind && metadata.name === object.name,
    );
    const found: any = structuredClone(
      written ?? { metadata: { labels, annotations } },
    );
    Object.assign(found.metadata, {
      uid: `uid of ${object.kind}`,
      resourceVersion: '7',
    });
    if (object.kind === 'StatefulSet') {
      found.status = { readyReplicas: found.spec.replicas };
      change(found);
    }
    return { object, state: 'present', found };
  });
}
