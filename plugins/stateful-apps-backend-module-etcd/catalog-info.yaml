apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-backstage-plugin-backend-module-etcd
  title: '@stateful-apps/backstage-plugin-backend-module-etcd'
  description: 'Member health for etcd in the stateful apps backend'
spec:
  type: backstage-backend-plugin-module
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
