# RBAC permissions to read what Velero has saved. They allow no backup, no
# restore and no download of a backup's contents.
#
#     kubectl -n <namespace of Velero> apply -f velero.yaml
#
# If that namespace is not velero, list it in statefulApps.velero.namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stateful-apps-read-velero
rules:
  - apiGroups: [velero.io]
    resources:
      - schedules
      - backups
      - backupstoragelocations
      - podvolumebackups
      - datauploads
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stateful-apps-read-velero
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stateful-apps-read-velero
subjects:
  - kind: ServiceAccount
    name: stateful-apps-read
    namespace: backstage
