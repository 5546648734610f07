import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  ControllerRevisionFacts,
  copiedAppOf,
  DisruptionBudgetFacts,
  EndpointSliceFacts,
  FactsByResource,
  originOfClaim,
  parseAsideClaim,
  PersistentVolumeFacts,
  PodFacts,
  PodVolumeFacts,
  releaseOf,
  ServiceFacts,
  SnapshotContentFacts,
  StatefulSetFacts,
  StorageClassFacts,
  VolumeAttachmentFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { setNameOfClaim } from '@stateful-apps/engine/status';
import { Labels } from '../types';
import { claimPrefixesOf, objectKey } from './keys';
import { LabelIndex } from './LabelIndex';
import { Index } from './ObjectIndex';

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
  readonly setsByNamespace = new LabelIndex<StatefulSetFacts>(
    set => set.templateLabels,
  );
  readonly podsByNamespace = new LabelIndex<PodFacts>(pod => pod.labels);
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
  readonly claimsByRelease = new Index<ClaimFacts>(claim =>
    releaseKeys(claim.namespace, claim.labels),
  );
  readonly claimsByCopiedApp = new Index<ClaimFacts>(claim => {
    const app = copiedAppOf(claim);
    return app ? [objectKey(claim.namespace, app)] : [];
  });
  readonly volumesByClaimStem = new Index<PersistentVolumeFacts>(({ claim }) =>
    claim ? [stemKey(claim.namespace, claim.name)] : [],
  );
  readonly snapshotsByClaimStem = new Index<VolumeSnapshotFacts>(
    ({ namespace, claim }) =>
      claim && !parseAsideClaim(claim) ? [stemKey(namespace, claim)] : [],
  );
  readonly contentsByNamespace = new Index<SnapshotContentFacts>(content => [
    content.snapshot.namespace,
  ]);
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
  readonly budgetsByNamespace = new LabelIndex<DisruptionBudgetFacts>(
    budget => budget.matchLabels,
  );
  readonly servicesByNamespace = new LabelIndex<ServiceFacts>(
    service => service.selector,
  );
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
          this.podsByNamespace,
          this.podsWithoutOwner,
          this.podsByNode,
          this.podsByClaim,
        ];
      case 'persistentvolumeclaims':
        return [
          this.claimsByStem,
          this.claimsBySetName,
          this.claimsByRelease,
          this.claimsByCopiedApp,
        ];
      case 'persistentvolumes':
        return [
          this.volumesByClaimStem,
          this.volumesByHost,
          this.volumesByClass,
        ];
      case 'volumesnapshots':
        return [this.snapshotsByClaimStem];
      case 'volumesnapshotcontents':
        return [this.contentsByNamespace];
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

/** The key of the Helm release that these labels name, if they do. */
export function releaseKeys(
  namespace: string | undefined,
  labels: Labels,
): string[] {
  const release = releaseOf(labels);
  return release ? [objectKey(namespace, release)] : [];
}

/** `data-consul` of `data-consul-0`, also if a restore has set that PVC aside. `undefined` without an ordinal. */
export function claimStem(name: string): string | undefined {
  return /^(.+)-\d+$/.exec(originOfClaim(name))?.[1];
}

/** A PVC without an ordinal has a key of its own, which no stem can equal. */
export function stemKey(namespace: string | undefined, claim: string): string {
  return objectKey(namespace, claimStem(claim) ?? `=${originOfClaim(claim)}`);
}
