import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  ControllerRevisionFacts,
  DisruptionBudgetFacts,
  EndpointSliceFacts,
  FactsByResource,
  originOfClaim,
  parseAsideClaim,
  PersistentVolumeFacts,
  PodFacts,
  PodVolumeFacts,
  ServiceFacts,
  setNameOfClaim,
  StatefulSetFacts,
  StorageClassFacts,
  VolumeAttachmentFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { claimPrefixesOf, objectKey } from './keys';

/**
 * Most keys have a few objects, for which a `Map` takes four times the memory
 * of an array. Above this size, searching an array would be slow.
 */
const MAX_ARRAY_SIZE = 16;

/** Finds objects by keys that are read from them. An object has any number of keys. */
export class Index<T extends { uid: string }> {
  readonly #keysOf: (object: T) => string[];
  readonly #byKey = new Map<string, T[] | Map<string, T>>();

  constructor(keysOf: (object: T) => string[]) {
    this.#keysOf = keysOf;
  }

  add(object: T): void {
    for (const key of this.#keysOf(object)) {
      const bucket = this.#byKey.get(key) ?? [];
      if (!Array.isArray(bucket)) {
        bucket.set(object.uid, object);
        continue;
      }
      const position = bucket.findIndex(({ uid }) => uid === object.uid);
      if (position >= 0) {
        bucket[position] = object;
        continue;
      }
      // Unlike `push`, `concat` reserves no spare room.
      const objects = bucket.concat([object]);
      this.#byKey.set(
        key,
        objects.length > MAX_ARRAY_SIZE
          ? new Map(objects.map(each => [each.uid, each]))
          : objects,
      );
    }
  }

  /** `object` as it was added. */
  remove(object: T): void {
    for (const key of this.#keysOf(object)) {
      const bucket = this.#byKey.get(key) ?? [];
      if (Array.isArray(bucket)) {
        const position = bucket.findIndex(({ uid }) => uid === object.uid);
        if (position >= 0) bucket.splice(position, 1);
      } else bucket.delete(object.uid);
      const size = Array.isArray(bucket) ? bucket.length : bucket.size;
      if (size === 0) this.#byKey.delete(key);
    }
  }

  /** In the order in which they were added. */
  get(key: string): T[] {
    const bucket = this.#byKey.get(key) ?? [];
    return Array.isArray(bucket) ? bucket.slice() : [...bucket.values()];
  }
}

/** The key for templates without a StorageClass. It is not a valid name. */
const DEFAULT_CLASS = '';

/** What the store needs of an index, whatever facts it holds. */
interface IndexWriter {
  add(object: FactsByResource[ResourceName]): void;
  remove(object: FactsByResource[ResourceName]): void;
}

/**
 * The indexes other than UID and name. Lookup time does not grow with the
 * cluster.
 */
export class StoreIndexes {
  readonly podsByOwner = new Index<PodFacts>(pod =>
    pod.owner ? [pod.owner.uid] : [],
  );
  readonly podsWithoutOwner = new Index<PodFacts>(pod =>
    pod.owner ? [] : [pod.namespace ?? ''],
  );
  readonly podsByNode = new Index<PodFacts>(pod =>
    pod.nodeName ? [pod.nodeName] : [],
  );
  readonly podsByClaim = new Index<PodFacts>(pod =>
    claimKeys(pod.namespace, pod.volumes),
  );
  /** By the PVCs that the pod template names, which all pods share. */
  readonly setsByClaim = new Index<StatefulSetFacts>(set =>
    claimKeys(set.namespace, set.templateVolumes),
  );
  readonly setsByNamespace = new Index<StatefulSetFacts>(set => [
    set.namespace ?? '',
  ]);
  readonly setsByService = new Index<StatefulSetFacts>(set => [
    objectKey(set.namespace, set.serviceName),
  ]);
  readonly setsByClaimStem = new Index<StatefulSetFacts>(claimPrefixesOf);
  readonly claimsByStem = new Index<ClaimFacts>(({ namespace, name }) => [
    stemKey(namespace, name),
  ]);
  readonly claimsBySetName = new Index<ClaimFacts>(claim => {
    const name = setNameOfClaim(claim);
    return name ? [objectKey(claim.namespace, name)] : [];
  });
  readonly volumesByClaimStem = new Index<PersistentVolumeFacts>(({ claim }) =>
    claim ? [stemKey(claim.namespace, claim.name)] : [],
  );
  readonly snapshotsByClaimStem = new Index<VolumeSnapshotFacts>(
    ({ namespace, claim }) =>
      claim && !parseAsideClaim(claim) ? [stemKey(namespace, claim)] : [],
  );
  readonly volumesByHost = new Index<PersistentVolumeFacts>(
    volume => volume.pinnedToNodes ?? [],
  );
  readonly volumesByClass = new Index<PersistentVolumeFacts>(volume =>
    volume.storageClassName ? [volume.storageClassName] : [],
  );
  readonly attachmentsByVolume = new Index<VolumeAttachmentFacts>(attachment =>
    attachment.persistentVolumeName ? [attachment.persistentVolumeName] : [],
  );
  readonly revisionsByOwner = new Index<ControllerRevisionFacts>(revision =>
    revision.owner ? [revision.owner.uid] : [],
  );
  readonly budgetsByNamespace = new Index<DisruptionBudgetFacts>(budget => [
    budget.namespace ?? '',
  ]);
  readonly servicesByNamespace = new Index<ServiceFacts>(service => [
    service.namespace ?? '',
  ]);
  readonly slicesByService = new Index<EndpointSliceFacts>(slice =>
    slice.serviceName ? [objectKey(slice.namespace, slice.serviceName)] : [],
  );
  readonly setsByClass = new Index<StatefulSetFacts>(set => [
    ...new Set(
      set.claimTemplates.map(
        template => template.storageClassName ?? DEFAULT_CLASS,
      ),
    ),
  ]);

  /** The indexes that hold objects of one resource. */
  of(resource: ResourceName): IndexWriter[] {
    switch (resource) {
      case 'statefulsets':
        return [
          this.setsByNamespace,
          this.setsByService,
          this.setsByClaim,
          this.setsByClaimStem,
          this.setsByClass,
        ];
      case 'pods':
        return [
          this.podsByOwner,
          this.podsWithoutOwner,
          this.podsByNode,
          this.podsByClaim,
        ];
      case 'persistentvolumeclaims':
        return [this.claimsByStem, this.claimsBySetName];
      case 'persistentvolumes':
        return [
          this.volumesByClaimStem,
          this.volumesByHost,
          this.volumesByClass,
        ];
      case 'volumesnapshots':
        return [this.snapshotsByClaimStem];
      case 'volumeattachments':
        return [this.attachmentsByVolume];
      case 'controllerrevisions':
        return [this.revisionsByOwner];
      case 'poddisruptionbudgets':
        return [this.budgetsByNamespace];
      case 'services':
        return [this.servicesByNamespace];
      case 'endpointslices':
        return [this.slicesByService];
      default:
        return [];
    }
  }

  /**
   * StatefulSets whose volumeClaimTemplates use this StorageClass, including by
   * default.
   */
  setsOfClass(storageClass: StorageClassFacts): StatefulSetFacts[] {
    const named = this.setsByClass.get(storageClass.name);
    return storageClass.isDefault
      ? [...named, ...this.setsByClass.get(DEFAULT_CLASS)]
      : named;
  }
}

function claimKeys(
  namespace: string | undefined,
  volumes: readonly PodVolumeFacts[],
): string[] {
  const names = new Set(volumes.flatMap(({ claimName }) => claimName ?? []));
  return [...names].map(name => objectKey(namespace, name));
}

/** `data-consul` of `data-consul-0`, also if a restore has set that PVC aside. `undefined` without an ordinal. */
export function claimStem(name: string): string | undefined {
  return /^(.+)-\d+$/.exec(originOfClaim(name))?.[1];
}

/** A PVC without an ordinal has a key of its own, which no stem can equal. */
export function stemKey(namespace: string | undefined, claim: string): string {
  return objectKey(namespace, claimStem(claim) ?? `=${originOfClaim(claim)}`);
}
