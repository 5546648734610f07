import { firstVerdict } from '../checks/firstVerdict';
import { seenSince } from '../context/seenSince';
import { checkClaims } from './checkClaims';
import { checkCondemned } from './checkCondemned';
import { checkContainers } from './checkContainers';
import { checkHealthy } from './checkHealthy';
import { checkJoin } from './checkJoin';
import { checkLeftData } from './checkLeftData';
import { checkMember } from './checkMember';
import { checkMissing } from './checkMissing';
import { checkMounts } from './checkMounts';
import { checkName } from './checkName';
import { checkNode } from './checkNode';
import { checkOverdue } from './checkOverdue';
import { checkPage } from './checkPage';
import { checkPodReady } from './checkPodReady';
import { checkProbeKills } from './checkProbeKills';
import { checkReadable } from './checkReadable';
import { checkScheduled } from './checkScheduled';
import { checkSharedVolume } from './checkSharedVolume';
import { checkStart } from './checkStart';
import { checkTerminating } from './checkTerminating';
import { IdentityCase } from './IdentityCase';
import { IdentityCheck, IdentityVerdict } from './IdentityVerdict';
import { withRejoinAge } from './withRejoinAge';
import { withRollout } from './withRollout';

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
