apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: stateful-apps-backstage-plugin-scaffolder-backend-module
  title: '@stateful-apps/backstage-plugin-scaffolder-backend-module'
  description: 'Scaffolder actions that create, check, repair, back up, restore and delete stateful apps'
spec:
  type: backstage-backend-plugin-module
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
