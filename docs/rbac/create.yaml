# What creating and deleting apps takes, with a ServiceAccount of its own. Who
# holds it can read and change all Secrets, and run commands in all pods, of the
# namespaces that it is bound in; it is therefore never the credential that
# plugin-kubernetes has, which users reach through its proxy.
#
#     kubectl create namespace backstage     # if it does not exist yet
#     kubectl apply -f create.yaml
#     kubectl -n backstage create token stateful-apps-create --duration=8760h
#
# This file binds nothing. Bind the role in each namespace that apps may be
# created in, and name the same ones in the configuration:
#
#     kubectl -n <namespace> create rolebinding stateful-apps-create \
#       --clusterrole=stateful-apps-create --serviceaccount=backstage:stateful-apps-create
#
#     statefulApps:
#       create:
#         enabled: true
#         clusters:
#           - name: <name that plugin-kubernetes has for the cluster>
#             namespaces: [<namespace>]
#             serviceAccountToken: ${STATEFUL_APPS_CREATE_TOKEN}
#
# With `useAppSecrets: true` beside the token, the gateway also uses this
# ServiceAccount to read the Secrets <name>-acl and <name>-tls of the Consul
# clusters that it created. preflight.yaml has an optional second role.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: stateful-apps-create
  namespace: backstage
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-create
rules:
  # The objects of an app (the gateway's serveObject, serveObjects, serveApply
  # and serveDelete). Server-side apply takes patch, and create besides where
  # the object does not exist; get tells whose an object of this name is; list,
  # by the app's labels, finds what there is to delete.
  - apiGroups: ['']
    resources: [services, serviceaccounts, configmaps, secrets]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, create, patch, delete]
  # Consul's servers find each other with a Role of their own. Kubernetes lets
  # nobody hand out rights that he has not: no Role can come of this rule but
  # of the rights in this file.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, list, create, patch, delete]
  # The rights in that Role, which its maker needs to have. get is used as well
  # to see that a pod is the one that is meant before a command is run in it
  # (runInContainer), and list to find those of somebody else that carry the
  # label of a new app (serveObjects).
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list]
  # Claims are made by Kubernetes, and deleted only where that is asked for.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get, list, delete]
  # To run `consul members` and `consul operator raft list-peers` in a server
  # (execCommand): the WebSocket is a get, and newer API servers want create
  # besides. Nothing but the members table, and who votes where access control
  # hides it, depends on it.
  - apiGroups: ['']
    resources: [pods/exec]
    verbs: [get, create]
  # Bound in a namespace, this is the right to get that namespace and no other.
  - apiGroups: ['']
    resources: [namespaces]
    verbs: [get]
# Which of these rights are missing is asked with SelfSubjectAccessReviews
# (reviewAccess); every ServiceAccount may, by Kubernetes' system:basic-user.
---
# Only for createNamespaces. Nothing can be bound in a namespace that does not
# exist yet, so that it takes both roles in the whole cluster, all Secrets of it
# included. It is better to create and bind the namespaces beforehand, and to do
# without this.
#
#     kubectl create clusterrolebinding stateful-apps-create \
#       --clusterrole=stateful-apps-create --serviceaccount=backstage:stateful-apps-create
#     kubectl create clusterrolebinding stateful-apps-create-namespaces \
#       --clusterrole=stateful-apps-create-namespaces --serviceaccount=backstage:stateful-apps-create
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-create-namespaces
rules:
  - apiGroups: ['']
    resources: [namespaces]
    verbs: [create, patch]
