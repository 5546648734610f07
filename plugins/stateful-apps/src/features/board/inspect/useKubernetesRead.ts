import { useApi } from '@backstage/core-plugin-api';
import { kubernetesApiRef } from '@backstage/plugin-kubernetes-react';
import useAsync from 'react-use/esm/useAsync';
import { readThroughKubernetes } from '../../../api/readThroughKubernetes';

/**
 * Reads a Kubernetes API path once, through the Kubernetes plugin. Returns
 * neither value nor error while loading.
 */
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
