# What looking into the pods of one namespace takes, with a ServiceAccount of
# its own: GET through the API server's proxy, by which members are asked, and
# reading logs. Who holds it can read whatever these pods answer to GET, all keys
# of a Consul cluster without ACLs, for example, and whatever they write, which
# may hold secrets. It is therefore not part of the reading credential, which
# every user of plugin-kubernetes' proxy shares.
#
#     kubectl create namespace backstage     # if it does not exist yet
#     kubectl -n backstage create serviceaccount stateful-apps-probe
#     kubectl -n <namespace of the app> apply -f probe.yaml
#     kubectl -n backstage create token stateful-apps-probe --duration=8760h
#
# Apply it in each namespace whose apps are to be asked; the ServiceAccount and
# its token stay the same. Give the token to the backend:
#
#     statefulApps:
#       clusters:
#         - name: <name that plugin-kubernetes has for the cluster>
#           probe:
#             serviceAccountToken: ${STATEFUL_APPS_PROBE_TOKEN}
#
# Leave the second rule out where no logs are to be shown. To allow single pods
# only, add resourceNames to the rules, for the first in the form in which pods
# are asked, which is scheme:pod:port, for the second their plain names:
#
#     resourceNames: ['http:consul-0:8500', 'http:consul-1:8500', 'http:consul-2:8500']
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stateful-apps-probe
rules:
  - apiGroups: ['']
    resources: [pods/proxy]
    verbs: [get]
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stateful-apps-probe
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stateful-apps-probe
subjects:
  - kind: ServiceAccount
    name: stateful-apps-probe
    namespace: backstage
---
# Only for Consul servers that require a token or a client certificate, which
# pods/proxy does not pass on (see docs/consul-access.md), and as the fallback if
# a firewall, NetworkPolicy or service mesh blocks pods/proxy. Repairs also use
# this ServiceAccount's port-forward. It lets its holder
# connect to every port of every pod of the namespace, also to those that listen
# on the pod's loopback only; hence it is bound to nobody yet:
#
#     kubectl -n <namespace of the app> create rolebinding stateful-apps-probe-connect \
#       --role=stateful-apps-probe-connect --serviceaccount=backstage:stateful-apps-probe
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stateful-apps-probe-connect
rules:
  # The WebSocket is a get; from Kubernetes 1.35 on create is wanted besides.
  - apiGroups: ['']
    resources: [pods/portforward]
    verbs: [get, create]
  # To see that the pod is the one that is meant.
  - apiGroups: ['']
    resources: [pods]
    verbs: [get]
