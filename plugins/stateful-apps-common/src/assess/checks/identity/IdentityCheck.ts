import { FailureMode, IdentityView, Verdict } from '../../../model';
import { ConsulFinding } from '../../consul/assessConsul';
import { AssessContext, IdentitySlot } from '../../context';
import { Rollout } from '../../rollout';
import { Check } from '../check';

/** One identity with all that its state is concluded from. @internal */
export interface IdentityCase {
  context: AssessContext;
  slot: IdentitySlot;
  /** The identity's view so far. */
  view: Omit<IdentityView, 'state' | 'reason' | 'sentence'>;
  rollout: Rollout;
  consul?: ConsulFinding;
}

/** What is concluded about an identity, and what that makes of the app. @internal */
export interface IdentityVerdict extends Verdict {
  /** The verdict on the app, if nothing that goes before it is found. */
  mode: FailureMode;
}

/** @internal */
export type IdentityCheck = Check<IdentityCase, IdentityVerdict>;
