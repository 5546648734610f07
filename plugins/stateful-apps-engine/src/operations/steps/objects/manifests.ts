import {
  AddedStorage,
  ANNOTATION_PREPARED_FOR,
  ANNOTATION_RECREATION,
  ANNOTATION_UPDATE_STRATEGY,
  SetManifest,
  SNAPSHOT_KEYS,
  StatefulSetFacts,
} from '../../../common';

/** The new entry of `volumeClaimTemplates`. */
export function claimTemplateOf(storage: AddedStorage) {
  const { volume, size, storageClass, labels, annotations } = storage;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: volume,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
    },
    spec: {
      accessModes: ['ReadWriteOnce'],
      ...(storageClass && { storageClassName: storageClass }),
      resources: { requests: { storage: size } },
    },
  };
}

/** A PVC as the StatefulSet controller would create it from the new template. @internal */
export function preparedClaim(
  set: Pick<StatefulSetFacts, 'uid' | 'namespace' | 'matchLabels'>,
  storage: AddedStorage,
  { claim, node }: { claim: string; node?: string },
): object {
  return {
    ...claimTemplateOf(storage),
    metadata: {
      name: claim,
      namespace: set.namespace,
      labels: { ...storage.labels, ...set.matchLabels },
      annotations: {
        ...storage.annotations,
        [ANNOTATION_PREPARED_FOR]: set.uid,
        ...(node && { [SNAPSHOT_KEYS.selectedNode]: node }),
      },
    },
  };
}

/**
 * A manifest that creates this StatefulSet again, with or without the storage.
 *
 * @param recreation - The ID by which the backend recognizes the same app.
 *
 * @internal
 */
export function recreatedManifest(
  found: SetManifest,
  recreation: string,
  storage?: AddedStorage,
): SetManifest {
  const { name, namespace, labels, finalizers, ownerReferences } =
    found.metadata;
  const annotations: Record<string, string> = {
    ...found.metadata.annotations,
    [ANNOTATION_RECREATION]: recreation,
  };
  const spec = structuredClone(found.spec);
  const manifest = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name,
      namespace,
      labels,
      annotations,
      finalizers,
      ownerReferences,
    },
    spec,
  };
  if (!storage) return manifest;

  if (spec.updateStrategy?.type !== 'OnDelete') {
    annotations[ANNOTATION_UPDATE_STRATEGY] = JSON.stringify(
      spec.updateStrategy ?? { type: 'RollingUpdate' },
    );
  }
  spec.updateStrategy = { type: 'OnDelete' };
  spec.volumeClaimTemplates = [
    ...(spec.volumeClaimTemplates ?? []),
    claimTemplateOf(storage),
  ];
  const { volume, mount, fsGroup } = storage;
  const pod = spec.template.spec;
  pod.volumes = pod.volumes?.filter(it => it.name !== volume);
  if (fsGroup !== undefined) {
    pod.securityContext = { ...pod.securityContext, fsGroup };
  }
  for (const container of pod.containers) {
    if (container.name !== mount?.container) continue;
    container.volumeMounts = [
      ...(container.volumeMounts ?? []),
      { name: volume, mountPath: mount.path },
    ];
  }
  return manifest;
}
