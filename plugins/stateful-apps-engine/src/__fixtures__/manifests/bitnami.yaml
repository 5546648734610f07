# With the traits of the bitnami/consul chart: all settings in env, certificates in a Secret, kept apart where possible, a liveness probe that asks through the leader, an exporter beside it.
apiVersion: v1
kind: Service
metadata: { name: consul-headless }
spec:
  clusterIP: None
  ports: [{ port: 8500, name: http }]
  selector: { app.kubernetes.io/name: consul }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: consul }
spec:
  serviceName: consul-headless
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app.kubernetes.io/name: consul } }
  template:
    metadata: { labels: { app.kubernetes.io/name: consul } }
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: consul }
      containers:
        - name: consul
          image: docker.io/bitnami/consul:1.16.1-debian-11-r0
          env:
            - name: CONSUL_NODE_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: CONSUL_RETRY_JOIN, value: consul-headless }
            - { name: CONSUL_BOOTSTRAP_EXPECT, value: '3' }
            - { name: CONSUL_DATACENTER, value: dc1 }
            - { name: CONSUL_DOMAIN, value: consul }
            - { name: CONSUL_HTTP_PORT_NUMBER, value: '8500' }
            - { name: CONSUL_UI, value: 'true' }
            - name: CONSUL_GOSSIP_ENCRYPTION_KEY
              valueFrom: { secretKeyRef: { name: gossip, key: gossip-key } }
          ports:
            - { containerPort: 8500, name: http }
            - { containerPort: 8400, name: rpc }
            - { containerPort: 8301, name: serflan-tcp }
            - { containerPort: 8300, name: rpc-server }
            - { containerPort: 8600, name: dns-tcp }
          livenessProbe:
            exec: { command: [consul, operator, raft, list-peers] }
            initialDelaySeconds: 30
          readinessProbe:
            exec: { command: [consul, members] }
          lifecycle:
            preStop: { exec: { command: [consul, leave] } }
          volumeMounts:
            - { name: data, mountPath: /bitnami/consul }
            - { name: tls, mountPath: /opt/bitnami/consul/certificates }
        - name: metrics
          image: docker.io/bitnami/consul-exporter:0.9.0
          command:
            [/bin/consul_exporter, '--consul.server=consul-headless:8500']
          ports: [{ containerPort: 9107, name: metrics }]
      volumes: [{ name: tls, secret: { secretName: consul-tls } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 8Gi } }
