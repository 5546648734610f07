# Example alerts for the stateful-apps plugin. See docs/metrics.md.
#
# Replace backstage.example.com with your Backstage, and git.example.com/backstage/blob/main
# with its repository, whose copy of the manual stays readable while Backstage is down.
groups:
  - name: stateful-apps
    rules:
      # A replica finds no cluster or cannot read one, or no replica reports.
      - alert: StatefulAppsBackendBlind
        # Not aggregated, because each backend replica has its own watches.
        expr: |
          stateful_apps_gateway_up == 0
            or stateful_apps_clusters == 0
            or stateful_apps_cluster_up == 0
            or absent(stateful_apps_gateway_up)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            Backstage cannot read
            {{ with $labels.k8s_cluster_name }}cluster {{ . }}{{ else }}its Kubernetes clusters{{ end }}.
          description: >-
            Statuses, notifications and backups may have stopped.
            Check the backend's log and the Stateful apps page for the cause.
          dashboard_url: https://backstage.example.com/stateful-apps/setup
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/troubleshooting.md#cluster-access

      # A feature or the whole plugin failed to start.
      - alert: StatefulAppsFeatureFailed
        expr: max by (feature) (stateful_apps_feature_failed) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The Stateful apps feature {{ $labels.feature }} failed to start.
          description: >-
            Backstage runs without it. Open /stateful-apps/setup or the backend's log for the cause.
          dashboard_url: https://backstage.example.com/stateful-apps/setup
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/production.md#if-a-feature-fails-to-start

      # An app has the status Action required.
      - alert: StatefulAppActionRequired
        # A replica that has just started does not know the owners yet, and must not page again.
        # The last part keeps a page open while the app's state is unknown or cannot be reported.
        expr: |
          max by (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name, owner) (
            stateful_apps_app_state{owner!=""}
          ) == 2
            or ignoring (owner)
          max by (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name) (
            stateful_apps_app_state
          ) == 2
            or ignoring (owner)
          max by (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name, owner) (
            ALERTS{alertname="StatefulAppActionRequired", alertstate="firing"}
              and on (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name) (
                stateful_apps_app_state == -1
                  and on (k8s_cluster_name) stateful_apps_apps{state="unknown"} > 0
              )
            or ALERTS{alertname="StatefulAppActionRequired", alertstate="firing"}
              and on (k8s_cluster_name) stateful_apps_cluster_up == 0
            or ALERTS{alertname="StatefulAppActionRequired", alertstate="firing"}
              unless on () stateful_apps_gateway_up == 1
          )
            unless on (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name)
          stateful_apps_app_state >= 0
        for: 2m
        # Bridges the first assessment after a restart. Requires Prometheus 2.42.
        keep_firing_for: 3m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.k8s_cluster_name }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
            requires action.
          description: Open the app's Stateful tab for the cause and the next step.
          dashboard_url: >-
            https://backstage.example.com/stateful-apps/{{ $labels.k8s_cluster_name | urlquery | reReplaceAll "[+]" "%20" }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/failure-modes.md#start-from-the-symptom

      # A token in the config expires within 14 days, or a token file has expired.
      - alert: StatefulAppsTokenExpiring
        # A token file may be renewed every hour, so it counts only once it has expired.
        expr: |
          min by (k8s_cluster_name, credential) (
            (stateful_apps_token_expiry_seconds{source="config"} >= 0) < 14 * 86400
              or stateful_apps_token_expiry_seconds == 0
          )
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The {{ $labels.credential }} token of cluster {{ $labels.k8s_cluster_name }}
            expires soon or has expired.
          description: >-
            Its feature stops working with it. Open /stateful-apps/setup for the fix.
          dashboard_url: https://backstage.example.com/stateful-apps/setup
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/rbac.md#tokens

      # An app cannot tolerate a failure. Exclude single-server apps.
      - alert: StatefulAppNoFailureTolerance
        # max ignores a replica that reports -1 (unknown).
        expr: |
          max by (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name) (
            stateful_apps_failure_tolerance
          ) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.k8s_cluster_name }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
            cannot tolerate a server failure.
          description: >-
            The next server failure stops writes, or writes have already stopped.
            Open the app's Stateful tab for the cause.
          dashboard_url: >-
            https://backstage.example.com/stateful-apps/{{ $labels.k8s_cluster_name | urlquery | reReplaceAll "[+]" "%20" }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/failure-modes.md#action-required

      # A backup failed, is overdue, or is scheduled but never taken.
      - alert: StatefulAppBackupMissing
        expr: |
          max by (k8s_cluster_name, k8s_namespace_name, k8s_statefulset_name) (
            stateful_apps_backup_ok
          ) == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.k8s_cluster_name }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
            has no current backup.
          description: >-
            The latest backup failed, a scheduled backup is missing, or Backstage's database is down.
            Open the app's Stateful tab for the cause.
          dashboard_url: >-
            https://backstage.example.com/stateful-apps/{{ $labels.k8s_cluster_name | urlquery | reReplaceAll "[+]" "%20" }}/{{ $labels.k8s_namespace_name }}/{{ $labels.k8s_statefulset_name }}
          runbook_url: https://git.example.com/backstage/blob/main/dist-packages/docs/backup-restore.md#if-a-backup-fails
