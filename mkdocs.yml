site_name: Stateful apps for Backstage
docs_dir: docs
nav:
  - Overview: index.md
  - Start:
      - Concepts: concepts.md
      - Tutorial: tutorial.md
      - Support: support.md
  - Set up:
      - Install: install.md
      - Dynamic plugins: dynamic-plugins.md
      - Production: production.md
      - Backstage permissions and ownership: permissions.md
      - Kubernetes RBAC: rbac.md
      - Consul ACLs, TLS and the Helm chart: consul-access.md
      - Admission rules and quotas: admission.md
      - Alerts and metrics: metrics.md
      - Rotate certificates, keys and tokens: rotate.md
      - Upgrade or uninstall the plugins: upgrade.md
  - Use:
      - Show your own app: show-your-app.md
      - The Stateful tab: stateful-tab.md
      - Create apps from templates: templates.md
      - Maintenance operations: operations.md
      - Volumes: volumes.md
      - Node drains and upgrades: node-upgrade.md
      - Helm and GitOps: helm-gitops.md
      - PostgreSQL and Redis: databases.md
      - Member health for etcd and NATS: member-health.md
  - Protect data:
      - Is the data protected?: protection.md
      - Schedule volume snapshots: snapshots.md
      - Storage without snapshots: without-snapshots.md
      - Velero: velero.md
      - Consul backup and restore: backup-restore.md
      - Restore tests: restore-tests.md
      - Open a copy of a snapshot: open-a-copy.md
  - In an outage:
      - Failure modes: failure-modes.md
      - Recover from quorum loss: repair.md
      - Restore a volume: restore-volume.md
      - Restore a volume by hand: restore-by-hand.md
      - Restore into another cluster or app: restore-elsewhere.md
      - Troubleshooting: troubleshooting.md
  - Reference:
      - Configuration: reference/configuration.md
      - Plans: reference/plans.md
      - Backups: reference/backups.md
      - Recommendations: reference/recommendations.md
      - Scaffolder actions: reference/actions.md
      - HTTP API: reference/api.md
      - Member health providers: reference/providers.md
  - Design:
      - Architecture: design/architecture.md
      - Benchmarks: design/benchmarks.md
      - Load and latency: design/load-benchmark.md
      - Decisions: adr/index.md
# The index of the decisions links each record.
not_in_nav: |
  /adr/0*.md
plugins:
  - techdocs-core
