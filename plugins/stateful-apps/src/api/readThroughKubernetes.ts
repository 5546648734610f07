import { ResponseError } from '@backstage/errors';
import { KubernetesApi } from '@backstage/plugin-kubernetes-react';

/**
 * Reads a Kubernetes API path through the Kubernetes plugin's proxy. Rejects
 * with the API server's message if there is one.
 */
export async function readThroughKubernetes(
  kubernetesApi: KubernetesApi,
  clusterName: string,
  path: string,
): Promise<Response> {
  const response = await kubernetesApi.proxy({ clusterName, path });
  if (response.ok) return response;
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => undefined);
  if (isStatus(body)) throw new Error(body.message);
  throw await ResponseError.fromResponse(response);
}

function isStatus(body: unknown): body is { message: string } {
  return (
    typeof body === 'object' &&
    body !== null &&
    'kind' in body &&
    body.kind === 'Status' &&
    'message' in body &&
    typeof body.message === 'string'
  );
}
