import {
  ANNOTATION_COPY_LOCATION,
  appUidOf,
  ClaimFacts,
  PodPin,
  RepairAction,
  SNAPSHOT_KEYS,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { isReady } from '../../../status/identityState';
import { snapshotClassFor } from '../../../status/volumes/snapshots';
import { snapshotStorage } from '../../../status/volumes/snapshotStorage';
import { ownMetadata } from '../../steps/objects/ownMetadata';
import { ReplicaClaim } from './replicaClaims';
import { lossLabel } from './restoreSources';

/** Where a running container mounts each PVC. */
function mountsToSync(
  claims: readonly ReplicaClaim[],
): Array<PodPin & { container: string; dataPath: string }> {
  return claims.flatMap(({ slot: { pod }, volume: name }) => {
    const mount = pod?.mounts.find(
      ({ volume, container }) =>
        volume === name &&
        pod.containers.some(
          it => it.name === container && it.state === 'running',
        ),
    );
    return pod && mount
      ? {
          pod: pod.name,
          podUid: pod.uid,
          container: mount.container,
          dataPath: mount.mountPath,
        }
      : [];
  });
}

/** A ControllerRevision can expire before the snapshot does, so the snapshot names its images. */
function imagesOf(
  { set, inputs }: AssessContext,
  { pod }: IdentitySlot,
): Record<string, string> {
  const containers =
    pod?.containers.filter(it => !it.init) ??
    inputs.controllerRevisions.find(
      it => it.name === set.status.currentRevision,
    )?.containers;
  const text = containers?.map(it => `${it.name}=${it.image}`).join();
  return text ? { [SNAPSHOT_KEYS.images]: text } : {};
}

/** A class can be edited, so the snapshot keeps where it was stored. */
function locationOf(
  context: AssessContext,
  claim: ClaimFacts,
): Record<string, string> {
  const className = snapshotClassFor(context, claim).found?.name;
  const { location } = snapshotStorage(context, {
    claim: claim.name,
    className,
  });
  return location ? { [ANNOTATION_COPY_LOCATION]: location } : {};
}

/** No template describes a PVC that the pod template names, so its snapshot does. */
function describeClaim(claim: ClaimFacts): string {
  const { name, namespace, uid, labels } = claim;
  const annotations = { ...claim.copiedAnnotations, ...claim.ownerAnnotations };
  const {
    storageClassName,
    accessModes,
    volumeMode,
    requestedBytes: storage,
  } = claim;
  return JSON.stringify({
    metadata: { name, namespace, uid, labels, annotations },
    spec: {
      storageClassName,
      accessModes,
      volumeMode,
      resources: { requests: { storage: storage?.toString() } },
    },
  });
}

/**
 * The action that takes the set `name`.
 *
 * @param annotate - Further annotations for the snapshot of a PVC.
 */
export function snapshotAction(
  context: AssessContext,
  claims: ReadonlyArray<ReplicaClaim & { claim: ClaimFacts }>,
  name: string,
  annotate: (claim: ClaimFacts) => Record<string, string> = () => ({}),
): RepairAction & { type: 'take-snapshots' } {
  const { set, inputs } = context;
  const { namespace } = set;
  const isStopped = set.replicas === 0 && inputs.pods.length === 0;
  // A stopped app may have been stopped because it crashed.
  const isHealthy =
    claims.every(({ slot }) => slot.pod && isReady(slot.pod)) &&
    inputs.previous?.verdict.state !== 'needs-person';
  const manifests = claims.map(({ claim, template, slot }) => ({
    apiVersion: 'snapshot.storage.k8s.io/v1',
    kind: 'VolumeSnapshot',
    metadata: {
      name: `${claim.name}-${name}`,
      namespace,
      ...ownMetadata(inputs, 'copy', {
        like: {
          labels: { ...template?.labels, ...claim.labels },
          annotations: template
            ? template.annotations
            : claim.copiedAnnotations,
        },
        own: {
          annotations: {
            [SNAPSHOT_KEYS.set]: name,
            [SNAPSHOT_KEYS.appUid]: appUidOf(set),
            ...(slot.pod?.revision && {
              [SNAPSHOT_KEYS.revision]: slot.pod.revision,
            }),
            ...imagesOf(context, slot),
            ...(!isHealthy && { [SNAPSHOT_KEYS.unhealthy]: 'true' }),
            ...(isStopped && { [SNAPSHOT_KEYS.stopped]: 'true' }),
            ...(!template && { [SNAPSHOT_KEYS.claim]: describeClaim(claim) }),
            ...locationOf(context, claim),
            ...lossLabel(context, { claim: claim.name, takenAt: inputs.now }),
            ...annotate(claim),
          },
        },
      }),
    },
    spec: {
      volumeSnapshotClassName: snapshotClassFor(context, claim).found?.name,
      source: { persistentVolumeClaimName: claim.name },
    },
  }));
  return { type: 'take-snapshots', manifests, sync: mountsToSync(claims) };
}
