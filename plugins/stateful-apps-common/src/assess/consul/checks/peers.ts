import { AppVerdict } from '../../../model';
import { execCommand } from '../../../shell/execIn';
import { quote } from '../../../lib/shell';
import { operatorStep } from '../../checks/personStep';
import { voterFacts } from '../voterFacts';
import { seenSince } from '../../contextQueries';
import { timeSince } from '../../context/timeSince';
import { listNames } from '../../listNames';
import { THRESHOLDS } from '../../thresholds';
import { AppCheck } from '../../appChecks/AppCheck';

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
    const count = ghosts.length === 1 ? 'counts as a voter' : 'count as voters';
    return {
      state: 'needs-person',
      reason: 'GhostPeer',
      since,
      sentence: `An earlier server of ${names} exists no more and still ${count}. ${consul.quorum.sentence}`,
      next: operatorStep(
        'Remove it.',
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
