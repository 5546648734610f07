# With the traits of the consul-k8s chart: started by a script, most settings in a config map, the region from an init container, https and tokens only, a budget, snapshots by a second container.
apiVersion: v1
kind: Service
metadata: { name: consul-server }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{ port: 8501, name: https }]
  selector: { app: consul, component: server, release: consul }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: consul-server }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: consul, component: server, release: consul }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: consul-server
  labels:
    { app: consul, chart: consul-helm, app.kubernetes.io/managed-by: Helm }
  annotations:
    meta.helm.sh/release-name: consul
    meta.helm.sh/release-namespace: course
spec:
  serviceName: consul-server
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      {
        app: consul,
        chart: consul-helm,
        component: server,
        release: consul,
        hasDNS: 'true',
      }
  template:
    metadata:
      labels:
        {
          app: consul,
          chart: consul-helm,
          component: server,
          release: consul,
          hasDNS: 'true',
        }
      annotations: { consul.hashicorp.com/config-checksum: '0' }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels: { app: consul, component: server, release: consul }
              topologyKey: kubernetes.io/hostname
      terminationGracePeriodSeconds: 30
      securityContext:
        { fsGroup: 1000, runAsGroup: 1000, runAsNonRoot: true, runAsUser: 100 }
      initContainers:
        - name: locality-init
          image: hashicorp/consul-k8s-control-plane:1.9.5
          env:
            - name: NODE_NAME
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          command:
            - /bin/sh
            - -ec
            - exec consul-k8s-control-plane fetch-server-region -node-name $NODE_NAME -output-file /consul/extra-config/locality.json
          volumeMounts:
            - { name: extra-config, mountPath: /consul/extra-config }
      containers:
        - name: consul
          image: hashicorp/consul:1.22.5
          env:
            - name: ADVERTISE_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: GOSSIP_KEY
              valueFrom: { secretKeyRef: { name: consul-gossip, key: key } }
            - { name: CONSUL_HTTP_ADDR, value: 'https://localhost:8501' }
            - { name: CONSUL_CACERT, value: /consul/tls/ca/tls.crt }
            - { name: CONSUL_DISABLE_PERM_MGMT, value: 'true' }
          command:
            - /bin/sh
            - -ec
            - |
              exec /usr/local/bin/docker-entrypoint.sh consul agent \
                -advertise="${ADVERTISE_IP}" \
                -bootstrap-expect=3 \
                -config-dir=/consul/config \
                -config-dir=/consul/extra-config \
                -encrypt="${GOSSIP_KEY}"
          ports:
            - { containerPort: 8501, name: https }
            - { containerPort: 8502, name: grpc }
            - { containerPort: 8301, name: serflan-tcp }
            - { containerPort: 8300, name: server }
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -ec
                - curl -k https://127.0.0.1:8501/v1/status/leader | grep -E '".+"'
          volumeMounts:
            - { name: data-course, mountPath: /consul/data }
            - { name: config, mountPath: /consul/config }
            - { name: extra-config, mountPath: /consul/extra-config }
            - { name: ca, mountPath: /consul/tls/ca }
            - { name: certificate, mountPath: /consul/tls/server }
        - name: consul-snapshot-agent
          image: hashicorp/consul-enterprise:1.22.5-ent
          command: [/bin/sh, -ec, exec /bin/consul snapshot agent -interval=1h]
      volumes:
        - { name: config, configMap: { name: consul-server-config } }
        - { name: extra-config, emptyDir: {} }
        - { name: ca, secret: { secretName: consul-ca-cert } }
        - { name: certificate, secret: { secretName: consul-server-cert } }
  volumeClaimTemplates:
    - metadata: { name: data-course }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: consul-server-config }
data:
  server.json: |
    {
      "server": true,
      "data_dir": "/consul/data",
      "client_addr": "0.0.0.0",
      "retry_join": ["consul-server"],
      "autopilot": { "min_quorum": 2 },
      "leave_on_terminate": true
    }
  tls-config.json: |
    {
      "ports": { "http": -1, "https": 8501 },
      "tls": {
        "defaults": {
          "ca_file": "/consul/tls/ca/tls.crt",
          "cert_file": "/consul/tls/server/tls.crt",
          "key_file": "/consul/tls/server/tls.key",
          "verify_outgoing": true
        },
        "internal_rpc": {
          "verify_incoming": true,
          "verify_server_hostname": true
        }
      }
    }
  acl-config.json: |
    { "acl": { "enabled": true, "default_policy": "deny" } }
