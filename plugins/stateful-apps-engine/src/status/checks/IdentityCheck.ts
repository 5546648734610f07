import { FailureMode, IdentityView, Verdict, WaitView } from '../../common';
import { FoundCause } from '../causes/findCause';
import { ConsulFinding } from '../consul/assessConsul';
import { AssessContext, IdentitySlot } from '../context';
import { MembersFinding } from '../members/assessMembers';
import { Rollout } from '../rollout/rollout';
import { Check } from './check';
import { KubernetesReason, ReplicaReason } from './ReplicaReason';

/** Everything that a replica's verdict is derived from. */
export interface IdentityCase {
  context: AssessContext;
  slot: IdentitySlot;
  /** The replica's view so far. */
  view: Omit<IdentityView, 'state' | 'reason' | 'sentence'>;
  rollout: Rollout;
  consul?: ConsulFinding;
  members?: MembersFinding;
}

/** A replica's verdict and its effect on the app. */
export interface IdentityVerdict extends Verdict {
  reason: ReplicaReason | KubernetesReason;
  /** The app's reason, unless an earlier check finds something. */
  mode: FailureMode;
  /** The container that keeps exiting. */
  crashed?: string;
  /** Kept out of the sentence, which reaches every viewer, the history and alerts. */
  probeOutput?: string;
  /** Set if the whole app is down: what this replica waits for, as a clause after `until`. */
  downUntil?: string;
  wait?: WaitView;
  /** The mode that would require action by now, if there were no `wait`. */
  excusedMode?: FailureMode;
  /** Set if no change of the pod template fixes the fault, as for the replica's own PVC or its node. */
  isOutsideTemplate?: boolean;
  /** Set if it may wait for peers that `OrderedReady` creates only after it. */
  awaitsPeers?: true;
  /** The cause that a log, event or probe error revealed. */
  cause?: FoundCause;
}

export type IdentityCheck = Check<IdentityCase, IdentityVerdict>;
