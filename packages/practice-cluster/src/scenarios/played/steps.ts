import {
  Role,
  ScenarioQuestion,
  ScenarioRepair,
  Step,
  Telling,
} from '../Scenario';
import { NodeVerb } from '../Stage';

/** Force-deletes the pods. @internal */
export const lose = (...who: Role[]): Step => ({ do: 'force-delete', who });

/** Deletes the pods with enough grace time to leave. @internal */
export const stop = (...who: Role[]): Step => ({ do: 'delete', who });

/** Deletes the pods with too little grace time to leave. @internal */
export const cutShort = (...who: Role[]): Step => ({
  do: 'delete',
  who,
  graceSeconds: 3,
});

/** @internal */
export const loseClaims = (...who: Role[]): Step => ({
  do: 'delete-claims',
  who,
});

/** Suspends the servers' processes. @internal */
export const halt = (...who: Role[]): Step => ({ do: 'halt', who });

/** Resumes the servers' processes. @internal */
export const resume = (...who: Role[]): Step => ({ do: 'resume', who });

/** @internal */
export const watch = (seconds: number): Step => ({ do: 'watch', seconds });

/** @internal */
export const node = (verb: NodeVerb, of: Role): Step => ({
  do: 'node',
  verb,
  of,
});

/** @internal */
export const drain = (of: Role): Step => ({ do: 'drain', of });

/** Drains the nodes in the order that the plugin's API recommends. @internal */
export const drainAll: Step = { do: 'drain-all' };

/** @internal */
export const repair = (what: ScenarioRepair): Step => ({ do: 'repair', what });

/** @internal */
export const scale = (replicas: number): Step => ({
  do: 'patch-set',
  patch: { spec: { replicas } },
});

/**
 * Starts a rollout by patching the container and, optionally, the spec.
 *
 * @internal
 */
export const rollOut = (container: object, spec: object = {}): Step => {
  const containers = [{ name: 'consul', ...container }];
  const patch = { spec: { ...spec, template: { spec: { containers } } } };
  return { do: 'patch-set', patch };
};

/** @internal */
export const ifLost = (...who: Role[]): ScenarioQuestion => ({
  type: 'lose-pods',
  who,
});

/** @internal */
export const ifDeleted = (...who: Role[]): ScenarioQuestion => ({
  type: 'delete-pods',
  who,
});

/**
 * Expects this status reason at most `within` seconds after its cause.
 *
 * @param after - second in which the cause happens.
 * @internal
 */
export const tell = (
  reason: string,
  within?: number,
  after?: number,
): Telling => ({ reason, within, after });

/** Runs a script as an operator. @internal */
export const type = (script: string): Step => ({ do: 'type', script });

/** Runs a script and records its output under `subject`. @internal */
export const read = (subject: string, script: string): Step => ({
  do: 'type',
  script,
  reads: subject,
});
