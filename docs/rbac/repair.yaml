# RBAC permissions for repairs, with a dedicated ServiceAccount. In the
# namespaces where it is bound, it can exec into all pods, create pods and
# change StatefulSets. It can therefore read every Secret and use every
# ServiceAccount there, and reach the nodes as far as Pod Security admission
# allows. Never use it as the Kubernetes plugin's credential, which users reach
# through that plugin's proxy.
#
#     kubectl create namespace backstage     # if it does not exist yet
#     kubectl apply -f repair.yaml
#
# Then create a token that lasts; see docs/rbac.md#tokens.
#
# This file binds nothing. Bind the role in each namespace where apps may be
# repaired, and list the same namespaces in the configuration:
#
#     kubectl -n <namespace> create rolebinding stateful-apps-repair \
#       --clusterrole=stateful-apps-repair --serviceaccount=backstage:stateful-apps-repair
#
#     statefulApps:
#       repair:
#         enabled: true
#         backupKey: ${STATEFUL_APPS_BACKUP_KEY}
#         clusters:
#           - name: <cluster name in the Kubernetes plugin>
#             namespaces: [<namespace>]
#             serviceAccountToken: ${STATEFUL_APPS_REPAIR_TOKEN}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: stateful-apps-repair
  namespace: backstage
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-repair
rules:
  # Runs commands in servers. The WebSocket is a get, and newer API servers also
  # require create. To allow only specific apps, add resourceNames with their
  # pods and <StatefulSet name>-rescue.
  - apiGroups: ['']
    resources: [pods/exec]
    verbs: [get, create]
  # Checks a pod's UID, deletes pods for a restart or rebuild, and creates the
  # rescue pod that verifies a copy of the data. The rescue pod gets only an
  # image and emptyDir volumes, and nothing from the namespace. A dry run of a
  # pod's creation checks quotas and admission rules before a restart. A volume
  # restore mounts each new volume in a pod that runs nothing.
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, create, delete]
  # Restarts evict pods, so that the API server enforces PodDisruptionBudgets.
  - apiGroups: ['']
    resources: [pods/eviction]
    verbs: [create]
  # Optional. Before a pod is replaced, checks that the ConfigMaps and Secrets
  # in its template exist and have the required keys. No value leaves the
  # gateway. Without it, plans list these objects as not checked.
  # chartSecretNamespaces requires it for Secrets.
  - apiGroups: ['']
    resources: [configmaps, secrets]
    verbs: [get]
  # Optional. Takes, restores and deletes volume snapshots.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [get, create, delete]
  # Optional. A plan to scale names the autoscaler that would revert it.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
  # Optional. A plan compares the sum of its new pods and storage with the quotas.
  - apiGroups: ['']
    resources: [resourcequotas]
    verbs: [list]
  # Calls Consul's HTTP API to remove lost servers from the catalog, read the
  # repair's marker key from each server, compare the servers' records, count
  # the keys that a restore would replace, reconnect client agents and write
  # restored keys.
  - apiGroups: ['']
    resources: [pods/proxy]
    verbs: [get, update]
  # Blocks client traffic while a cluster is empty.
  - apiGroups: ['']
    resources: [services]
    verbs: [patch]
  # A lock, so that only one backend replica repairs an app at a time.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
  # Restart, scale and roll back. A rollback reads the target revision.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get]
  # Deletes a leftover PVC, or a server's PVC so that the server resyncs onto an
  # empty one.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [delete]
  # Expands PVCs, creates empty ones for a Consul that has none, and checks
  # which volume a rescued PVC is bound to.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get, create, patch]
  # Recreates a StatefulSet around its running pods, to add a PVC template.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [create, delete]
