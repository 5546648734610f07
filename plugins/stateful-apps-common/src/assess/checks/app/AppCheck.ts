import { IdentityView } from '../../../model';
import { ConsulFinding } from '../../consul/assessConsul';
import { AssessContext } from '../../context/AssessContext';
import { Rollout } from '../../rollout';
import { IdentityVerdict } from '../../identityChecks/IdentityVerdict';

/** An app with all that its verdict is concluded from. @internal */
export interface AppCase {
  context: AssessContext;
  /** Every identity with its own verdict, in ordinal order. */
  identities: ReadonlyArray<{ view: IdentityView; verdict: IdentityVerdict }>;
  rollout: Rollout;
  consul?: ConsulFinding;
}
