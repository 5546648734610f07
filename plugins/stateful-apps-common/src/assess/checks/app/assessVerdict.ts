import { AppCheck } from '../../appChecks/AppCheck';
import { checkBootstrapExpect } from '../../consul/checks/formation';
import { checkChanging } from '../../appChecks/checkChanging';
import { checkDeadVoters } from '../../appChecks/checkDeadVoters';
import { checkDeleting } from '../../appChecks/checkDeleting';
import { checkElecting } from '../../appChecks/checkElecting';
import { checkExcluded } from '../../appChecks/checkExcluded';
import { checkFormed } from '../../consul/checks/formationFailures';
import { checkFormerAddress } from '../../consul/checks/formerAddress';
import { checkForming } from '../../appChecks/checkForming';
import { checkStalePeers } from '../../consul/checks/peers';
import { checkIdentities } from './identities';
import { checkLeaves } from '../../appChecks/checkLeaves';
import { checkLoaded } from './availability';
import { checkNoLeader } from '../../consul/checks/leadership';
import { checkQuorum } from '../../consul/checks/checkQuorum';
import { checkQuorumKnown } from '../../consul/checks/quorumConfirmation';
import { checkReadable } from '../../appChecks/checkReadable';
import { checkRecreated } from '../../consul/checks/recreated';
import { checkRollout } from './rollout';
import { checkScaledToZero } from '../../appChecks/checkScaledToZero';
import { checkTwoLeaders } from '../../appChecks/checkTwoLeaders';
import { checkViews } from '../../appChecks/checkViews';

/**
 * The order in which an app is judged, which is that of `FAILURE_MODES`.
 * Nothing that is unknown gets as far as healthy.
 *
 * @internal
 */
export const APP_CHECKS: readonly AppCheck[] = [
  checkReadable,
  checkDeleting,
  checkScaledToZero,

  checkTwoLeaders,
  checkQuorum,
  checkRecreated,
  checkExcluded,
  checkNoLeader,
  checkFormed,
  checkBootstrapExpect,
  checkIdentities(
    'RolloutStuck',
    'PendingByAntiAffinity',
    'Unschedulable',
    'VolumeUnavailable',
    'ImagePullBackOff',
    'CrashLoopBackOff',
    'ContainerFails',
    'PodNotCreated',
    'TerminatingStuck',
    'NotReady',
    'MemberFailed',
  ),
  checkStalePeers,
  checkIdentities('EmptyVolume', 'MissingIndex', 'PageFails', 'SamePage'),

  checkIdentities('NodeLost'),
  checkChanging,
  checkViews,
  checkIdentities('Changing', 'ViewsDisagree'),
  checkQuorumKnown,
  checkIdentities('AccessPrevented', 'MemberUnknown', 'StillLoading'),
  checkLoaded,

  checkForming,
  checkIdentities('Forming'),
  checkElecting,
  checkIdentities('Electing'),
  checkLeaves,
  checkIdentities('Healing', 'Scaling'),
  checkDeadVoters,
  checkIdentities('RollingUpdate'),
  checkRollout,
  checkFormerAddress,
];
