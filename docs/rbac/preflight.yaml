# Optional. Lets the preflight dry-run one pod and one PVC of a new app, so it
# sees their admission rules: Pod Security, OpenShift SCCs, ResourceQuotas,
# LimitRanges, admission policies and webhooks. Without this role the preflight
# sees only Pod Security and the rules that apply to StatefulSets.
#
# The gateway creates nothing with it. The role adds little risk, because the
# ServiceAccount of create.yaml can already create both through a StatefulSet.
#
#     kubectl apply -f preflight.yaml
#     kubectl -n <namespace> create rolebinding stateful-apps-create-preflight \
#       --clusterrole=stateful-apps-create-preflight --serviceaccount=backstage:stateful-apps-create
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: stateful-apps-create-preflight
rules:
  # Kubernetes authorizes a dry run like the real request.
  - apiGroups: ['']
    resources: [pods, persistentvolumeclaims]
    verbs: [create]
