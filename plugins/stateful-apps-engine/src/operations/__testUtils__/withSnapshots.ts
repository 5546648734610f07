import { AppInputs, projectObject, SNAPSHOT_KEYS } from '../../common';

/** Puts an app on a CSI driver, with the ready snapshot set `first`. @public */
export function withSnapshots(inputs: AppInputs): AppInputs {
  const driver = 'csi.example.com';
  const { namespace, uid } = inputs.statefulSet;
  for (const each of inputs.storageClasses) each.provisioner = driver;
  for (const each of inputs.persistentVolumes) {
    each.driver = driver;
    if (each.claim) each.claim.uid ??= each.claim.name;
  }
  inputs.snapshots = {
    classes: [
      projectObject('volumesnapshotclasses', {
        metadata: {
          name: 'snap',
          uid: 'snap',
          annotations: { 'stateful-apps.io/copy-location': 'storage' },
        },
        driver,
        deletionPolicy: 'Delete',
      })!,
    ],
    items: inputs.claims.map(({ name }) =>
      projectObject('volumesnapshots', {
        metadata: {
          name: `${name}-first`,
          uid: `${name}-first`,
          namespace,
          creationTimestamp: inputs.now,
          annotations: {
            [SNAPSHOT_KEYS.set]: 'first',
            [SNAPSHOT_KEYS.appUid]: uid,
          },
        },
        spec: {
          volumeSnapshotClassName: 'snap',
          source: { persistentVolumeClaimName: name },
        },
        status: { readyToUse: true, restoreSize: '1Gi' },
      })!,
    ),
  };
  return inputs;
}
