/** The English text of the Volumes sub-tab. */
export const volumesMessages = {
  title: 'Volumes',
  description:
    'One row per PersistentVolumeClaim (PVC), and per data path that has no PVC.',
  none: 'The pods have no volumes that hold data.',
  stopped:
    'The app has 0 replicas. These PVCs keep its data, and a scale-up mounts them again.',
  stoppedWithout: 'The app has 0 replicas, and no PVC of a replica was found.',
  volume: 'PVC',
  boundTo: 'PV {{name}}',
  replica: 'Replica',
  size: 'Size',
  usage: 'Usage',
  storageClass: 'StorageClass',
  reclaim: 'Reclaim policy',
  durability: 'Durability',
  noClaim: 'No PVC ({{source}})',
  container: 'container filesystem',
  unknown: 'unknown',
  age: 'Age',
  delete: 'Delete',
  snapshots: {
    object: 'VolumeSnapshot {{name}}, deletion policy {{policy}}',
    pending: 'Not ready',
    deleting: 'Being deleted',
    afterLoss: 'Taken after the loss',
    imported: 'imported',
    superseded: 'Has the data that a restore replaced',
    foreign: 'From an earlier StatefulSet of this name',
    restore: 'Restore',
    copy: 'Open a copy',
    restoreAll: 'Restore all',
    deleteSet: 'Delete set',
    omitted:
      'Older snapshots that are not listed: {{total}}. See them with kubectl get volumesnapshot.',
    setName: 'Snapshot name',
    setNameHelp: "Optional. Default: today's date.",
  },
  copy: {
    title: 'Copy',
    source: 'Pod {{pod}} has the data of {{replica}} from {{snapshot}}.',
    provisioning: 'It starts once the storage has restored its volumes.',
    deleting: 'It is being deleted.',
    problem: 'The copy is not running. Kubernetes reports: {{problem}}',
    expires: 'It expires at {{time}}, with whatever you save there.',
    enter: 'Open a shell in the copy',
    copyCommand: 'Copy the command',
  },
  replaced: {
    title: 'Replaced volumes',
    description:
      'The data from before each restore or undo. These PVCs use storage until you delete them.',
    restore: {
      data: 'Has the data from before the restore.',
      one: 'Undo restore',
      all: 'Undo all',
    },
    undo: {
      data: 'Has the restored data, as it was before the undo.',
      one: 'Redo restore',
      all: 'Redo all',
    },
    afterLoss: 'It lacks the lost data.',
  },
  retained: {
    title: 'Retained snapshots',
    description:
      'Their VolumeSnapshots are gone, but the storage still has the data. Import a set to restore it. The import requires RBAC permission to create VolumeSnapshotContents, and is safe to repeat.',
    recordedTitle: 'Remote snapshots',
    recorded:
      "These sets are listed from this plugin's records, and the storage was not checked. Import a set to restore it. The import requires RBAC permission to create VolumeSnapshotContents, and is safe to repeat.",
    omittedRecorded: 'Older sets that are not listed: {{total}}.',
    set: 'Set',
    claims: 'PVCs',
    show: 'Show import',
    hide: 'Hide import',
    command: 'Import the set {{set}}',
    commandElsewhere:
      'Import the set {{set}}. Use the kubectl context of the new cluster.',
    omitted:
      'Older sets that are not listed: {{total}}. See them with kubectl get volumesnapshotcontent.',
  },
  deleted: {
    title: 'PVCs and snapshots of deleted StatefulSets',
    description: 'They keep their data and their storage. No pod mounts them.',
    show: 'Show how to delete them',
    hide: 'Hide how to delete them',
    command: 'Delete the PVCs and their data',
    snapshots: 'Snapshots of {{app}}',
    contentsCommand: 'Delete the VolumeSnapshotContents',
    snapshotsCommand: 'Delete the snapshots and their data',
    restore:
      'To restore a snapshot, create the app again with the same name and owner, and open its Protection sub-tab. With 0 replicas, it does not start empty first.',
  },
  retention: 'PVC retention policy',
  whenScaled: {
    Retain: 'Scaling down keeps the PVCs',
    Delete: 'Scaling down deletes the PVCs of the removed replicas',
  },
  whenDeleted: {
    Retain: 'Deleting the StatefulSet keeps the PVCs',
    Delete: 'Deleting the StatefulSet deletes the PVCs',
  },
} as const;
