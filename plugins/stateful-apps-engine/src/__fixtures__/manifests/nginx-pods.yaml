# As the course's nginx-2.yaml to nginx-4.yaml: pods by themselves, which share a volume with whatever fills it. No StatefulSet stands behind them.
apiVersion: v1
kind: Pod
metadata: { name: nginx-with-volume }
spec:
  volumes: [{ name: www }]
  containers:
    - name: nginx
      image: nginx
      volumeMounts: [{ name: www, mountPath: /usr/share/nginx/html/ }]
---
apiVersion: v1
kind: Pod
metadata: { name: nginx-with-git }
spec:
  volumes: [{ name: www }]
  containers:
    - name: nginx
      image: nginx
      volumeMounts: [{ name: www, mountPath: /usr/share/nginx/html/ }]
    - name: git
      image: alpine
      command:
        [
          sh,
          -c,
          apk add git && git clone https://github.com/octocat/Spoon-Knife /www,
        ]
      volumeMounts: [{ name: www, mountPath: /www/ }]
  restartPolicy: OnFailure
---
apiVersion: v1
kind: Pod
metadata: { name: nginx-with-init }
spec:
  volumes: [{ name: www }]
  containers:
    - name: nginx
      image: nginx
      volumeMounts: [{ name: www, mountPath: /usr/share/nginx/html/ }]
  initContainers:
    - name: git
      image: alpine
      command:
        [
          sh,
          -c,
          apk add git && git clone https://github.com/octocat/Spoon-Knife /www,
        ]
      volumeMounts: [{ name: www, mountPath: /www/ }]
