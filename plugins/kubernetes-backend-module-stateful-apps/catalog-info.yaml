apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-backstage-plugin-kubernetes-backend-module
  title: '@stateful-apps/backstage-plugin-kubernetes-backend-module'
  description: 'Kubernetes plugin module that gives the stateful apps backend its gateway to clusters'
spec:
  type: backstage-backend-plugin-module
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
