import { operatorStep } from '../../checks/personStep';
import { ConsulFinding } from '../assessConsul';
import { leaderFacts } from '../leaderFacts';
import { seenSince } from '../../contextQueries';
import { serverContainer } from '../../context/serverContainer';
import { timeSince } from '../../context/timeSince';
import { THRESHOLDS } from '../../thresholds';
import { AppCase } from '../../checks/app/AppCheck';
import { AppCheck } from '../../appChecks/AppCheck';

/** For how long so many voters run, on machines that answer, that they could have elected a leader. */
function quorumFor(
  { context }: AppCase,
  { voters, quorum }: ConsulFinding,
): number {
  const ages = [...voters]
    .filter(([, isAlive]) => isAlive)
    .map(([{ slot }]) => {
      const node = slot && context.nodes.get(slot.pod?.nodeName ?? '');
      return Math.min(
        timeSince(context, node?.readySince) ?? Infinity,
        timeSince(context, slot && serverContainer(context, slot)?.startedAt) ??
          Infinity,
      );
    })
    .sort((a, b) => b - a);
  return ages[(quorum.needed ?? 1) - 1] ?? 0;
}

/** How long there has been no leader though there could be one: by the servers' own word, or since we see it. */
function leaderlessFor(
  item: AppCase,
  consul: ConsulFinding,
  since: string,
): number {
  const contacts = consul.views.flatMap(
    view => view.probe.raft?.lastContactMs ?? [],
  );
  return Math.max(
    contacts.length > 0 ? Math.min(...contacts, quorumFor(item, consul)) : 0,
    timeSince(item.context, since) ?? 0,
  );
}

/** Enough voters are alive, and their election does not end. @internal */
export const checkNoLeader: AppCheck = {
  modes: ['NoLeader'],
  check(item) {
    const { consul } = item;
    if (!consul || consul.leader.entry) return undefined;
    if (consul.quorum.canLose === undefined || consul.quorumLost) {
      return undefined;
    }
    const since = seenSince(item.context, ['Electing', 'NoLeader']);
    const duration = leaderlessFor(item, consul, since);
    if (duration <= THRESHOLDS.noLeader) return undefined;
    return {
      state: 'needs-person',
      reason: 'NoLeader',
      since,
      sentence: `No leader for ${Math.round(duration / 1000)} s. ${
        consul.quorum.sentence
      }`,
      next: operatorStep(
        'Look at the logs of the servers for why they do not vote for each other: network, clocks, or disks that are too slow.',
      ),
      evidence: leaderFacts(consul.views),
    };
  },
};
