/**
 * Annotations that keep service meshes out of a temporary pod. A sidecar
 * would listen on the pod's IP, and Consul's injector rejects a pod without a
 * ServiceAccount token.
 *
 * @internal
 */
export const NO_SIDECARS: Readonly<Record<string, string>> = {
  'consul.hashicorp.com/connect-inject': 'false',
  'sidecar.istio.io/inject': 'false',
  'linkerd.io/inject': 'disabled',
};
