export const NEW_FRONTEND = `Your app does not set "app.packages: all", so add the plugin to createApp:

  import statefulAppsPlugin from '@stateful-apps/backstage-plugin';

  createApp({ features: [...yourFeatures, statefulAppsPlugin] });`;

export const LAYOUT = `Optional: Backstage puts the Stateful tab in the group Deployment, and its card last. To change both, add this to app-config.yaml:

  app:
    extensions:
      - entity-content:stateful-apps:
          config:
            group: false
      - entity-card:stateful-apps`;

export const OLD_FRONTEND = `Your app uses the old frontend system, so add the page and the tab:

  // App.tsx, in <FlatRoutes>
  import { StatefulAppsPage } from '@stateful-apps/backstage-plugin/legacy';
  <Route path="/stateful-apps" element={<StatefulAppsPage />} />

  // EntityPage.tsx, in each <EntityLayout> that needs the tab
  import { EntityStatefulContent } from '@stateful-apps/backstage-plugin/legacy';
  <EntityLayout.Route path="/stateful" title="Stateful"><EntityStatefulContent /></EntityLayout.Route>

For the sidebar, the card and the form fields that the templates require, see docs/install.md#old-frontend-system.`;

export const NOTIFICATIONS_OFFER =
  "Warning: nobody is alerted, not even of lost data, because your backend lacks Backstage's notifications plugin. To add it, run this installer again with --notifications.";

export const NOTIFICATIONS_PAGE =
  'Users read their alerts on the notifications page. Add that page and its sidebar item to your app, unless it has them: https://backstage.io/docs/notifications/.';

/** The step that offers each member health module, by its flag. */
export const MODULE_OFFERS = {
  etcd: 'Optional: if you run etcd, run this installer again with --etcd. That module shows its members and alarms, and refuses operations that lose its quorum; see docs/member-health.md.',
  nats: 'Optional: if you run NATS JetStream, run this installer again with --nats. That module shows its quorum, and names the streams that take no writes; see docs/member-health.md.',
};

const CONNECT = `Connect each cluster. Without --apply, the command only prints. Omit --features to only view apps.

  node dist-packages/connect.mjs --context <context> --admin-groups <group> --read-all --namespaces <namespace>,<namespace> --namespace-owners <namespace>=<group> --features repair,backups,snapshots,restore-tests --backup-store <absolute directory or s3://bucket> --apply`;

const TEMPLATES =
  'Optional: to use the templates, add create to --features. connect then asks who may create apps, and registers the templates.';

const UPGRADE =
  'Read the upgrade notes in docs/upgrade.md. Then update the roles of each cluster: "node dist-packages/connect.mjs --context <context> --apply". If you set up RBAC by hand, apply the manifests in dist-packages/rbac that you use again instead; probe.yaml requires -n <namespace>. Warning: read.yaml grants reading in all namespaces. If you limit reading to some, delete its two ClusterRoleBindings again.';

/** What remains to do after the installer, as numbered steps. */
export function nextSteps(
  { root, manualSteps, offers },
  { appConfig, isInstalled },
) {
  const isConfigured = /^statefulApps:/m.test(appConfig);
  const steps = [
    ...(isInstalled ? [] : ['Run "yarn install".']),
    ...manualSteps,
    ...(isConfigured ? [UPGRADE] : [CONNECT, TEMPLATES]),
    ...offers,
    'Commit the changes, including dist-packages and yarn.lock.',
    'Start Backstage and open /stateful-apps/setup. That page checks the setup and shows the fix for each failure.',
  ];
  return [
    `Next steps, in ${root} (docs/ is in dist-packages):`,
    ...steps.map(
      (step, at) => `${at + 1}. ${step.replace(/\n(?=.)/g, '\n   ')}`,
    ),
  ].join('\n\n');
}
