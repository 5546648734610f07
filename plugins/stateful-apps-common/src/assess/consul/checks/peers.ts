import { listNames } from '../../../lib/format';
import { execCommand, quote } from '../../../lib/shell';
import { AppVerdict } from '../../../model';
import { AppCheck } from '../../checks/app/AppCheck';
import { checkIdentities } from '../../checks/app/identities';
import { evidence } from '../../checks/check';
import { nextStep, operatorStep } from '../../checks/nextStep';
import { seenSince, timeSince } from '../../contextQueries';
import { THRESHOLDS } from '../../thresholds';
import { voterFacts } from '../evidence';
import { firstAliveServer } from '../leave';

/** Voters that are not alive still count for the quorum. @internal */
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
 * Voters that exist no more. The leader removes them within seconds, unless it
 * may not: each then costs a loss that the cluster could bear.
 *
 * @internal
 */
export const checkStalePeers: AppCheck = {
  modes: ['GhostPeer'],
  check({ context, consul }): AppVerdict | undefined {
    if (!consul?.leader.entry) return undefined;
    const ghosts = consul.deadVoters.filter(
      entry => consul.serverStatuses.get(entry) === 'gone',
    );
    if (ghosts.length === 0) return undefined;
    const since = seenSince(context, ['GhostPeer', 'Healing', 'LeaveCutShort']);
    if ((timeSince(context, since) ?? 0) < THRESHOLDS.ghost) return undefined;
    const leader = consul.leader.entry;
    const names = listNames(ghosts.map(({ name }) => name));
    const count =
      ghosts.length === 1
        ? 'no longer exists but still counts as a voter'
        : 'no longer exist but still count as voters';
    return {
      state: 'needs-person',
      reason: 'GhostPeer',
      since,
      sentence: `${
        ghosts.length === 1
          ? 'Stale Raft peer: a previous server'
          : 'Stale Raft peers: previous servers'
      } of ${names} ${count}. ${consul.quorum.sentence}`,
      next: operatorStep(
        'Remove the stale Raft peer.',
        leader.slot &&
          execCommand(
            context.set,
            leader.slot.name,
            `consul operator raft remove-peer -id=${quote(
              ghosts[0].nodeId ?? '',
            )}`,
          ),
      ),
      evidence: voterFacts(context, consul, ghosts),
    };
  },
};

/** Raft takes a server for one of its own whose log has grown apart from the others', and tells of no error. @internal */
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
          `Stop that server${
            address ? ` at ${address}` : ''
          } immediately, and delete all its data, including the node-id file. Then compare the keys on all servers.`,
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

/** Servers that come back later than they might, as those before them could not say goodbye. @internal */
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
