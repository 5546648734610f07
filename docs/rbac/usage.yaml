# RBAC permission to read volume usage from the kubelets. Warning: `get` on
# nodes/proxy also allows running commands in every pod of the cluster. The
# feature is therefore disabled by default. Grant the role to the probe
# ServiceAccount, never to the read credential.
#
#     kubectl apply -f usage.yaml       # after probe.yaml
#
#     statefulApps:
#       clusters:
#         - name: <cluster name in the Kubernetes plugin>
#           usage: { kubeletStats: true }
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-probe-usage
rules:
  - apiGroups: ['']
    resources: [nodes/proxy]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: stateful-apps-probe-usage
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: stateful-apps-probe-usage
subjects:
  - kind: ServiceAccount
    name: stateful-apps-probe
    namespace: backstage
