import {
  AppInputs,
  AppOptions,
  ClaimFacts,
  CreateAppRequest,
  NodeFacts,
  ObjectRef,
  PodFacts,
  PreflightFinding,
  StorageClassFacts,
  Verdict,
} from '../../common';
import { KeptApp } from '../existing/keptClaims';

/** The objects of one kind, or why they could not be listed. */
export type Known<T> =
  | { known: true; items: T[] }
  | {
      known: false;
      /** Why, in one sentence. */
      message: string;
    };

/** The result of a server-side dry run of a change. */
export type TriedChange =
  /** The object as it would be. */
  | { after: unknown }
  | {
      /**
       * `conflict`: another field manager owns a field; `invalid`: the API
       * server rejects the resulting object.
       */
      refused: 'conflict' | 'invalid' | 'other';
      message: string;
    };

/** The current state of one object that the app needs. */
export type StandingObject = {
  object: ObjectRef;
} & (
  | { state: 'absent' }
  | {
      state: 'present';
      /** The raw object from the API server. */
      found: unknown;
      /**
       * The dry run's result. Absent for Secrets and for objects that this
       * plugin did not create.
       */
      tried?: TriedChange;
    }
  | { state: 'unknown'; message: string }
);

/** The catalog's entry for the app's entity. */
export type CatalogFacts =
  | { state: 'absent' }
  | {
      state: 'present';
      /** Entity references of its owners, in lower case. */
      owners: string[];
      /** The entity's `backstage.io/managed-by-origin-location`. */
      origin: string;
    }
  | {
      state: 'unknown';
      /** Why, in one sentence. */
      message: string;
    };

/** What admission control answered to a dry run. */
export type AdmissionResult =
  | {
      outcome: 'admitted';
      /** The API server's `Warning` headers. */
      warnings: string[];
      /** Whether the admitted pod has a `runAsUser`. Only for pods. */
      hasUid?: boolean;
    }
  | { outcome: 'rejected'; message: string }
  /** The dry run failed for another reason, such as a missing RBAC permission. */
  | { outcome: 'unknown'; message: string };

/** Dry runs of the app's StatefulSet, one of its pods and one of its PVCs. */
export interface AdmissionFacts {
  statefulSet: AdmissionResult;
  pod: AdmissionResult;
  /** Absent if the app has no PVC template. */
  claim?: AdmissionResult;
  /** The namespace's labels. */
  labels: Record<string, string>;
  /** The namespace's annotations. */
  annotations: Record<string, string>;
}

/**
 * The input of a preflight. The backend gathers it, and `assessPreflight`
 * decides.
 */
export interface PreflightFacts {
  request: CreateAppRequest;
  /** The request's settings that config does not allow. */
  refusals?: PreflightFinding[];
  /** Whether `statefulApps.create.defaultImages` has an image for this kind of app. */
  hasOwnDefaultImage?: boolean;
  cluster: {
    /** Whether the config allows creating apps in this cluster. */
    enabled: boolean;
    /** The clusters in which apps can be created. */
    choices: string[];
    /** Why the cluster is unreachable. Absent if it is reachable. */
    unreachable?: string;
  };
  namespace: {
    /** Whether the config allows this namespace in the cluster. */
    enabled: boolean;
    /** The namespaces that the config allows. */
    choices: string[];
    /** `unknown` if the query failed; `message` has the reason. */
    state: 'exists' | 'missing' | 'terminating' | 'unknown';
    /** Why it is unknown. */
    message?: string;
    /** Whether a missing namespace is created. */
    mayCreate: boolean;
  };
  /** The access review of each permission from `listNeededRights`. */
  rights: Array<{
    right: NeededRight;
    /** Absent if the review failed. */
    allowed?: boolean;
    /** The API server's reason, or why the review failed. */
    message?: string;
  }>;
  /**
   * The state of each object from `listNeededObjects`. Empty if the namespace
   * does not exist.
   */
  objects: StandingObject[];
  /** The status of the existing app, if there is one. */
  verdict?: Pick<Verdict, 'state' | 'sentence'>;
  /** The settings of the existing app, if this plugin created it. */
  current?: AppOptions;
  /** The deleted app whose PVCs the request would mount. */
  kept?: KeptApp;
  /** The replicas whose PVCs exist already. */
  filledOrdinals?: number[];
  /** What the backend observes of the existing app, for the prechecks that operations have too. */
  observed?: AppInputs;
  /** Absent if the request names no entity. */
  catalog?: CatalogFacts;
  /**
   * Whether the caller can view the app once it belongs to the named owner.
   * Absent if no owner is named.
   */
  readable?: boolean;
  /** Absent if the namespace does not exist or cannot be queried. */
  admission?: AdmissionFacts;
  /** Whether the requested backup schedule could run. Absent if none is requested. */
  backups?:
    | { state: 'ready' }
    | { state: 'invalid' | 'blocked' | 'unknown'; message: string };
  /**
   * Why the gateway would have no ACL token for the app: `useAppSecrets` is
   * disabled, or the app's `entry` in the config has no token.
   */
  missingAclToken?: 'useAppSecrets' | 'entry';
  /** Whether probes may use port-forwarding. Absent if the app does not require it. */
  portForward?:
    { state: 'allowed' | 'denied' } | { state: 'unknown'; message: string };
  nodes: Known<NodeFacts>;
  storageClasses: Known<StorageClassFacts>;
  /**
   * The namespace's PVCs, to find leftovers of an earlier app. Absent if they
   * are not checked.
   */
  claims?: Known<
    Pick<ClaimFacts, 'name' | 'labels' | 'annotations' | 'deletionTimestamp'>
  >;
  /**
   * The namespace's pods, to find foreign pods that match the app's selector.
   * Absent if they are not checked.
   */
  pods?: Known<
    Pick<PodFacts, 'name' | 'labels' | 'phase' | 'deletionTimestamp'>
  >;
}

/** An RBAC permission, as in a SelfSubjectAccessReview. */
export interface NeededRight {
  verb: 'get' | 'list' | 'create' | 'patch';
  /** `''` for the core group. */
  group: string;
  /** Plural, in lower case. */
  resource: string;
  /**
   * Absent for cluster-scoped resources. For an action on a namespace, that
   * namespace.
   */
  namespace?: string;
}
