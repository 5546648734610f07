# Two web servers that are not interchangeable: each has its own name, PVC and
# page. The page is written once, so it proves which volume is served.
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  clusterIP: None
  selector:
    app: web
  ports:
    - name: http
      port: 80
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: web
spec:
  serviceName: web
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      terminationGracePeriodSeconds: 10
      initContainers:
        - name: write-page
          image: busybox
          command:
            - sh
            - -c
            - test -s /html/index.html || echo "<html><head><title>Site of $HOSTNAME</title></head><body>$HOSTNAME</body></html>" > /html/index.html
          volumeMounts:
            - name: html
              mountPath: /html
      containers:
        - name: nginx
          image: nginx:alpine
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 2
          volumeMounts:
            - name: html
              mountPath: /usr/share/nginx/html
  volumeClaimTemplates:
    - metadata:
        name: html
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Mi
