# One PostgreSQL server on a volume that has snapshots.
apiVersion: v1
kind: Secret
metadata: { name: postgres }
stringData: { password: for-tests-only }
---
apiVersion: v1
kind: Service
metadata: { name: postgres-headless }
spec:
  clusterIP: None
  selector: { app: postgres }
  ports: [{ name: postgresql, port: 5432 }]
---
apiVersion: v1
kind: Service
metadata: { name: postgres }
spec:
  selector: { app: postgres }
  ports: [{ name: postgresql, port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: postgres }
spec:
  serviceName: postgres-headless
  replicas: 1
  selector: { matchLabels: { app: postgres } }
  template:
    metadata: { labels: { app: postgres } }
    spec:
      containers:
        - name: postgres
          image: postgres:15
          resources: { requests: { cpu: 50m } }
          env:
            - { name: PGDATA, value: /var/lib/postgresql/data/pgdata }
            - name: POSTGRES_PASSWORD
              valueFrom: { secretKeyRef: { name: postgres, key: password } }
          ports: [{ name: postgresql, containerPort: 5432 }]
          readinessProbe:
            exec: { command: [pg_isready, -U, postgres, -h, 127.0.0.1] }
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql/data }
            - { name: shm, mountPath: /dev/shm }
      volumes: [{ name: shm, emptyDir: { medium: Memory } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: expandable # replaced with the detected StorageClass
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 512Mi } }
