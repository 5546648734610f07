apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: restore-consul-cluster
  title: Restore a Consul backup
  description: Restores a backup, or only the keys under a prefix, after an operator has approved the plan
  tags: [stateful, consul, kubernetes]
spec:
  owner: maintainers
  type: operation
  # Enables Retry. A repeated step resumes from its checkpoints.
  EXPERIMENTAL_recovery:
    EXPERIMENTAL_strategy: startOver
  parameters:
    - title: What to restore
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
        backup:
          title: Backup ID
          description: >-
            Optional. The Backups section of the app's tab lists the IDs.
            Default: the last backup before a data loss, otherwise the newest.
          type: string
          maxLength: 200
        prefix:
          title: Key prefix
          description: >-
            Optional. Restores only the keys with this prefix, such as config/.
            Default: the whole backup, which also replaces tokens and policies.
          type: string
  steps:
    - id: restore
      name: Restore the backup; the log has the link to approve the plan
      action: stateful-apps:consul:restore
      input:
        cluster: ${{ parameters.app.cluster }}
        namespace: ${{ parameters.app.namespace }}
        name: ${{ parameters.app.name }}
        backup: ${{ parameters.backup }}
        prefix: ${{ parameters.prefix }}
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
        content: ${{ steps.restore.output.report }}
      - title: Status
        content: ${{ steps.health.output.report }}
