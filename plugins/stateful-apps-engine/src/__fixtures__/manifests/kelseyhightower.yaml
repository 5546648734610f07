# With the traits of kelseyhightower/consul-on-kubernetes: a configuration file, encrypted gossip, certificates that both sides show, a domain of its own, a claim for each.
apiVersion: v1
kind: Service
metadata: { name: consul }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{ port: 8500, name: http }, { port: 8443, name: https }]
  selector: { app: consul, component: server }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: consul }
spec:
  serviceName: consul
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app: consul, component: server } }
  template:
    metadata: { labels: { app: consul, component: server } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - { key: app, operator: In, values: [consul] }
              topologyKey: kubernetes.io/hostname
      terminationGracePeriodSeconds: 10
      securityContext: { fsGroup: 1000 }
      containers:
        - name: consul
          image: consul:1.4.0-rc1
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: GOSSIP_ENCRYPTION_KEY
              valueFrom:
                { secretKeyRef: { name: consul, key: gossip-encryption-key } }
          args:
            - agent
            - -advertise=$(POD_IP)
            - -bind=0.0.0.0
            - -bootstrap-expect=3
            - -retry-join=consul-0.consul.$(NAMESPACE).svc.cluster.local
            - -retry-join=consul-1.consul.$(NAMESPACE).svc.cluster.local
            - -retry-join=consul-2.consul.$(NAMESPACE).svc.cluster.local
            - -client=0.0.0.0
            - -config-file=/consul/myconfig/server.json
            - -datacenter=dc1
            - -data-dir=/consul/data
            - -domain=cluster.local
            - -encrypt=$(GOSSIP_ENCRYPTION_KEY)
            - -server
            - -ui
            - -disable-host-node-id
          lifecycle:
            preStop: { exec: { command: [/bin/sh, -c, consul leave] } }
          ports:
            - { containerPort: 8500, name: ui-port }
            - { containerPort: 8400, name: alt-port }
            - { containerPort: 8443, name: https-port }
            - { containerPort: 8301, name: serflan }
            - { containerPort: 8600, name: consuldns }
            - { containerPort: 8300, name: server }
          volumeMounts:
            - { name: data, mountPath: /consul/data }
            - { name: config, mountPath: /consul/myconfig }
            - { name: tls, mountPath: /etc/tls }
      volumes:
        - { name: config, configMap: { name: consul } }
        - { name: tls, secret: { secretName: consul } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: consul }
data:
  server.json: |
    {
      "disable_update_check": true,
      "ports": { "https": 8443 },
      "tls": {
        "defaults": {
          "ca_file": "/etc/tls/ca.pem",
          "cert_file": "/etc/tls/consul.pem",
          "key_file": "/etc/tls/consul-key.pem",
          "verify_incoming": true,
          "verify_outgoing": true
        },
        "internal_rpc": { "verify_server_hostname": true }
      }
    }
