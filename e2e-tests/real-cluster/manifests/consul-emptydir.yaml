# Three Consul servers with an emptyDir: the data outlives a container, but not
# the pod.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: consul
---
# Servers find each other by asking the API server for pods with their label.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: consul
rules:
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: consul
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: consul
subjects:
  - kind: ServiceAccount
    name: consul
---
apiVersion: v1
kind: Service
metadata:
  name: consul
spec:
  selector:
    app: consul
  ports:
    - name: http
      port: 8500
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: consul
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: consul
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: consul
spec:
  serviceName: consul
  replicas: 3
  selector:
    matchLabels:
      app: consul
  template:
    metadata:
      labels:
        app: consul
    spec:
      serviceAccountName: consul
      terminationGracePeriodSeconds: 10
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: consul
      containers:
        - name: consul
          image: hashicorp/consul:1.22
          args:
            - agent
            - -server
            - -ui
            - -bootstrap-expect=3
            - -client=0.0.0.0
            - -data-dir=/consul/data
            - -retry-join=provider=k8s label_selector="app=consul" namespace="$(NAMESPACE)"
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          lifecycle:
            preStop:
              exec:
                command: [consul, leave]
          volumeMounts:
            - name: data
              mountPath: /consul/data
      volumes:
        - name: data
          emptyDir: {}
