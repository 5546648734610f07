import { IdentityView } from '../../../model';
import { ConsulFinding } from '../../consul/assessConsul';
import { AssessContext } from '../../context/AssessContext';
import { IdentitySlot } from '../../context/IdentitySlot';
import { Rollout } from '../../rollout';

/** One identity with all that its state is concluded from. @internal */
export interface IdentityCase {
  context: AssessContext;
  slot: IdentitySlot;
  /** The identity's view so far. */
  view: Omit<IdentityView, 'state' | 'reason' | 'sentence'>;
  rollout: Rollout;
  consul?: ConsulFinding;
}
