import { AppCheck } from './AppCheck';
import { checkBootstrapExpect } from './checkBootstrapExpect';
import { checkChanging } from './checkChanging';
import { checkDeadVoters } from './checkDeadVoters';
import { checkDeleting } from './checkDeleting';
import { checkElecting } from './checkElecting';
import { checkExcluded } from './checkExcluded';
import { checkFormed } from './checkFormed';
import { checkFormerAddress } from './checkFormerAddress';
import { checkForming } from './checkForming';
import { checkStalePeers } from './checkGhosts';
import { checkIdentities } from './checkIdentities';
import { checkLeaves } from './checkLeaves';
import { checkLoaded } from './checkLoaded';
import { checkNoLeader } from './checkNoLeader';
import { checkQuorum } from './checkQuorum';
import { checkQuorumKnown } from './checkQuorumKnown';
import { checkReadable } from './checkReadable';
import { checkRecreated } from './checkRecreated';
import { checkRollout } from './checkRollout';
import { checkScaledToZero } from './checkScaledToZero';
import { checkTwoLeaders } from './checkTwoLeaders';
import { checkViews } from './checkViews';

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
