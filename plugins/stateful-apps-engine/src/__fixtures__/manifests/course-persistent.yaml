# As the course's persistent-consul.yaml and volumes-for-consul.yaml: an old image, a join that names no namespace, the right to look in all of them, and volumes that lie on one node each.
apiVersion: v1
kind: Service
metadata: { name: persistentconsul }
spec:
  ports: [{ port: 8500, name: http }]
  selector: { app: persistentconsul }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: persistentconsul }
spec:
  serviceName: persistentconsul
  replicas: 3
  selector: { matchLabels: { app: persistentconsul } }
  template:
    metadata: { labels: { app: persistentconsul } }
    spec:
      serviceAccountName: persistentconsul
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: { matchLabels: { app: persistentconsul } }
              topologyKey: kubernetes.io/hostname
      terminationGracePeriodSeconds: 10
      containers:
        - name: consul
          image: consul:1.6
          args:
            - agent
            - -bootstrap-expect=3
            - -retry-join=provider=k8s label_selector="app=persistentconsul"
            - -client=0.0.0.0
            - -data-dir=/consul/data
            - -server
            - -ui
          lifecycle:
            preStop: { exec: { command: [sh, -c, consul leave] } }
          volumeMounts: [{ name: data, mountPath: /consul/data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: persistentconsul }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: persistentconsul }
rules:
  - { apiGroups: [''], resources: [pods], verbs: [get, list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: persistentconsul }
roleRef:
  {
    apiGroup: rbac.authorization.k8s.io,
    kind: ClusterRole,
    name: persistentconsul,
  }
subjects: [{ kind: ServiceAccount, name: persistentconsul, namespace: default }]
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: consul-node2 }
spec:
  capacity: { storage: 10Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Delete
  local: { path: /mnt/consul }
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - { key: kubernetes.io/hostname, operator: In, values: [node2] }
