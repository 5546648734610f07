import { useApi } from '@backstage/core-plugin-api';
import { kubernetesApiRef } from '@backstage/plugin-kubernetes-react';
import useAsync from 'react-use/esm/useAsync';
import { readThroughKubernetes } from '../../api/readThroughKubernetes';

/** What a cluster's API has at a path, read once through the Kubernetes plugin. Neither value nor error while it is read. */
export function useKubernetesRead<T extends object>(
  cluster: string,
  path: string,
): { value?: T; error?: Error } {
  const kubernetesApi = useApi(kubernetesApiRef);
  const state = useAsync(async () => {
    const response = await readThroughKubernetes(kubernetesApi, cluster, path);
    return (await response.json()) as T;
  }, [kubernetesApi, cluster, path]);
  return state.loading ? {} : state;
}
