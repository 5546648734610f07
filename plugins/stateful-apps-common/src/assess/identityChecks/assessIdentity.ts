import { firstVerdict } from '../checks/firstVerdict';
import { seenSince } from '../contextQueries';
import { checkClaims } from '../checks/identity/storage';
import { checkCondemned } from './checkCondemned';
import { checkContainers } from '../checks/identity/containers';
import { checkHealthy } from './checkHealthy';
import { checkJoin } from '../consul/checks/join';
import { checkLeftData } from './checkLeftData';
import { checkMember } from '../consul/checks/member';
import { checkMissing } from '../checks/identity/podLifecycle';
import { checkMounts } from './checkMounts';
import { checkName } from './checkName';
import { checkNode } from '../checks/identity/node';
import { checkOverdue } from './checkOverdue';
import { checkPage } from '../checks/identity/checkPage';
import { checkPodReady } from '../checks/identity/readiness';
import { checkProbeKills } from '../checks/identity/probeKills';
import { checkReadable } from './checkReadable';
import { checkScheduled } from '../checks/identity/scheduling';
import { checkSharedVolume } from '../checks/identity/sharedVolume';
import { checkStart } from '../checks/identity/start';
import { checkTerminating } from './checkTerminating';
import { IdentityCase } from '../checks/identity/IdentityCheck';
import { IdentityCheck, IdentityVerdict } from './IdentityVerdict';
import { withRejoinAge } from '../consul/checks/rejoinAge';
import { withRollout } from '../checks/identity/assessIdentity';

/** From what makes all else unknown, over what keeps a pod from running, to what the app in it says. */
const IDENTITY_CHECKS: readonly IdentityCheck[] = [
  checkReadable,
  checkName,
  checkNode,
  checkOverdue,
  checkCondemned,
  checkClaims,
  checkLeftData,
  checkMissing,
  checkTerminating,
  checkSharedVolume,
  checkProbeKills,
  checkContainers,
  checkScheduled,
  checkMounts,
  checkStart,
  checkJoin,
  checkPodReady,
  checkPage,
  checkMember,
];

/** The one verdict on an identity. @internal */
export function assessIdentity(item: IdentityCase): IdentityVerdict {
  const first = firstVerdict(IDENTITY_CHECKS, item);
  if (!first) return checkHealthy(item);
  const found = withRejoinAge(item, first);
  const { context, slot } = item;
  return {
    since: seenSince(context, [found.reason], slot.ordinal),
    ...withRollout(item, found),
  };
}
