import { GatewayErrorReason } from './GatewayError';

/**
 * The base of `GATEWAY_ROUTES`, relative to the Kubernetes plugin's base URL.
 *
 * Every failure has the body {@link GatewayErrorBody} and the header
 * {@link GATEWAY_HEADER}, which distinguishes the gateway's errors from those
 * of a backend without the gateway module.
 *
 * @internal
 */
export const GATEWAY_PATH = '/stateful-apps-gateway/v1';

/** @internal */
export const GATEWAY_HEADER = 'stateful-apps-gateway';

/** The subject that the gateway serves. @internal */
export const GATEWAY_SUBJECT = 'plugin:stateful-apps';

/** @internal */
export interface GatewayErrorBody {
  error: {
    reason: GatewayErrorReason;
    message: string;
    status?: number;
    retryAfterMs?: number;
    isForwardDenied?: boolean;
  };
}

/** What the Consul server reports about itself and the snapshot that follows. @internal */
export interface SnapshotHead {
  /** Raft index of the snapshot. */
  index?: number;
  nodeId?: string;
  version?: string;
  edition?: 'community' | 'enterprise';
  datacenter?: string;
  acl?: boolean;
}

/**
 * Marks a response that began before its outcome was known. A content route
 * that waits for Consul sends spaces, one line with `{}` or a
 * {@link GatewayErrorBody}, and then the usual body.
 *
 * @internal
 */
export const KEEP_ALIVE_HEADER = 'x-stateful-apps-keep-alive';
