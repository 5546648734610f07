import { apiErrors } from '../../machinery/apiErrors';
import { ResourceContext } from '../RequestContext';
import { findPod } from './findPod';

/** The parameters of `pods/NAME/portforward`. */
export interface PortForwardRequest {
  namespace: string;
  pod: string;
  ports: number[];
}

/** Throws 400 and 404 with the real API's message. */
export function parsePortForward(context: ResourceContext): PortForwardRequest {
  const { metadata, spec } = findPod(context);
  const { name: pod, namespace = '' } = metadata;
  if (!spec.nodeName) {
    throw apiErrors.badRequest(`pod ${pod} does not have a host assigned`);
  }
  const ports = context.url.searchParams
    .getAll('ports')
    .flatMap(text => text.split(','))
    .map(Number);
  if (ports.length === 0) {
    // kubectl sends the ports by a protocol that is not simulated.
    const server = `$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')`;
    const path = `/api/v1/namespaces/${namespace}/pods/${pod}:PORT/proxy/`;
    throw apiErrors.badRequest(
      `query parameter "port" is required; in the place of kubectl port-forward use: curl "${server}${path}"`,
    );
  }
  if (ports.some(port => !Number.isInteger(port) || port < 1)) {
    throw apiErrors.badRequest('port must be > 0');
  }
  return { namespace, pod, ports };
}
