import {
  ClusterStatusView,
  MissingOwners,
  RecoveryCheckView,
  SetupConsulTokens,
  SetupCredential,
  TokenLifetime,
} from '../common';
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
  /** Absent if the token does not expire, or does not say when. */
  lifetime?: TokenLifetime;
  /** Whether the Kubernetes plugin uses the same ServiceAccount. */
  isShared?: boolean;
  /** The `Date` header of a response, and the backend's time around its request. */
  clocks?: { date: string; sentAt: number; receivedAt: number };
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

/** A request to the server of an app that served it best. @internal */
export interface SetupTrial<T = unknown> {
  /** Absent if no server is running. */
  pod?: string;
  value?: T;
  failure?: SetupFailure;
}

/** What was tried on one Consul app. @internal */
export interface SetupAppFacts {
  /** `namespace/name`. */
  app: string;
  usesAcls: boolean;
  /** How to give access to an app of the Helm chart. */
  chartFix?: string;
  tokens: SetupTrial<SetupConsulTokens>;
  /** Absent if repairs are disabled for the app. */
  repair?: { exec: SetupTrial; restore?: SetupTrial };
  /** Absent if backups are disabled for the app. */
  snapshot?: SetupTrial;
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
      apps?: SetupAppFacts[];
      /** The Consul apps beyond the limit. */
      omittedApps?: string[];
      recoveries?: Array<Omit<RecoveryCheckView, 'asOf'> & { app: string }>;
      prometheusToken?: TokenLifetime;
      watch?: Pick<ClusterStatusView, 'state' | 'message' | 'isLimited'>;
    }
);

/** A feature that is disabled by default. */
export interface SetupFeatureFacts {
  /** The value of its `enabled` setting. */
  isRequested: boolean;
  /** Why it is disabled, and the fix. */
  off?: string;
}

/** Everything that one run of the setup check found out. @internal */
export interface SetupFacts {
  now: string;
  /** Set if the backend has no `statefulApps` config at all. */
  isUnconfigured?: boolean;
  /** What restricts users. `service`: a service token cannot test the policy. */
  access?:
    | { type: 'rules'; adminGroups: string[] }
    | { type: 'disabled' | 'service' }
    | {
        /** `open`: the policy allows unknown permissions. `unknown`: it did not answer. */
        type: 'policy' | 'open' | 'unknown';
        /** Set if `statefulApps.access` is `policy`. */
        isPolicyOnly?: boolean;
      };
  /** The apps without an owner, or `unknown` if the catalog did not respond. */
  unowned?: Array<{ app: string; why?: string }> | 'unknown';
  /** The apps with an owner that the catalog lacks. */
  missingOwners?: Array<MissingOwners & { app: string }> | 'unknown';
  alerts?: AlertFacts;
  configProblems: string[];
  /** Mistakes in settings that are used all the same. */
  configWarnings?: string[];
  features: Record<
    'create' | 'repair' | 'backup' | 'snapshots',
    SetupFeatureFacts
  >;
  /** Why the gateway did not list the clusters. */
  gatewayFailure?: SetupFailure;
  clusters: SetupClusterFacts[];
  database: {
    failure?: SetupFailure;
    kind?: 'temporary' | 'file' | 'server';
  };
  /** Absent if backups are disabled. */
  store?: { location: string; failure?: SetupFailure; warnings: string[] };
}

/** What decides whether alerts arrive. @internal */
export interface AlertFacts {
  isEnabled: boolean;
  /** Backstage's notifications plugin. Absent if it was not queried. */
  plugin?: 'present' | 'missing' | 'silent';
  /** Why an alert awaits a retry. */
  failure?: string;
  /** Set if `statefulApps.access.adminGroups` reach no user. */
  hasEmptyAdmins?: boolean;
}
