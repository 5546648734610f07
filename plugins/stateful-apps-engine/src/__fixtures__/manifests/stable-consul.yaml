# With the traits of the former helm/charts stable/consul: started by a script that computes its flags, a container named like the release, servers named like their hosts, the key of gossip from a Secret, kept apart where possible.
apiVersion: v1
kind: Service
metadata: { name: my-release-consul }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{ port: 8500, name: http }]
  selector: { component: my-release-consul }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: my-release-consul-pdb }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { component: my-release-consul } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: my-release-consul
  labels: { release: my-release, heritage: Tiller }
spec:
  serviceName: my-release-consul
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { component: my-release-consul } }
  template:
    metadata: { labels: { component: my-release-consul } }
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { component: my-release-consul }
      terminationGracePeriodSeconds: 10
      containers:
        - name: my-release-consul
          image: consul:1.5.3
          env:
            - { name: INITIAL_CLUSTER_SIZE, value: '3' }
            - { name: STATEFULSET_NAME, value: my-release-consul }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          command:
            - /bin/sh
            - -ec
            - |
              for i in $(seq 0 $(( ${INITIAL_CLUSTER_SIZE} - 1 ))); do
                JOIN_PEERS="${JOIN_PEERS}${JOIN_PEERS:+ }${STATEFULSET_NAME}-${i}.${STATEFULSET_NAME}"
                JOIN_LAN="${JOIN_LAN} -retry-join=${STATEFULSET_NAME}-${i}.${STATEFULSET_NAME}"
              done
              printf '{"encrypt":"%s"}' "$(base64 /etc/consul/secrets/gossip-key)" > /tmp/gossip.json
              GOSSIP_KEY=-config-file=/tmp/gossip.json
              exec /bin/consul agent \
                -ui \
                -domain=consul \
                -data-dir=/var/lib/consul \
                -server \
                -bootstrap-expect=$( echo "$JOIN_PEERS" | wc -w ) \
                -disable-keyring-file \
                -bind=0.0.0.0 \
                -advertise=${POD_IP} \
                -node="$(hostname -f)" \
                ${JOIN_LAN} \
                ${GOSSIP_KEY} \
                -client=0.0.0.0 \
                -dns-port=8600 \
                -http-port=8555
          livenessProbe:
            exec:
              { command: [consul, members, -http-addr=http://127.0.0.1:8555] }
            initialDelaySeconds: 300
          lifecycle:
            preStop: { exec: { command: [/bin/sh, -c, consul leave] } }
          ports:
            - { containerPort: 8555, name: http }
            - { containerPort: 8400, name: rpc }
          volumeMounts:
            - { name: datadir, mountPath: /var/lib/consul }
            - { name: gossip-key, mountPath: /etc/consul/secrets }
      volumes:
        - name: gossip-key
          secret: { secretName: my-release-consul-gossip-key }
  volumeClaimTemplates:
    - metadata: { name: datadir }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Secret
metadata: { name: my-release-consul-gossip-key }
stringData: { gossip-key: twenty-four-letters-long }
