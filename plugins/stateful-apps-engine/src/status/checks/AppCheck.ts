import { AppVerdict, FailureMode, IdentityView, Outage } from '../../common';
import { ConsulFinding } from '../consul/assessConsul';
import { AssessContext } from '../context';
import { MembersFinding } from '../members/assessMembers';
import { Rollout } from '../rollout/rollout';
import { Check } from './check';
import { IdentityVerdict } from './IdentityCheck';

/** Everything that an app's verdict is derived from. */
export interface AppCase {
  context: AssessContext;
  /** Every replica with its verdict, in ordinal order. */
  identities: ReadonlyArray<{ view: IdentityView; verdict: IdentityVerdict }>;
  rollout: Rollout;
  consul?: ConsulFinding;
  members?: MembersFinding;
  /** Consul: the current outage, including this observation. */
  outage?: Outage;
}

/** Detects some failure modes of an app. */
export interface AppCheck {
  /** The modes that the check can return, in the order of `FAILURE_MODES`. */
  modes: readonly FailureMode[];
  check: Check<AppCase, AppVerdict>;
}
