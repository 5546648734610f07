# Two nginx as the course wants them: a claim for each, filled by an init container.
apiVersion: v1
kind: Service
metadata: { name: nginx }
spec:
  clusterIP: None
  ports: [{ port: 80, name: web }]
  selector: { app: nginx }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: nginx }
spec:
  serviceName: nginx
  replicas: 2
  selector: { matchLabels: { app: nginx } }
  template:
    metadata: { labels: { app: nginx } }
    spec:
      initContainers:
        - name: identity
          image: alpine
          command: [sh, -c, 'echo "$HOSTNAME" > /www/index.html']
          volumeMounts: [{ name: www, mountPath: /www }]
      containers:
        - name: nginx
          image: nginx
          ports: [{ containerPort: 80, name: web }]
          volumeMounts: [{ name: www, mountPath: /usr/share/nginx/html }]
  volumeClaimTemplates:
    - metadata: { name: www }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 100Mi } }
