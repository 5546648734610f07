/** Names that only a cluster or a private network resolves, and the stores that usually run inside one. */
const PRIVATE_HOST =
  /\.(svc|local|localhost|internal|lan|home\.arpa)$|\.svc\.|(^|[.-])(minio|seaweedfs|rook)([.-]|$)/;

/** The host of a bucket's endpoint, which may lack its scheme. @internal */
export function hostOfEndpoint(url: string | undefined): string | undefined {
  return /^(?:\w+:\/\/)?(?:[^/]*@)?(\[.*\]|[^/:]+)/
    .exec(url ?? '')?.[1]
    .toLowerCase()
    .replace(/\.$/, '');
}

/**
 * Whether a bucket is known to be outside the cluster: at its cloud's own endpoint,
 * or under a public name. An IP address, or `<service>.<namespace>`, can be a pod's.
 *
 * @internal
 */
export function isOutsideCluster(url: string | undefined): boolean {
  const host = hostOfEndpoint(url);
  return (
    host === undefined ||
    (/^([\w-]+\.){2,}[a-z][\w-]*$/.test(host) && !PRIVATE_HOST.test(host))
  );
}
