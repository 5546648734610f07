import { ClusterStatusView } from '../model';
import { SetupCredential } from './grants';
import { SetupAccessPlan } from './planAccess';

/** Why a request of the setup check failed. @internal */
export interface SetupFailure {
  /** A `GatewayErrorReason`, or `out-of-time` if the run ended first. */
  reason?: string;
  message: string;
}

/** What was found out about one credential. @internal */
export interface SetupCredentialFacts {
  credential: SetupCredential;
  /** Why the API server did not accept the credential. */
  failure?: SetupFailure;
  /** Absent before Kubernetes 1.28. */
  username?: string;
  plan: SetupAccessPlan;
  /** For each finished review of the plan, whether each permission is granted. */
  answers: boolean[][];
  /** Why the remaining reviews did not finish. */
  reviewFailure?: SetupFailure;
}

/** One request to one pod. @internal */
export interface SetupPodRequest {
  pod: string;
  port: number;
  /** Absent if the pod responded. */
  failure?: SetupFailure;
  /** Why a Consul server that responded did not serve a request that needs a token. */
  tokenFailure?: SetupFailure;
}

/** What was found out about one cluster. @internal */
export type SetupClusterFacts = { name: string } & (
  | { type: 'unwatched' }
  | { type: 'unreadable'; message: string }
  | { type: 'out-of-time' }
  | {
      type: 'checked';
      hasProbeToken: boolean;
      credentials: SetupCredentialFacts[];
      paths: Array<{ namespace: string; requests: SetupPodRequest[] }>;
      watch?: Pick<ClusterStatusView, 'state' | 'message'>;
    }
);

/** A feature that is disabled by default. @internal */
export interface SetupFeatureFacts {
  /** The value of its `enabled` setting. */
  isRequested: boolean;
  /** Why it is disabled, and the fix. */
  off?: string;
}

/** Everything that one run of the setup check found out. @internal */
export interface SetupFacts {
  now: string;
  configProblems: string[];
  features: Record<'create' | 'repair' | 'backup', SetupFeatureFacts>;
  /** Why the gateway did not list the clusters. */
  gatewayFailure?: SetupFailure;
  clusters: SetupClusterFacts[];
  database: {
    failure?: SetupFailure;
    kind?: 'memory' | 'file' | 'server';
  };
  /** Absent if backups are disabled. */
  store?: { location: string; failure?: SetupFailure; warnings: string[] };
}
