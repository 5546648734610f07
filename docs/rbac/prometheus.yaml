# RBAC permission to read volume usage from a Prometheus Service through the API
# server. Its holder can read every metric of that Prometheus. A Prometheus that
# is configured by `url` requires no RBAC permission.
#
# Edit `resourceNames` to match the settings, as <scheme>:<name>:<port>.
#
#     kubectl -n <namespace of Prometheus> apply -f prometheus.yaml
#
#     statefulApps:
#       clusters:
#         - name: <cluster name in the Kubernetes plugin>
#           usage:
#             prometheus:
#               service: { namespace: monitoring, name: prometheus, port: 9090 }
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stateful-apps-probe-prometheus
rules:
  - apiGroups: ['']
    resources: [services/proxy]
    resourceNames: ['http:prometheus:9090']
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stateful-apps-probe-prometheus
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stateful-apps-probe-prometheus
subjects:
  - kind: ServiceAccount
    name: stateful-apps-probe
    namespace: backstage
