apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: repair-consul-cluster
  title: Repair a Consul cluster
  description: Gets a lost quorum back once somebody has approved the plan, and follows the servers until all of them vote again
  tags: [stateful, consul, kubernetes]
spec:
  owner: maintainers
  type: operation
  parameters:
    - title: Cluster to repair
      required: [app]
      properties:
        app:
          title: App
          type: object
          ui:field: StatefulAppPicker
          ui:options: { kind: consul }
          properties:
            cluster: { title: Cluster, type: string }
            namespace: { title: Namespace, type: string }
            name: { title: Name, type: string }
  steps:
    - id: repair
      name: Get a lost quorum back; the log has the link to its plan
      action: stateful-apps:consul:repair
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
    - id: rejoin
      name: Wait until all servers vote
      action: stateful-apps:consul:rejoin
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
        reason: Servers that were lost keep the others from voting
    - id: health
      name: Look at the cluster as a whole
      action: stateful-apps:consul:health
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
  output:
    text:
      - title: Report
        content: ${{ steps.repair.output.report }}
      - title: Now
        content: ${{ steps.health.output.report }}
      - title: Members
        content: |
          ```
          ${{ steps.rejoin.output.members }}
          ```
