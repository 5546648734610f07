apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-engine
  title: '@stateful-apps/engine'
  description: The pure decisions of the backend
spec:
  type: backstage-common-library
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
