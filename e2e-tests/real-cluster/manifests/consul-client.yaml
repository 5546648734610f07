# A Consul client agent: a member that is not a replica of the StatefulSet.
apiVersion: v1
kind: Pod
metadata:
  name: consul-client
  labels:
    app: consul-client
spec:
  serviceAccountName: consul
  terminationGracePeriodSeconds: 5
  containers:
    - name: consul
      image: hashicorp/consul:1.22
      args:
        - agent
        - -data-dir=/consul/data
        - -retry-join=provider=k8s label_selector="app=consul" namespace="$(NAMESPACE)"
      env:
        - name: NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
