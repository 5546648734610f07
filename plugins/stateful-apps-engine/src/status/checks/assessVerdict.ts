import { AppVerdict } from '../../common';
import { describeFutureAcceptance } from '../acceptedLoss';
import { seenSince } from '../contextQueries';
import { problemsWith } from '../members/memberData';
import { assessPatroni } from '../replication/patroni';
import {
  checkApiServer,
  checkSlowWatch,
  withSilentApiServer,
} from './app/apiServer';
import {
  checkDeleting,
  checkLoaded,
  checkQueried,
  checkReadable,
  checkScaledToZero,
} from './app/availability';
import { checkHealthy } from './app/healthy';
import { withOnlyCopy } from './app/onlyCopy';
import { checkChanging, checkRollout, withRolloutDanger } from './app/rollout';
import { checkVolumeLost, checkVolumeUnconfirmed } from './app/volumeLost';
import { withAppCause } from './app/withAppCause';
import { withWaits } from './app/withWaits';
import { AppCase, AppCheck } from './AppCheck';
import { checkCertificate } from './consul/certificate';
import { checkQuorum } from './consul/checkQuorum';
import { checkBootstrapExpect, checkForming } from './consul/formation';
import { checkFormed } from './consul/formationFailures';
import { checkFormerAddress } from './consul/formerAddress';
import {
  checkElecting,
  checkNoLeader,
  checkTwoLeaders,
  checkViews,
  checkWritesFailing,
} from './consul/leadership';
import { checkMerged } from './consul/merged';
import {
  checkDeadVoters,
  checkExcluded,
  checkLeaves,
  checkStalePeers,
} from './consul/peers';
import { checkQuorumKnown } from './consul/quorumConfirmation';
import { checkRecreated } from './consul/recreated';
import { checkBlockedRollout } from './failedUpdate';
import { checkIdentities } from './identities';
import {
  checkMemberQuorum,
  checkMemberQuorumKnown,
  checkOutsideMembers,
} from './members/appChecks';
import { checkMajorityEmptied } from './members/majorityEmptied';
import { checkPrimary } from './replication';

/**
 * The checks in the order of `FAILURE_MODES`. Every unknown state is caught
 * before an app can count as healthy.
 */
export const APP_CHECKS: readonly AppCheck[] = [
  checkSlowWatch,
  checkReadable,
  checkDeleting,
  checkScaledToZero,
  checkQueried,

  checkMerged,
  checkTwoLeaders,
  checkQuorum,
  checkRecreated,
  checkMajorityEmptied,
  checkVolumeLost,
  checkExcluded,
  checkWritesFailing,
  checkNoLeader,
  checkMemberQuorum,
  checkPrimary,
  checkFormed,
  checkBootstrapExpect,
  checkCertificate,
  checkIdentities(
    'VolumeTerminating',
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
    'ReplicaNotFollowing',
  ),
  checkStalePeers,
  checkOutsideMembers,
  checkIdentities('EmptyVolume', 'MissingIndex', 'PageFails', 'SamePage'),
  checkIdentities('VolumeFull', 'VolumeResizeFailed', 'VolumeResizePending'),

  checkApiServer,
  checkVolumeUnconfirmed,
  checkIdentities('NodeLost'),
  checkChanging,
  checkViews,
  checkIdentities('Changing', 'ViewsDisagree'),
  checkQuorumKnown,
  checkIdentities('AccessPrevented', 'MemberUnknown', 'StillLoading'),
  checkMemberQuorumKnown,
  checkLoaded,

  checkForming,
  checkIdentities('Forming'),
  checkElecting,
  checkIdentities('Electing'),
  checkLeaves,
  checkIdentities('Healing', 'Scaling'),
  checkDeadVoters,
  checkBlockedRollout,
  checkIdentities('RollingUpdate'),
  checkRollout,
  checkFormerAddress,
  checkIdentities('VolumeResizing', 'VolumeFilling'),
];

function findVerdict(item: AppCase): AppVerdict {
  for (const { check } of APP_CHECKS) {
    const verdict = check(item);
    if (!verdict) continue;
    if (verdict.state === 'healthy') return verdict;
    return { since: seenSince(item.context, [verdict.reason]), ...verdict };
  }
  return checkHealthy(item);
}

/**
 * The app's verdict. It lists invalid annotations, because they can make the
 * detection wrong.
 */
export function assessVerdict(item: AppCase): AppVerdict {
  const verdict = withSilentApiServer(
    item,
    withOnlyCopy(
      item,
      withWaits(
        item,
        withRolloutDanger(item, withAppCause(item, findVerdict(item))),
      ),
    ),
  );
  // Another fault, such as a pod that is down, can outrank the data that it stops.
  const failing = problemsWith(item.members, 'writes-fail');
  const isNamed = failing.some(it => verdict.sentence.includes(it.message));
  const notes = [
    ...failing.slice(0, isNamed ? 0 : 1).map(it => `${it.pod}: ${it.message}`),
    ...(assessPatroni(item.context)?.isPaused
      ? ['Patroni is paused, so it does not fail over.']
      : []),
    ...(item.context.set.app.annotationErrors ?? []),
    ...describeFutureAcceptance(item.context.inputs),
  ];
  if (notes.length === 0) return verdict;
  return { ...verdict, sentence: [verdict.sentence, ...notes].join(' ') };
}
