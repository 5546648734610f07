import {
  ClaimFacts,
  CreateAppRequest,
  NodeFacts,
  ObjectRef,
  PodFacts,
  StorageClassFacts,
  Verdict,
} from '../../model';
import { NeededRight } from './permissions';

/** What is known of a kind of object, or why nothing is. @public */
export type Known<T> =
  | { known: true; items: T[] }
  | {
      known: false;
      /** Why, in one sentence. */
      message: string;
    };

/** What an API server answers that was asked to try a change of an object. @public */
export type TriedChange =
  /** The object as it would be. */
  | { after: unknown }
  | {
      /** `conflict`: somebody else owns a field; `invalid`: the object can never become this. */
      refused: 'conflict' | 'invalid' | 'other';
      message: string;
    };

/** One object that the app needs, as it is in the cluster. @public */
export type StandingObject = {
  object: ObjectRef;
} & (
  | { state: 'absent' }
  | {
      state: 'present';
      /** As the API server gave it, parsed from JSON and no more. */
      found: unknown;
      /** What would become of it; left out of Secrets and of what was not created here. */
      tried?: TriedChange;
    }
  | { state: 'unknown'; message: string }
);

/** What the catalog has by the name of the app's entity. @public */
export type CatalogFacts =
  | { state: 'absent' }
  | {
      state: 'present';
      /** Entity references of its owners, in lower case. */
      owners: string[];
      /** Where the catalog has it from: its `backstage.io/managed-by-origin-location`. */
      origin: string;
    }
  | {
      state: 'unknown';
      /** Why, in one sentence. */
      message: string;
    };

/** What admission control answered to a dry run. @public */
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

/** Dry runs of the app's StatefulSet and of one of its pods. @public */
export interface AdmissionFacts {
  statefulSet: AdmissionResult;
  pod: AdmissionResult;
  /** The namespace's labels. */
  labels: Record<string, string>;
  /** The namespace's annotations. */
  annotations: Record<string, string>;
}

/**
 * Everything that a preflight may look at: gathered in one place, decided in
 * another.
 *
 * @public
 */
export interface PreflightFacts {
  request: CreateAppRequest;
  cluster: {
    /** Whether apps may be created in it, by configuration. */
    enabled: boolean;
    /** Names of those in which they may. */
    choices: string[];
    /** Why it cannot be reached; left out where it can. */
    unreachable?: string;
  };
  namespace: {
    /** Whether the configuration names it for this cluster. */
    enabled: boolean;
    /** Names of those that it does. */
    choices: string[];
    /** `unknown` where it could not be asked, with the reason in `message`. */
    state: 'exists' | 'missing' | 'terminating' | 'unknown';
    /** Why it is unknown. */
    message?: string;
    /** Whether it is made where it does not exist. */
    mayCreate: boolean;
  };
  /** Answers to each of `listNeededRights`. */
  rights: Array<{
    right: NeededRight;
    /** Left out where it could not be asked. */
    allowed?: boolean;
    /** The API server's reason, or why it could not be asked. */
    message?: string;
  }>;
  /** Each of `listNeededObjects`; left out, or empty, where the namespace does not exist. */
  objects: StandingObject[];
  /** The verdict on the app that stands; left out where there is none. */
  verdict?: Pick<Verdict, 'state' | 'sentence'>;
  /** Left out where the request names no entity. */
  catalog?: CatalogFacts;
  /** Whether whoever asks may read the app once it belongs to the owner that is named; left out where none is. */
  readable?: boolean;
  /** Absent if the namespace does not exist or cannot be queried. */
  admission?: AdmissionFacts;
  /** Whether the requested backup schedule could run. Absent if none is requested. */
  backups?:
    | { state: 'ready' }
    | { state: 'blocked' | 'unknown'; message: string };
  nodes: Known<NodeFacts>;
  storageClasses: Known<StorageClassFacts>;
  /** Claims of the namespace, in which leftovers of an earlier app are looked for; left out where they are not looked at. */
  claims?: Known<
    Pick<ClaimFacts, 'name' | 'labels' | 'annotations' | 'deletionTimestamp'>
  >;
  /** Pods of the namespace, among which those are looked for that the app would take for its own; left out where they are not looked at. */
  pods?: Known<
    Pick<PodFacts, 'name' | 'labels' | 'phase' | 'deletionTimestamp'>
  >;
}
