import { ANNOTATION_WEB_PATH, FailureMode, MemberView } from '../../common';
import { isLive, seenSince, unknownReason } from '../contextQueries';
import { evidence } from '../evidence';
import { isReady } from '../identityState';
import { firstVerdict } from './check';
import { checkJoin, checkLeftData, checkName } from './consul/join';
import { checkMember } from './consul/member';
import { withRejoinAge } from './consul/rejoinAge';
import { checkBlockedCreation } from './failedUpdate';
import { checkPage } from './identity/checkPage';
import { checkContainers } from './identity/containers';
import { checkMisplaced, checkMounts } from './identity/mounts';
import { checkNode } from './identity/node';
import { withOrderedStart } from './identity/orderedStart';
import {
  checkCondemned,
  checkMissing,
  checkOverdue,
  checkTerminating,
} from './identity/podLifecycle';
import { checkProbeKills } from './identity/probeKills';
import { checkPodReady } from './identity/readiness';
import { replicaStep } from './identity/replicaStep';
import { checkScheduled } from './identity/scheduling';
import { checkSealed } from './identity/sealed';
import { checkSharedVolume } from './identity/sharedVolume';
import { checkStart } from './identity/start';
import {
  checkClaims,
  checkClaimTerminating,
  checkVolumeTerminating,
} from './identity/storage';
import { checkVolumeSpace, withFullVolume } from './identity/volumeSpace';
import { withCause } from './identity/withCause';
import { withWait } from './identity/withWait';
import { IdentityCase, IdentityCheck, IdentityVerdict } from './IdentityCheck';
import {
  checkMemberProblems,
  checkMemberReport,
} from './members/identityChecks';
import { checkReplication } from './replication';

/** Nothing is known about a replica without a live watch on pods. */
const checkReadable: IdentityCheck = ({ context, slot }) => {
  if (isLive(context, 'pods')) return undefined;
  const freshness = context.freshness.get('pods');
  return {
    state: 'unknown',
    mode: 'Unreadable',
    reason: 'PodsUnknown',
    sentence: `Unknown: ${unknownReason(context, 'pods')}.`,
    evidence: [
      evidence(`Pod/${slot.name}`, 'watch', freshness?.state ?? 'loading'),
    ],
  };
};

function describeMembers(member: MemberView): string {
  if (member.role === 'client') return 'client agent';
  return member.raft === 'leader' ? 'leader' : 'follower';
}

/** The verdict if no check finds a problem. */
function checkHealthy({ view }: IdentityCase): IdentityVerdict {
  const { member, page, health } = view;
  let sentence = 'Ready.';
  if (member) sentence = `Ready; ${describeMembers(member)}.`;
  if (health) sentence = `Ready; ${health.role}.`;
  if (page?.status === 403 || page?.status === 404) {
    sentence = `Ready; ${page.path ?? '/'} returns ${page.status}. To check a page, set the annotation ${ANNOTATION_WEB_PATH}.`;
  }
  if (page?.sibling === 'same') {
    sentence = 'Ready; serves the same page as other replicas.';
  }
  return {
    state: 'healthy',
    mode: 'Healthy',
    reason: 'Healthy',
    sentence,
    evidence: [],
  };
}

/** Failures that the pod template can cause. */
const BY_TEMPLATE: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'ContainerFails',
  'CrashLoopBackOff',
  'ImagePullBackOff',
  'NotReady',
  'PendingByAntiAffinity',
  'Unschedulable',
]);

/** A pod that does not become ready blocks a rollout. */
function blocksRollout(
  { context, slot: { pod } }: IdentityCase,
  { mode, isOutsideTemplate }: IdentityVerdict,
): boolean {
  const { currentRevision, updateRevision } = context.set.status;
  if (!pod || !BY_TEMPLATE.has(mode) || isOutsideTemplate) return false;
  return currentRevision !== updateRevision || pod.revision !== updateRevision;
}

/** A server that is unready until it votes has its cause in Consul, and not in its probe. */
const checkAwaitedVote: IdentityCheck = item => {
  const { context, slot, consul } = item;
  const hasAnswered = consul?.views.some(view => view.slot === slot);
  return context.set.app.consul?.waitsForVote &&
    hasAnswered &&
    !isReady(slot.pod!)
    ? checkMember(item)
    : undefined;
};

/**
 * In order: what makes everything unknown, what keeps the pod from running,
 * what the app reports.
 */
const IDENTITY_CHECKS: readonly IdentityCheck[] = [
  checkReadable,
  checkName,
  checkNode,
  checkOverdue,
  checkCondemned,
  checkClaims,
  checkLeftData,
  checkBlockedCreation,
  checkMissing,
  checkTerminating,
  checkClaimTerminating,
  checkSharedVolume,
  checkProbeKills,
  checkContainers,
  checkMisplaced,
  withWait(checkScheduled),
  withWait(checkMounts),
  withWait(checkStart),
  checkJoin,
  checkMemberProblems,
  checkReplication,
  checkAwaitedVote,
  checkSealed,
  withWait(checkPodReady),
  checkPage,
  checkMember,
  checkMemberReport,
  checkVolumeTerminating,
  checkVolumeSpace,
];

/** Traces the symptom that a check found to its cause. */
function diagnose(
  item: IdentityCase,
  symptom: IdentityVerdict,
): IdentityVerdict {
  const explained = withCause(item, withOrderedStart(item, symptom));
  const verdict = withFullVolume(item, explained, symptom.sentence);
  return blocksRollout(item, verdict)
    ? { ...verdict, mode: 'RolloutStuck' }
    : verdict;
}

/** The replica's verdict. */
export function assessIdentity(item: IdentityCase): IdentityVerdict {
  const first = firstVerdict(IDENTITY_CHECKS, item);
  if (!first) return checkHealthy(item);
  const found = withRejoinAge(item, first);
  if (found.state === 'healthy') return found;
  const { context, slot } = item;
  const since = seenSince(context, [found.reason], slot.ordinal);
  const verdict = diagnose(item, { since, ...found });
  return { ...verdict, next: replicaStep(item, verdict) };
}
