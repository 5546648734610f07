import {
  AdviceItem,
  AdvicePatch,
  AdviceReason,
  AdviceSource,
  AppKindName,
  ConsulTraits,
  ObjectRef,
} from '../common';
import { OutsideServer } from '../status/consul/outsideServers';
import { AssessContext } from '../status/context';

/** The input of every check. */
export interface AdviceCase {
  context: AssessContext;
  set: AssessContext['set'];
  /** Settings of the Consul servers. Absent for other apps. */
  consul?: ConsulTraits;

  /** Voters of the same Consul cluster that this StatefulSet does not run. */
  outside: readonly OutsideServer[];
  /** The size of the Consul cluster: the replicas that vote, and the outside servers. */
  voters: number;
  source?: AdviceSource;
  /** The StatefulSet as the target of a patch. */
  object: ObjectRef;
  /** The StatefulSet's name in evidence. */
  name: string;
  kind: AppKindName;
}

/**
 * A patch before it is serialized. The body is lazy, because every assessment
 * counts recommendations but few show them.
 */
export type PatchPlan = Omit<AdvicePatch, 'yaml'> & { body: () => object };

/** What one check found. */
export type AdviceFinding = Omit<
  AdviceItem,
  'reason' | 'where' | 'patch' | 'commands'
> & {
  /** Default: the object of the patch, or its source. */
  where?: string;
  patch?: PatchPlan;
  /** Commands that have to succeed before the patch is applied. */
  preconditions?: string[];
  /** Commands that follow the patch, or replace it if there is none. */
  commands?: string[];
};

/** Why a check was skipped, in one sentence. */
export interface NotChecked {
  notChecked: string;
}

/**
 * One check. It returns a finding, the reason it was skipped, or nothing if the
 * app passes or is of another kind.
 */
export interface AdviceCheck {
  reason: AdviceReason;
  check(subject: AdviceCase): AdviceFinding | NotChecked | undefined;
}
