apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: ${{ values.name | dump }}
  description: ${{ (values.description or values.name) | dump }}
  annotations:
    stateful-apps.io/statefulset: ${{ (values.cluster + '/' + values.namespace + '/' + values.name) | dump }}
    backstage.io/kubernetes-cluster: ${{ values.cluster | dump }}
    backstage.io/kubernetes-namespace: ${{ values.namespace | dump }}
    backstage.io/kubernetes-label-selector: ${{ ('app=' + values.name) | dump }}
spec:
  type: service
  lifecycle: experimental
  owner: ${{ values.owner | dump }}
