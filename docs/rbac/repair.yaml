# What carrying out repairs takes, with a ServiceAccount of its own. Who holds it
# can run commands in all pods of the namespaces that it is bound in, create pods
# there and change the StatefulSets. So they can mount and read every Secret of
# these namespaces, use every ServiceAccount there, and reach the nodes as far as
# Pod Security admission lets a pod. It is therefore never the credential that
# plugin-kubernetes has, which users reach through its proxy.
#
#     kubectl create namespace backstage     # if it does not exist yet
#     kubectl apply -f repair.yaml
#     kubectl -n backstage create token stateful-apps-repair --duration=8760h
#
# This file binds nothing. Bind the role in each namespace whose apps may be
# repaired, and name the same ones in the configuration:
#
#     kubectl -n <namespace> create rolebinding stateful-apps-repair \
#       --clusterrole=stateful-apps-repair --serviceaccount=backstage:stateful-apps-repair
#
#     statefulApps:
#       repair:
#         enabled: true
#         backupKey: ${STATEFUL_APPS_BACKUP_KEY}
#         clusters:
#           - name: <name that plugin-kubernetes has for the cluster>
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
  # The commands in servers (execCommand): the WebSocket is a get, and newer API
  # servers want create besides. For single apps only, give this rule the
  # resourceNames of their pods, and of <name of the StatefulSet>-rescue.
  - apiGroups: ['']
    resources: [pods/exec]
    verbs: [get, create]
  # To see that a pod is the one that is meant (requirePod), to delete the pods of
  # a cluster that is made anew, and to create the one that proves the copy of its
  # data: it gets an image and room of its own, and nothing of the namespace.
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, create, delete]
  # To take servers that no longer exist out of Consul's catalog, for which its
  # program has no command (deleteCatalogNode), to read our own key with each server
  # and compare the records of all at one index (digestRecords), and to see what a
  # restore would take away (countKeys). Also to reconnect client agents and to
  # write restored keys.
  - apiGroups: ['']
    resources: [pods/proxy]
    verbs: [get, update]
  # To keep clients away while a cluster is empty.
  - apiGroups: ['']
    resources: [services]
    verbs: [patch]
  # Of all replicas of the backend, one at a time repairs an app.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
  # Restart, scale and roll back, which take the revision that comes back.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get]
  # A server starts anew on an empty claim once its old one is gone.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [delete]
