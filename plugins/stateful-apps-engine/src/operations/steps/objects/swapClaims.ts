import { AppInputs, ObjectMetadata, VolumeSwap } from '../../../common';
import { KnownApp } from './ownMetadata';

/** The name and the optional metadata of a new PVC. */
export interface NewClaim extends Partial<ObjectMetadata> {
  name: string;
  /** Default: the size of the volume. */
  size?: string;
}

/** The fields of a PersistentVolume's spec that its PVC must repeat. */
export interface VolumeSpec {
  accessModes?: string[];
  capacity?: { storage: string };
  storageClassName?: string;
  volumeAttributesClassName?: string;
  volumeMode?: string;
}

/** A PVC that can bind only to this volume. */
export function claimForVolume(
  { size, ...metadata }: NewClaim & { namespace?: string },
  volumeName: string | undefined,
  volume: VolumeSpec,
): object {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec: {
      volumeName,
      accessModes: volume.accessModes,
      storageClassName: volume.storageClassName ?? '',
      volumeAttributesClassName: volume.volumeAttributesClassName,
      volumeMode: volume.volumeMode,
      resources: { requests: size ? { storage: size } : volume.capacity },
    },
  };
}

function volumeOfClaim(
  { claims, persistentVolumes }: AppInputs,
  name: string,
): VolumeSpec {
  const claim = claims.find(it => it.name === name);
  const volume = persistentVolumes.find(it => it.name === claim?.volumeName);
  return {
    ...volume,
    accessModes: claim?.accessModes,
    volumeMode: claim?.volumeMode,
    capacity: { storage: String(volume?.capacityBytes) },
  };
}

/** The PVC that keeps the replaced volume. */
export function keptClaim(inputs: AppInputs, swap: VolumeSwap): object {
  const { namespace } = inputs.statefulSet;
  return claimForVolume(
    { ...swap.keptMetadata, name: swap.kept, namespace },
    swap.volume,
    volumeOfClaim(inputs, swap.claim),
  );
}

/**
 * A replica's PVC comes back with its own metadata, and with the defaults.
 *
 * @param template - The metadata of its PVC template. Default: what the facts keep of it.
 */
export function restoredMetadata(
  app: KnownApp | undefined,
  { claim, pod, labels, manifest }: VolumeSwap,
  template:
    Partial<ObjectMetadata> | undefined = app?.statefulSet.claimTemplates.find(
    it => `${it.name}-${pod}` === claim,
  ),
): NewClaim {
  const defaults = app?.defaultMetadata;
  return {
    name: claim,
    size: manifest?.size,
    labels: { ...defaults?.labels, ...template?.labels, ...labels },
    annotations: {
      ...defaults?.annotations,
      ...template?.annotations,
      ...manifest?.annotations,
    },
  };
}

/** The replica's PVC on the incoming volume, which has no name until it is provisioned. */
export function restoredClaim(
  inputs: AppInputs,
  swap: VolumeSwap,
  volumeName?: string,
): object {
  const { namespace } = inputs.statefulSet;
  const { spec } = (swap.staging ?? {}) as {
    spec?: VolumeSpec & { resources: { requests: { storage: string } } };
  };
  return claimForVolume(
    { ...restoredMetadata(inputs, swap), namespace },
    volumeName,
    spec
      ? { ...spec, capacity: spec.resources.requests }
      : volumeOfClaim(inputs, swap.source),
  );
}
