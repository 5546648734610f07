# RBAC permissions with which the stateful apps backend lists and watches a
# cluster. They allow no writes, no access to Secrets or ConfigMaps, and no
# exec, proxy or logs.
#
#     kubectl create namespace backstage     # if it does not exist yet
#     kubectl apply -f read.yaml
#
# Then create a token that lasts; see docs/rbac.md#tokens.
#
# Set the token as statefulApps.clusters[].read.serviceAccountToken. Do not give
# it to the Kubernetes plugin, whose users would see every pod's env values.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: stateful-apps-read
  namespace: backstage
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-read
rules:
  - apiGroups: [apps]
    resources: [statefulsets, controllerrevisions]
    verbs: [list, watch]
  - apiGroups: ['']
    resources:
      - pods
      - services
      - persistentvolumeclaims
      - persistentvolumes
      - nodes
      - events
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, volumeattachments]
    verbs: [list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  # Optional. Lists the snapshots of each replica's volumes, and the retained
  # snapshots of deleted apps.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots, volumesnapshotclasses, volumesnapshotcontents]
    verbs: [list, watch]
  # Optional. Reads the CronJob that stateful-apps.io/backup-cronjob names.
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: stateful-apps-read
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: stateful-apps-read
subjects:
  - kind: ServiceAccount
    name: stateful-apps-read
    namespace: backstage
---
# For repair plans. A renewed Lease shows that a kubelet is alive, and so has
# stopped its old containers. Leases are read by name, and only for nodes that
# ran a lost server.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stateful-apps-read-leases
  namespace: kube-node-lease
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stateful-apps-read-leases
  namespace: kube-node-lease
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stateful-apps-read-leases
subjects:
  - kind: ServiceAccount
    name: stateful-apps-read
    namespace: backstage
---
# Optional. Used only if the Kubernetes plugin shares this credential: it then
# shows a pod's YAML to users with the permission `kubernetes.proxy`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-read-inspect
rules:
  - apiGroups: ['']
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: stateful-apps-read-inspect
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: stateful-apps-read-inspect
subjects:
  - kind: ServiceAccount
    name: stateful-apps-read
    namespace: backstage
