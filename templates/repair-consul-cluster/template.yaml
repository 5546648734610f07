apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: repair-consul-cluster
  title: Repair a Consul cluster
  description: Recovers from quorum loss after you have approved the plan, and waits until all servers are voters again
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
          ui:options: { kind: consul, operation: quorum }
          properties:
            cluster: { title: Cluster, type: string }
            namespace: { title: Namespace, type: string }
            name: { title: Name, type: string }
    - title: Plan
      properties:
        # Only a label for the review page. The consent travels in the task's secrets.
        approval:
          title: Approval
          type: string
          readOnly: true
          default: later
          enum: [given, incomplete, later, none]
          enumNames:
            - Given. Create starts the operation.
            - Incomplete
            - Not given. The task waits for an approval on the app's tab.
            - There is no plan to approve.
          ui:field: StatefulAppPlanReview
          ui:options: { operation: quorum }
  steps:
    - id: repair
      name: Recover from quorum loss. Without a valid consent, wait for approval on the app's tab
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
        failOnActionRequired: true
        earlierResult: ${{ steps.repair.output.summary }}
    - id: health
      name: Wait for a leader, and check the cluster
      action: stateful-apps:consul:health
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
        waitSeconds: 300
        failOnMissingData: true
        earlierResult: ${{ steps.repair.output.summary }}
  output:
    text:
      - title: Result
        content: |
          ${{ steps.repair.output.summary }}

          {% if steps.rejoin.output.removed | length %}Stale Raft peers were removed. {% endif %}${{ steps.health.output.report }}
      - title: Report
        content: ${{ steps.repair.output.report }}
      - title: Members
        content: |
          ```
          ${{ steps.rejoin.output.members }}
          ```
