import {
  ConsulProbe,
  isQuorumRepair,
  operationOf,
  PodPin,
  podsOfSwap,
  RepairRun,
} from '../../common';
import { assessConsul } from '../../status/consul/assessConsul';
import { hasHadTimeToJoin } from '../../status/consul/joinFailures';
import {
  expectedVoters,
  isReadReplica,
  outsideServers,
} from '../../status/consul/outsideServers';
import { trailingLogs } from '../../status/consul/replication';
import {
  isLeaderless,
  leaderSilence,
  ServerView,
} from '../../status/consul/serverView';
import { readRejection } from '../../status/consul/tokenRejection';
import { AssessContext } from '../../status/context';
import { createContext } from '../../status/createContext';
import { isAvailable, isReady } from '../../status/identityState';
import { describeStopping } from '../../status/rollout/describeStopping';
import { describeMissingNodes } from '../planners/quorum/missingNodes';
import { defersTokenCheck } from '../steps/aclPermissions';
import { currentStep } from '../steps/progress';
import { Condition } from './Condition';
import { pendingPrimary } from './failover';
import { leadsWithoutData } from './leadsWithoutData';
import { pendingMembers } from './members';

/**
 * The kubelet's restart backoff is up to five minutes, and an election takes
 * about 12 s more.
 */
export const leaderCondition: Condition = {
  limitMs: 7 * 60_000,
  check(inputs, run) {
    const { quorum, quorumLost, voters } = assessConsul(createContext(inputs));
    if (!quorum.leader || quorumLost) {
      return { isMet: false, sentence: 'There is no leader yet.' };
    }
    const ids = [...voters.keys()].map(({ nodeId }) => nodeId);
    return (
      leadsWithoutData(inputs, run, quorum.leader, ids) ?? {
        isMet: true,
        sentence: `${quorum.leader} is the leader.`,
      }
    );
  },
};

/** An operation on one pod or PVC does not wait for the other pods to be ready. */
export function isAwaited(
  run: RepairRun,
  { ordinal, name }: { ordinal: number; name: string },
): boolean {
  const { request, plan } = run;
  const { restartsAllPods, data } = operationOf(request);
  if (restartsAllPods) {
    const due = plan.steps[currentStep(run)]?.action;
    return !(due?.type === 'await' && due.except?.includes(name));
  }
  if (data === 'restored') {
    return plan.steps.some(
      ({ action }) =>
        action?.type === 'swap-volumes' &&
        action.swaps.some(it => podsOfSwap(it).includes(name)),
    );
  }
  return 'claim' in request
    ? request.claim.endsWith(`-${name}`)
    : !('ordinal' in request) || ordinal === request.ordinal;
}

/** The pods whose deletion the run has started. */
function deletedPods({ plan, steps }: RepairRun): PodPin[] {
  return plan.steps.flatMap(({ action }, index) =>
    action?.type === 'delete-pods' && steps[index].startedAt ? action.pods : [],
  );
}

export const readyCondition: Condition = {
  limitMs: 15 * 60_000,
  check(inputs, run) {
    const context = createContext(inputs);
    const { set } = context;
    const { generation, status } = set;
    const deleted = new Set(deletedPods(run).map(it => it.podUid));
    const targets = context.slots.filter(slot => isAwaited(run, slot));
    const keepsRevision = (ordinal: number) =>
      set.updateStrategy === 'OnDelete' ||
      ordinal < set.startOrdinal + set.partition;
    const due = run.plan.steps[currentStep(run)]?.action;
    // A new pod may need those that are still down. A later step waits for all.
    const starting =
      due?.type === 'await' &&
      due.except &&
      set.podManagementPolicy === 'Parallel'
        ? deletedPods(run).map(it => it.pod)
        : [];
    const waiting = targets.filter(
      ({ role, pod, ordinal }) =>
        role === 'condemned' ||
        !pod ||
        pod.deletionTimestamp ||
        deleted.has(pod.uid) ||
        (pod.revision !== status.updateRevision && !keepsRevision(ordinal)) ||
        (starting.includes(pod.name)
          ? pod.phase !== 'Running'
          : !isAvailable(context, pod)),
    );
    const failover = pendingPrimary(run, context, targets);
    if (failover) return { isMet: false, sentence: failover };
    if (waiting.length > 0) {
      const names = waiting.map(({ name }) => name).join(' and ');
      const pods = waiting.flatMap(it => it.pod ?? []);
      return {
        isMet: false,
        sentence:
          describeStopping(pods, inputs.now) || `Waiting for pods: ${names}.`,
      };
    }
    const pending = pendingMembers(
      context,
      targets,
      (run.plan.risks ?? []).some(it => it.code === 'DataUnavailable'),
    );
    if (pending) return { isMet: false, sentence: pending };
    return (status.observedGeneration ?? 0) >= generation
      ? {
          isMet: true,
          sentence:
            starting.length > 0
              ? 'The new pod is running.'
              : 'All pods are ready.',
        }
      : {
          isMet: false,
          sentence: 'The controller is still processing the change.',
        };
  },
};

/**
 * The default of autopilot's `ServerStabilizationTime`. In a new cluster, all
 * servers are voters before they are stable.
 */
const STABLE_MS = 10_000;
/** The longest stabilization time that a repair waits for. */
const LONGEST_STABLE_MS = 60_000;

/**
 * With more clock skew than this, the leader's timestamps cannot be compared
 * with the backend's.
 */
const MAX_SKEW_MS = 60_000;

/**
 * How long servers must be healthy: autopilot's current setting, or else the
 * value in the server's configuration.
 */
function stableTimeOf({ stabilizationMs, config }: ConsulProbe): number {
  const wantedMs = stabilizationMs ?? config?.stabilizationMs ?? STABLE_MS;
  return Math.min(Math.max(wantedMs, STABLE_MS), LONGEST_STABLE_MS);
}

/** Whether a server had been healthy for long enough at the last probe. */
function isStable(
  { autopilot, at }: ConsulProbe,
  nodeId: string,
  wantedMs: number,
): boolean {
  const { stableSince = at } =
    autopilot?.servers.find(it => it.nodeId === nodeId) ?? {};
  const stableMs = Date.parse(at) - Date.parse(stableSince);
  return stableMs >= wantedMs || stableMs < -MAX_SKEW_MS;
}

/** Only the leader is asked for autopilot's health. If it runs outside the StatefulSet, each server's own state has to do. */
function follows(context: AssessContext, view: ServerView): boolean {
  const { raft } = view.probe;
  const unapplied = (raft?.commitIndex ?? Infinity) - (raft?.appliedIndex ?? 0);
  return (
    !isLeaderless(view) &&
    leaderSilence(view) === undefined &&
    unapplied <= trailingLogs(view) &&
    hasHadTimeToJoin(context, view, stableTimeOf(view.probe))
  );
}

/**
 * The pods that the run has created, and whose startup probe still keeps them
 * out of their Services. The kubelet notices a vote several seconds late.
 */
function stillStarting(
  { set, slots }: AssessContext,
  run: RepairRun,
): string[] {
  const { request, plan } = run;
  const { waitsForVote, hasStartupProbe } = set.app.consul ?? {};
  // A quorum repair stops no server after this wait, and must end an outage soon.
  if (isQuorumRepair(request) || !(waitsForVote || hasStartupProbe)) return [];
  const replaced = deletedPods(run).map(it => it.pod);
  return slots.flatMap(({ name, ordinal, role, pod }) => {
    const isNew =
      replaced.includes(name) || ordinal >= (plan.nextOrdinal ?? Infinity);
    return role === 'replica' && isNew && pod && !isReady(pod) ? name : [];
  });
}

/** All that a leader which rejects the token shows of its servers. */
function checkPeers(
  { set: { replicas } }: AssessContext,
  views: readonly ServerView[],
  { leader, peers = [] }: ConsulProbe,
): ReturnType<Condition['check']> {
  const following = views.filter(it => it.probe.leader === leader);
  return peers.length === replicas && following.length === replicas
    ? {
        isMet: true,
        sentence: `All ${replicas} servers are Raft peers. Their health was not checked, because Consul still rejects the token.`,
      }
    : { isMet: false, sentence: 'Not all servers have joined.' };
}

/**
 * A lost server's name is released after 30 s, and a new server becomes a voter
 * 20 s after it joins.
 */
export const votersCondition: Condition = {
  limitMs: 10 * 60_000,
  check(inputs, run) {
    const context = createContext(inputs);
    const consul = assessConsul(context);
    const { views, leader: found } = consul;
    // After a quorum repair, a voter outside the StatefulSet is one that was to be excluded.
    const outside = isQuorumRepair(run.request)
      ? []
      : outsideServers(context, consul).filter(it => it.isAlive);
    const isLedOutside = outside.some(it => it.nodeId === found.entry?.nodeId);
    const leading = isLedOutside
      ? consul.countedBy
      : views.find(({ slot }) => slot === found.entry?.slot);
    if (!leading || found.claimants.length > 1) {
      return { isMet: false, sentence: 'There is no single leader.' };
    }
    const { probe, slot: identity } = leading;
    const voting = new Set(
      probe.raftServers?.flatMap(({ voter, nodeId }) =>
        voter ? [nodeId] : [],
      ),
    );
    const without = leadsWithoutData(inputs, run, identity.name, [...voting]);
    if (without) return without;
    if (
      defersTokenCheck(run.plan) &&
      readRejection(context, probe) === 'wrong-token'
    )
      return checkPeers(context, views, probe);
    const missing = context.slots.filter(slot => {
      const nodeId = views.find(view => view.slot === slot)?.probe.nodeId;
      const isIn = isReadReplica(context, slot.ordinal)
        ? probe.raftServers?.some(server => server.nodeId === nodeId)
        : nodeId && voting.has(nodeId);
      return slot.role === 'replica' && !isIn;
    });
    if (missing.length > 0) {
      const names = missing.map(({ name }) => name).join(' and ');
      const nodes =
        isQuorumRepair(run.request) && describeMissingNodes(context);
      const sentence = `Not a voter yet: ${names}.${nodes ? ` ${nodes}` : ''}`;
      return { isMet: false, sentence };
    }
    const replicas = expectedVoters(context, outside);
    if (voting.size !== replicas) {
      return {
        isMet: false,
        sentence: `There are ${voting.size} voters, but ${
          replicas === context.set.replicas
            ? 'the StatefulSet has'
            : 'the cluster should have'
        } ${replicas} servers.`,
      };
    }
    const starting = stillStarting(context, run);
    if (starting.length > 0) {
      const names = starting.join(' and ');
      return {
        isMet: false,
        sentence: `A voter, but not ready yet: ${names}.`,
      };
    }
    if (isLedOutside) {
      return views.every(view => follows(context, view)) &&
        consul.cutOff.size === 0 &&
        consul.deadVoters.length === 0
        ? {
            isMet: true,
            sentence: `All ${replicas} servers are voters, and those in this StatefulSet follow the leader.`,
          }
        : { isMet: false, sentence: 'Not all servers have caught up.' };
    }
    if (!probe.autopilot?.healthy) {
      return { isMet: false, sentence: 'Not all servers have caught up.' };
    }
    const wantedMs = stableTimeOf(probe);
    return [...voting].every(id => isStable(probe, id, wantedMs))
      ? { isMet: true, sentence: `All ${replicas} servers are healthy voters.` }
      : {
          isMet: false,
          sentence: `All servers are voters, but have not been stable for ${wantedMs / 1000} s yet.`,
        };
  },
};
