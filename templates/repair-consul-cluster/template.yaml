apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: repair-consul-cluster
  title: Repair a Consul cluster
  description: Recovers from quorum loss after an operator has approved the plan, and waits until all servers are voters again
  tags: [stateful, consul, kubernetes]
spec:
  owner: maintainers
  type: operation
  # Enables Retry. A repeated step resumes from its checkpoints.
  EXPERIMENTAL_recovery:
    EXPERIMENTAL_strategy: startOver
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
      name: Recover from quorum loss; the log has the link to approve the plan
      action: stateful-apps:consul:repair
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
    - id: rejoin
      name: Wait until all servers are voters
      action: stateful-apps:consul:rejoin
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
        reason: Stale peers prevent new servers from becoming voters
    - id: health
      name: Check the cluster
      action: stateful-apps:consul:health
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
  output:
    text:
      - title: Report
        content: ${{ steps.repair.output.report }}
      - title: Status
        content: ${{ steps.health.output.report }}
      - title: Members
        content: |
          ```
          ${{ steps.rejoin.output.members }}
          ```
