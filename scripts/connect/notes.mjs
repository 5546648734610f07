import { REGISTER_POLICY } from '../install/nextSteps.mjs';
import { CONFIG_FILE } from './backstage.mjs';
import { OWNER_LABEL } from './manifests.mjs';

function policyNote({ policy }, { clusters }) {
  if (policy === 'exported') return undefined;
  if (policy === 'unknown') {
    return `Unless your permission policy already decides the stateful-apps permissions, do this. ${REGISTER_POLICY}`;
  }
  const disabled = clusters.some(({ features }) => features.length > 0)
    ? ' Creation, repairs and backups therefore stay disabled. Run connect with --write again afterwards.'
    : '';
  return `Warning: your backend has the allow-all policy, which lets every user do everything.${disabled} ${REGISTER_POLICY}`;
}

function mergeNote({ lists, keys, isConfigEdited }) {
  const sections = Object.entries(lists)
    .filter(([, files]) => files.length > 0)
    .map(([section, files]) => `"${section}" in ${files.join(' and ')}`);
  if (sections.length === 0 && !isConfigEdited) return undefined;
  return [
    isConfigEdited
      ? `${CONFIG_FILE} was edited, so connect leaves it alone. Merge the printed config into it.`
      : `Backstage does not merge lists, so merge the printed config by hand into ${sections.join(
          ', and ',
        )}.`,
    lists.kubernetes.length > 0 &&
      'If the Kubernetes plugin already has the cluster, keep its entry, and give connect the same --name.',
    lists.statefulApps.length > 0 &&
      'Warning: a cluster or namespace that statefulApps.watch.clusters omits is not shown or backed up.',
    (keys.repair || keys.backups) && 'Keep your existing backup keys.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** What the user must know or do, besides applying the manifests. */
export function notesFor({
  cluster,
  previous,
  saved,
  all,
  backstage,
  kubeconfig,
}) {
  const has = feature => cluster.features.includes(feature);
  const formerHome = previous?.serviceAccountNamespace;
  return [
    has('volumes') &&
      "Warning: the feature volumes lets the repair ServiceAccount change every PersistentVolume. Its token's holder can take any tenant's volume.",
    has('backups') &&
      !all.backupStore &&
      !backstage.hasStore &&
      "Warning: backups go to the backend's working directory, which a container loses. Set --backup-store to a persistent directory or an S3 bucket.",
    saved.keys?.backups &&
      JSON.stringify(saved.backupStore ?? null) !==
        JSON.stringify(all.backupStore ?? null) &&
      'Warning: the backup store changes. Existing backups are not listed until you copy their files to the new store.',
    cluster.features.length > 0 &&
      (cluster.skipTLSVerify || cluster.url?.startsWith('http:')) &&
      "Warning: the context does not verify the API server's certificate. Unless the server is on loopback, the gateway then refuses creation, repairs and backups.",
    ...['proxy-url', 'tls-server-name'].map(
      key =>
        kubeconfig?.[key] &&
        `Warning: Backstage has no equivalent of the context's ${key}. It must reach and verify ${cluster.url} without it.`,
    ),
    formerHome &&
      formerHome !== cluster.serviceAccountNamespace &&
      `The ServiceAccounts in ${formerHome} keep their access. When Backstage has the new tokens, run:\n\n  kubectl delete -A -l ${OWNER_LABEL}=${formerHome} rolebindings,clusterrolebindings,clusterroles,secrets,serviceaccounts`,
    mergeNote(backstage),
    policyNote(backstage, all),
  ].filter(Boolean);
}
