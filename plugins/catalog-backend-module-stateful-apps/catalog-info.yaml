apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-backstage-plugin-catalog-backend-module
  title: '@stateful-apps/backstage-plugin-catalog-backend-module'
  description: 'Catalog module that declares the stateful apps annotations and provides components for apps created by the scaffolder'
spec:
  type: backstage-backend-plugin-module
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
