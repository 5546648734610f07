import { OutsideServer } from '../assess/consul/outsideServers';
import { AssessContext } from '../assess/context';
import {
  AdviceItem,
  AdvicePatch,
  AdviceReason,
  AdviceSource,
  AppKindName,
  ConsulTraits,
  ObjectRef,
} from '../model';

/** What every check looks at. @internal */
export interface AdviceCase {
  context: AssessContext;
  set: AssessContext['set'];
  /** Of Consul's servers, where the set runs them. */
  consul?: ConsulTraits;

  /** Voters of the same Consul cluster that this StatefulSet does not run. */
  outside: readonly OutsideServer[];
  /** The size of the Consul cluster: the replicas that vote, and the outside servers. */
  voters: number;
  source?: AdviceSource;
  /** The StatefulSet as the target of a patch. */
  object: ObjectRef;
  /** The StatefulSet as evidence names it. */
  name: string;
  kind: AppKindName;
}

/** A patch before it is written as YAML. Its body is made only to be shown: every assessment counts advice. @internal */
export type PatchPlan = Omit<AdvicePatch, 'yaml'> & { body: () => object };

/** What one check found. @internal */
export type AdviceFinding = Omit<
  AdviceItem,
  'reason' | 'where' | 'patch' | 'commands'
> & {
  patch?: PatchPlan;
  /** Commands that have to succeed before the patch is applied. */
  preconditions?: string[];
  /** Where there is no patch, or after those that apply it. */
  commands?: string[];
};

/** Why a check could not be made, in one sentence. @internal */
export interface NotChecked {
  notChecked: string;
}

/**
 * One check. It finds something, finds nothing, or cannot be made; where it has
 * nothing to do with the kind of app it finds nothing.
 *
 * @internal
 */
export interface AdviceCheck {
  reason: AdviceReason;
  check(subject: AdviceCase): AdviceFinding | NotChecked | undefined;
}
