import {
  ANNOTATION_ACCEPTED_LOSS,
  scheduleAnnotation,
  DryRunRequest,
  LABEL_HELD,
  RawSet,
  shellCommand,
  SNAPSHOT_KEYS,
  UpdateStrategy,
} from '../../../common';
import { mergePatchOf, pausePatch } from './setChanges';

// The requests that a step's printed command, its dry run and its executor share.
// The executor adds the UID or the resourceVersion that it has read.

/** A JSON merge patch of one object. */
export interface PatchRequest extends DryRunRequest {
  verb: 'patch';
  body: { metadata?: object; spec?: object };
}

type Resource = DryRunRequest['resource'];
type Annotations = Record<string, string | null>;

export function patchOf(
  resource: Resource,
  name: string,
  body: PatchRequest['body'],
): PatchRequest {
  return { verb: 'patch', resource, name, body };
}

export function deletionOf(resource: Resource, name: string): DryRunRequest {
  return { verb: 'delete', resource, name };
}

const KUBECTL_NAMES: Partial<Record<Resource, string>> = {
  services: 'service',
  statefulsets: 'statefulset',
  persistentvolumeclaims: 'pvc',
  persistentvolumes: 'pv',
};

/**
 * The command that sends a patch, or several that differ only in the object's name.
 *
 * @param namespace - Omit it for a PersistentVolume.
 */
export function patchCommand(
  patches: PatchRequest | PatchRequest[],
  namespace?: string,
): string {
  const all = [patches].flat();
  const [{ resource, body }] = all;
  const scope = resource === 'persistentvolumes' ? [] : ['-n', namespace];
  const kind = KUBECTL_NAMES[resource] ?? resource;
  const words = [...scope, 'patch', kind, ...all.map(it => it.name)];
  return shellCommand`kubectl ${words} --type=merge -p ${JSON.stringify(body)}`;
}

export function expansionPatch(claim: string, size: string): PatchRequest {
  const spec = { resources: { requests: { storage: size } } };
  return patchOf('persistentvolumeclaims', claim, { spec });
}

/** A merge patch replaces the whole list. */
export function finalizersPatch(
  claim: string,
  finalizers: string[],
): PatchRequest {
  return patchOf('persistentvolumeclaims', claim, { metadata: { finalizers } });
}

/** Adds a label that no pod has to a Service's selector, or removes it. */
export function selectorPatch(
  service: string,
  isHeld: boolean,
  annotations: Annotations = {},
): PatchRequest {
  return patchOf('services', service, {
    ...(Object.keys(annotations).length > 0 && { metadata: { annotations } }),
    spec: { selector: { [LABEL_HELD]: isHeld ? 'true' : null } },
  });
}

export function pauseRolloutsPatch(
  set: string,
  saved: UpdateStrategy,
  annotations?: Annotations,
): PatchRequest {
  const { metadata, spec } = pausePatch(saved);
  return patchOf('statefulsets', set, {
    metadata: { annotations: { ...metadata.annotations, ...annotations } },
    spec,
  });
}

export function strategyPatch(
  set: string,
  updateStrategy: UpdateStrategy,
  annotations: Annotations,
): PatchRequest {
  return patchOf('statefulsets', set, {
    metadata: { annotations },
    spec: { updateStrategy },
  });
}

/** Sends only the fields that differ. */
export function specPatch(
  set: string,
  from: RawSet['spec'],
  to: RawSet['spec'],
): PatchRequest {
  return patchOf('statefulsets', set, { spec: mergePatchOf(from, to) });
}

export function acceptedLossPatch(set: string, at: string): PatchRequest {
  const annotations = { [ANNOTATION_ACCEPTED_LOSS]: at };
  return patchOf('statefulsets', set, { metadata: { annotations } });
}

export function schedulePatch(
  set: string,
  { schedule, scheduleOf }: { schedule: string; scheduleOf?: 'restore-tests' },
): PatchRequest {
  const annotations = { [scheduleAnnotation(scheduleOf)]: schedule };
  return patchOf('statefulsets', set, { metadata: { annotations } });
}

/** Any new value ends the backoff of the StatefulSet controller. */
export function wakePatch(set: string, value: string): PatchRequest {
  const annotations = { [SNAPSHOT_KEYS.restored]: value };
  return patchOf('statefulsets', set, { metadata: { annotations } });
}

export interface VolumeChange {
  /** The reclaim policy. */
  policy?: string;
  /** Frees the volume for the next PVC that has its PVC's name. */
  isReserved?: boolean;
  /** With `isReserved`: the next PVC has this name instead. */
  claim?: string;
}

export function volumePatch(
  volume: string,
  { policy, isReserved, claim }: VolumeChange,
): PatchRequest {
  const claimRef = {
    ...(claim && { name: claim }),
    uid: null,
    resourceVersion: null,
  };
  return patchOf('persistentvolumes', volume, {
    spec: {
      ...(policy && { persistentVolumeReclaimPolicy: policy }),
      ...(isReserved && { claimRef }),
    },
  });
}
