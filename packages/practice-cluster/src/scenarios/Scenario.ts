import { NodeVerb } from './Stage';

/** The three servers, by their role when a scenario begins. */
export type Role = 'leader' | 'follower-1' | 'follower-2';

export const ROLES: readonly Role[] = ['leader', 'follower-1', 'follower-2'];

/** Where the servers have their data. */
export type DataPlace = 'container' | 'emptyDir' | 'claim';

export type Step =
  | { do: 'delete'; who: Role[]; graceSeconds?: number }
  | {
      do: 'force-delete' | 'delete-claims' | 'kill' | 'halt' | 'resume';
      who: Role[];
    }
  | { do: 'node'; verb: NodeVerb; of: Role }
  | { do: 'drain'; of: Role }
  /**
   * Drains one node after the other, in the order that the plugin's API
   * recommends.
   */
  | { do: 'drain-all' }
  | { do: 'storage'; on: boolean }
  | { do: 'patch-set'; patch: object }
  /** Follows the plan that the plugin's API returns, command by command. */
  | { do: 'repair'; what: ScenarioRepair }
  /**
   * Runs a script as an operator, with the pods in `$leader`, `$follower1` and
   * `$follower2`, and their namespace in `$namespace`. If `reads` names a
   * subject, the output is recorded under it.
   */
  | { do: 'type'; script: string; reads?: string }
  /** Observes the cluster for this many seconds. */
  | { do: 'watch'; seconds: number };

/** A repair request, with roles in place of pod names. */
export type ScenarioRepair =
  | { repair: 'quorum' | 'restart' | 'roll-back' }
  | { repair: 'restart-pod' | 'refresh-volume'; of: Role };

/** The scenario as a forecast request, with roles in place of pod names. */
export type ScenarioQuestion =
  | { type: 'lose-pods' | 'delete-pods'; who: Role[] }
  | { type: 'lose-node' | 'drain-node'; of: Role }
  | { type: 'scale'; replicas: number }
  | { type: 'roll-out' };

/** A status reason that the plugin's API must report. */
export interface Telling {
  reason: string;
  /**
   * When its cause happens, in seconds since the scenario began. Default: 0.
   */
  after?: number;
  /**
   * The deadline, in seconds after its cause. Omitted if it depends on how long
   * a plan takes.
   */
  within?: number;
}

/** The statuses that the plugin's API must report in a scenario. */
export interface Verdicts {
  /** The required reasons, in order. The last one must persist. */
  tells: readonly Telling[];
  /**
   * Reasons that are acceptable temporarily. Any reason in neither list is
   * wrong.
   */
  may?: readonly string[];
}

/**
 * Something that happens to three Consul servers, written once and played on
 * the practice cluster and on a real one.
 */
export interface Scenario extends Verdicts {
  /** Names its recording, too. */
  name: string;
  /** A description for readers. */
  title: string;
  data: DataPlace;
  /**
   * The initial leader on a real cluster, if the outcome depends on whether the
   * leader goes first or last.
   */
  leader?: string;
  /** Setup steps, which are not recorded. */
  given?: readonly Step[];
  steps: readonly Step[];
  /** The alternative outcome, if there are two. */
  otherwise?: Verdicts & {
    /**
     * Steps that force this outcome on the practice cluster, which has no
     * unusual delays. Omitted if some seed produces it.
     */
    steps?: readonly Step[];
  };
  /** The forecast to request beforehand. The outcome is checked against it. */
  question?: ScenarioQuestion;
}
