apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-backstage-plugin-common
  title: '@stateful-apps/backstage-plugin-common'
  description: The types, permissions, annotations and manifests that all packages share
spec:
  type: backstage-common-library
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
