apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: practice-cluster
  title: 'practice-cluster'
  description: 'A simulated Kubernetes cluster in one process: API server, controllers, kubelets, Consul and nginx'
spec:
  type: backstage-node-library
  lifecycle: experimental
  owner: maintainers
  system: stateful-apps
