import { FactsByResource, ImageDefaults, ResourceName } from '../model';
import { MemberDetector } from './detect/providers';
import { TOOL_PROJECTORS } from './project/backupTools';
import {
  projectDisruptionBudget,
  projectEvent,
  projectNode,
} from './project/cluster';
import { projectPersistentVolume } from './project/persistentVolume';
import { projectPod } from './project/pod';
import { projectEndpointSlice, projectService } from './project/services';
import {
  projectSnapshotContent,
  projectVolumeSnapshot,
  projectVolumeSnapshotClass,
} from './project/snapshots';
import {
  projectControllerRevision,
  projectStatefulSet,
} from './project/statefulSet';
import {
  projectClaim,
  projectStorageClass,
  projectVolumeAttachment,
} from './project/storage';

type Projectors = {
  readonly [R in ResourceName]: (
    raw: unknown,
    providers?: readonly MemberDetector[],
    images?: readonly ImageDefaults[],
  ) => FactsByResource[R] | undefined;
};

const PROJECTORS: Projectors = {
  statefulsets: projectStatefulSet,
  controllerrevisions: projectControllerRevision,
  pods: projectPod,
  persistentvolumeclaims: projectClaim,
  persistentvolumes: projectPersistentVolume,
  nodes: projectNode,
  events: projectEvent,
  storageclasses: projectStorageClass,
  volumeattachments: projectVolumeAttachment,
  poddisruptionbudgets: projectDisruptionBudget,
  services: projectService,
  endpointslices: projectEndpointSlice,
  volumesnapshots: projectVolumeSnapshot,
  volumesnapshotclasses: projectVolumeSnapshotClass,
  volumesnapshotcontents: projectSnapshotContent,
  ...TOOL_PROJECTORS,
};

/**
 * Copies the fields that the plugin uses from a Kubernetes object. It keeps no
 * reference, so the object can be garbage-collected.
 *
 * Accepts any input and does not throw: fields of the wrong type count as
 * absent, and text is cleaned and truncated. Env values and arguments are kept
 * only if a `DetectedApp` names them.
 *
 * @param resource - the resource that was listed or watched.
 * @param raw - the object as parsed from JSON.
 * @param providers - the member health providers, for StatefulSets.
 * @returns `undefined` if the object lacks a name, UID, namespace or essential
 * field (a StatefulSet's selector, an Event's object).
 */
export function projectObject<R extends ResourceName>(
  resource: R,
  raw: unknown,
  providers?: readonly MemberDetector[],
  images?: readonly ImageDefaults[],
): FactsByResource[R] | undefined {
  return PROJECTORS[resource](raw, providers, images);
}
