/** Annotations, finalizers and names that the parts of storage share. */
export const storageNames = {
  className: 'standard',
  provisioner: 'local.practice-cluster',
  defaultClass: 'storageclass.kubernetes.io/is-default-class',
  selectedNode: 'volume.kubernetes.io/selected-node',
  storageProvisioner: 'volume.kubernetes.io/storage-provisioner',
  betaStorageProvisioner: 'volume.beta.kubernetes.io/storage-provisioner',
  provisionedBy: 'pv.kubernetes.io/provisioned-by',
  bindCompleted: 'pv.kubernetes.io/bind-completed',
  boundByController: 'pv.kubernetes.io/bound-by-controller',
  claimProtection: 'kubernetes.io/pvc-protection',
  volumeProtection: 'kubernetes.io/pv-protection',
  fill: 'practice-cluster/fill',
};
