/**
 * Words in the gateway's messages that other packages match. Older gateways
 * send them too, so never reword one.
 *
 * @internal
 */
export const GATEWAY_PHRASES = {
  /** The proxy failed, and RBAC denied its fallback. */
  forwardDenied: 'port-forward is not permitted',
  /** The error is more exact than general advice on RBAC. */
  clusterSetting: 'statefulApps.clusters',
  /** Starts the result for an ACL token without the permissions, which follow. */
  tokenLacks: 'lacks ',
  /** Starts the result if no ACL token is configured. */
  tokenMissing: 'is missing',
} as const;
