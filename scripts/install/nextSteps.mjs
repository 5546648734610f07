export const NEW_FRONTEND = `Your app does not set "app.packages: all", so add the plugin to createApp:

  import statefulAppsPlugin from '@stateful-apps/backstage-plugin';

  createApp({ features: [...yourFeatures, statefulAppsPlugin] });`;

export const OLD_FRONTEND = `Your app uses the old frontend system, so add the page and the tab:

  // App.tsx, in <FlatRoutes>
  import { StatefulAppsPage } from '@stateful-apps/backstage-plugin/legacy';
  <Route path="/stateful-apps" element={<StatefulAppsPage />} />

  // EntityPage.tsx, in each <EntityLayout> that needs the tab
  import { EntityStatefulContent } from '@stateful-apps/backstage-plugin/legacy';
  <EntityLayout.Route path="/stateful" title="Stateful"><EntityStatefulContent /></EntityLayout.Route>

For the sidebar, the card and the form fields that the templates require, see "Old frontend system" in docs/install.md.`;

const RBAC = `Create the ServiceAccounts for reading, in each cluster:

  kubectl create namespace backstage # if it does not exist yet
  kubectl apply -f dist-packages/rbac/read.yaml
  kubectl -n backstage create serviceaccount stateful-apps-probe
  kubectl -n <namespace> apply -f dist-packages/rbac/probe.yaml # in each app namespace
  export PROD_READ_TOKEN=$(kubectl -n backstage create token stateful-apps-read --duration=8760h)
  export PROD_PROBE_TOKEN=$(kubectl -n backstage create token stateful-apps-probe --duration=8760h)
  export PROD_CA_DATA=$(kubectl config view --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')`;

const CONFIG = `Add the cluster to app-config.yaml. If the Kubernetes plugin already has it, keep your "kubernetes" section and see "Use an existing ServiceAccount" in docs/rbac.md.

  kubernetes:
    serviceLocatorMethod: { type: multiTenant }
    clusterLocatorMethods:
      - type: config
        clusters:
          - name: prod
            url: https://prod.example.com:6443
            caData: \${PROD_CA_DATA}
            authProvider: serviceAccount
            serviceAccountToken: \${PROD_READ_TOKEN}
  statefulApps:
    clusters:
      - name: prod
        probe:
          serviceAccountToken: \${PROD_PROBE_TOKEN}

If you have a permission policy, allow stateful-apps.app.read.`;

const OPTIONAL = `Optional: repairs, creation and backups are disabled. Each has its own manifest in dist-packages/rbac; docs/install.md shows how to enable them. To use the templates, set their spec.owner and add this entry to catalog.locations (in a production image, the target starts with ./templates):

  - type: file
    target: ../../templates/*/template.yaml
    rules:
      - allow: [Template]`;

const UPGRADE =
  'Read the upgrade notes in docs/upgrade.md. Then apply the manifests in dist-packages/rbac that you use again; probe.yaml requires -n <namespace>. Warning: read.yaml grants reading in all namespaces. If you limit reading to some, delete its two ClusterRoleBindings again.';

/** What remains to do after the installer, as numbered steps. */
export function nextSteps({ root, manualSteps }, { appConfig, isInstalled }) {
  const isConfigured = /^statefulApps:/m.test(appConfig);
  const steps = [
    ...(isInstalled ? [] : ['Run "yarn install".']),
    ...manualSteps,
    ...(isConfigured ? [UPGRADE] : [RBAC, CONFIG, OPTIONAL]),
    'Commit the changes, including dist-packages and yarn.lock.',
    'Start Backstage and open /stateful-apps/setup. That page checks the setup and shows the fix for each failure.',
  ];
  return [
    `Next steps, in ${root} (docs/ is in the repository of the plugins):`,
    ...steps.map(
      (step, at) => `${at + 1}. ${step.replace(/\n(?=.)/g, '\n   ')}`,
    ),
  ].join('\n\n');
}
