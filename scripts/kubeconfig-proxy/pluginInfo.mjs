import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

/** The extension of a cluster that is meant for credential plugins. */
const EXTENSION = 'client.authentication.k8s.io/exec';

/**
 * The cluster as passed to a credential plugin: the kubeconfig's fields, with
 * the CA file inlined and only the exec extension.
 */
function clusterInfo(folder, cluster) {
  const {
    extensions,
    'certificate-authority': caFile,
    'certificate-authority-data': caData,
    ...others
  } = cluster;
  return {
    ...others,
    'certificate-authority-data':
      caData || (caFile && readFileSync(resolve(folder, caFile), 'base64')),
    config: extensions?.find(({ name }) => name === EXTENSION)?.extension,
  };
}

/**
 * The value of `KUBERNETES_EXEC_INFO` that kubectl passes to a credential
 * plugin.
 *
 * @param folder - the kubeconfig's folder, for relative paths.
 */
export function pluginInfo(
  folder,
  { apiVersion, provideClusterInfo },
  cluster,
) {
  return JSON.stringify({
    kind: 'ExecCredential',
    apiVersion,
    spec: {
      interactive: false,
      cluster: provideClusterInfo ? clusterInfo(folder, cluster) : undefined,
    },
  });
}
