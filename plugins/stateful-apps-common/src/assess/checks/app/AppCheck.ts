import { AppVerdict, FailureMode, IdentityView } from '../../../model';
import { ConsulFinding } from '../../consul/assessConsul';
import { AssessContext } from '../../context';
import { Rollout } from '../../rollout';
import { Check } from '../check';
import { IdentityVerdict } from '../identity/IdentityCheck';

/** An app with all that its verdict is concluded from. @internal */
export interface AppCase {
  context: AssessContext;
  /** Every identity with its own verdict, in ordinal order. */
  identities: ReadonlyArray<{ view: IdentityView; verdict: IdentityVerdict }>;
  rollout: Rollout;
  consul?: ConsulFinding;
}

/** Looks for some failure modes of an app. @internal */
export interface AppCheck {
  /** Those that it may give, in the order of `FAILURE_MODES`. */
  modes: readonly FailureMode[];
  check: Check<AppCase, AppVerdict>;
}
