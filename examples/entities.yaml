# Catalog entities for the sample apps of the practice cluster.
apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: course
  description: Sample stateful apps on the practice cluster
spec:
  owner: guests
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: web
  title: Web
  description: Two nginx replicas, each with its own pages
  annotations:
    stateful-apps.io/statefulset: course/web
    backstage.io/kubernetes-namespace: course
    backstage.io/kubernetes-label-selector: app=web
spec:
  type: service
  lifecycle: production
  owner: guests
  system: course
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: consul
  title: Consul
  description: Three Consul servers without volumes; their data is lost with their containers
  annotations:
    stateful-apps.io/statefulset: course/consul
    backstage.io/kubernetes-namespace: course
    backstage.io/kubernetes-label-selector: app=consul
spec:
  type: service
  lifecycle: production
  owner: guests
  system: course
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: consul-persistent
  title: Consul with volumes
  description: Three Consul servers with a PVC each; their data outlives their pods
  annotations:
    stateful-apps.io/statefulset: course/consul-persistent
    backstage.io/kubernetes-namespace: course
    backstage.io/kubernetes-label-selector: app=consul-persistent
spec:
  type: service
  lifecycle: production
  owner: guests
  system: course
