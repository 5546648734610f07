/** The English text of the Volumes sub-tab. */
export const volumesMessages = {
  title: 'Volumes',
  description:
    'One row per PersistentVolumeClaim (PVC), and per data path that has no PVC.',
  none: 'The pods have no volumes that hold data.',
  volume: 'PVC',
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
  deleted: {
    title: 'PVCs of deleted StatefulSets',
    description: 'They keep their data and their storage. No pod mounts them.',
    show: 'Show how to delete them',
    hide: 'Hide how to delete them',
    command: 'Delete the PVCs and their data',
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
