apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: expand-volumes
  title: Expand volumes
  description: Grows the PersistentVolumeClaims (PVCs) of all replicas of a StatefulSet while its pods keep running
  tags: [stateful, kubernetes, storage]
spec:
  owner: maintainers
  type: operation
  # Enables Retry. A repeated step resumes from its checkpoints.
  EXPERIMENTAL_recovery:
    EXPERIMENTAL_strategy: startOver
  parameters:
    - title: Volumes to expand
      description: Create starts the expansion. Cancel on the task's page also cancels it, until its point of no return.
      required: [app, size, reason]
      properties:
        app:
          title: App
          type: object
          ui:field: StatefulAppPicker
          ui:options: { sizeField: size, templateField: template }
          properties:
            cluster: { title: Cluster, type: string }
            namespace: { title: Namespace, type: string }
            name: { title: Name, type: string }
        size:
          title: New size
          type: string
          description: The size of each PVC, such as 2Gi. A volume cannot be shrunk again.
          pattern: '[\d.]\s*[A-Za-z]|\d{7}'
          errorMessage:
            pattern: must be a size with its unit, such as 2Gi.
        template:
          title: PVC template
          type: string
          description: Required only if the StatefulSet has several volumeClaimTemplates.
        reason:
          title: Reason
          type: string
          default: The volumes need more space
          description: Shown in the report and the audit log.
  steps:
    - id: expand
      name: Expand the volumes
      action: stateful-apps:operation
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
        operation: expand-volumes
        size: ${{ parameters.size }}
        template: ${{ parameters.template }}
        reason: ${{ parameters.reason }}
  output:
    text:
      - title: Result
        content: ${{ steps.expand.output.summary }}
      - title: Report
        content: ${{ steps.expand.output.report }}
