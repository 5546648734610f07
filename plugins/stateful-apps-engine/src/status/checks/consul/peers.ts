import { AppVerdict, execCommand, listNames, quote } from '../../../common';
import { voterFacts } from '../../consul/evidence';
import { firstAliveServer } from '../../consul/leave';
import { seenSince, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { nextStep, operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { AppCheck } from '../AppCheck';
import { checkIdentities } from '../identities';

/** Dead voters still count toward the quorum size. */
export const checkDeadVoters: AppCheck = {
  modes: ['Healing'],
  check({ context, consul }) {
    if (!consul || consul.deadVoters.length === 0) return undefined;
    const since = seenSince(context, ['Healing', 'LeaveCutShort']);
    const names = listNames(consul.deadVoters.map(entry => entry.name));
    return {
      state: 'healing',
      reason: 'Healing',
      since,
      sentence: `A lost server still counts as a voter until the leader removes it: ${names}. ${consul.quorum.sentence}`,
      next: nextStep(
        'The leader removes the stale peer.',
        since,
        THRESHOLDS.ghost,
      ),
      evidence: voterFacts(context, consul, consul.deadVoters),
    };
  },
};

/**
 * Voters that no longer exist. The leader normally removes them within seconds.
 * If it cannot, each one lowers the failure tolerance.
 */
export const checkStalePeers: AppCheck = {
  modes: ['GhostPeer'],
  check({ context, consul }): AppVerdict | undefined {
    if (!consul?.leader.entry) return undefined;
    const stale = consul.deadVoters.filter(
      entry => consul.serverStatuses.get(entry) === 'gone',
    );
    if (stale.length === 0) return undefined;
    const since = seenSince(context, ['GhostPeer', 'Healing', 'LeaveCutShort']);
    if ((timeSince(context, since) ?? 0) < THRESHOLDS.ghost) return undefined;
    const leader = consul.leader.entry;
    const names = listNames(stale.map(({ name }) => name));
    const count =
      stale.length === 1
        ? 'no longer exists but still counts as a voter'
        : 'no longer exist but still count as voters';
    return {
      state: 'needs-person',
      reason: 'GhostPeer',
      since,
      sentence: `${
        stale.length === 1
          ? 'Stale Raft peer: a previous server'
          : 'Stale Raft peers: previous servers'
      } of ${names} ${count}. ${consul.quorum.sentence}`,
      next: operatorStep(
        'Remove the stale Raft peer.',
        leader.slot &&
          execCommand(
            context.set,
            leader.slot.name,
            `consul operator raft remove-peer -id=${quote(stale[0].nodeId ?? '')}`,
          ),
      ),
      evidence: voterFacts(context, consul, stale),
    };
  },
};

/**
 * Raft accepts a returning excluded server with a diverged log, and reports no
 * error.
 */
export const checkExcluded: AppCheck = {
  modes: ['ExcludedReturned'],
  check({ context, consul }) {
    const leftOut = new Set(context.inputs.leftOut);
    for (const { slot, probe } of consul?.views ?? []) {
      const nodeId = firstAliveServer(leftOut, probe);
      if (!nodeId) continue;
      const { name = nodeId, address } =
        probe.members?.find(it => it.nodeId === nodeId) ?? {};
      return {
        state: 'needs-person',
        reason: 'ExcludedReturned',
        sentence: `A server that a repair excluded is running again as ${name}. The Raft logs may be diverging without an error.`,
        next: operatorStep(
          `Stop that server${address ? ` at ${address}` : ''} immediately, and delete all its data, including the node-id file. Then compare the keys on all servers.`,
        ),
        evidence: [
          evidence(
            `Consul/${slot.name}`,
            '/v1/agent/members',
            `node ${nodeId}, alive`,
            probe.at,
          ),
        ],
      };
    }
    return undefined;
  },
};

const identities = checkIdentities('LeaveCutShort');

/**
 * Servers that rejoin slowly because their predecessors could not leave
 * gracefully.
 */
export const checkLeaves: AppCheck = {
  modes: identities.modes,
  check(item) {
    const verdict = identities.check(item);
    return (
      verdict && {
        ...verdict,
        sentence: `${verdict.sentence} The previous server was killed while leaving, so the other servers wait for it first.`,
      }
    );
  },
};
