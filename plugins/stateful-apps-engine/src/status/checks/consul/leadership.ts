import { wholeSeconds } from '../../../common';
import { ConsulFinding } from '../../consul/assessConsul';
import { leaderFacts } from '../../consul/evidence';
import { quorumFor } from '../../consul/outageClock';
import { seenSince, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, nextStep, operatorStep } from '../../nextStep';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { AppCase, AppCheck } from '../AppCheck';

/**
 * Split brain: two servers report being the leader, so their logs may diverge.
 */
export const checkTwoLeaders: AppCheck = {
  modes: ['TwoLeaders'],
  check({ consul }) {
    const claimants = consul?.leader.claimants ?? [];
    if (claimants.length < 2) return undefined;
    const names = claimants.map(view => view.slot.name).join(' and ');
    const cause = claimants.every(
      ({ probe }) => probe.config?.bootstrapExpect === 1,
    )
      ? ' Each has bootstrap-expect 1 or -bootstrap, which lets it form a cluster alone.'
      : '';
    return {
      state: 'needs-person',
      reason: 'TwoLeaders',
      sentence: `Split brain: ${names} each report being the leader, and each side may accept its own writes.${cause}`,
      next: operatorStep(
        "Before any repair, decide which leader's data to keep. Merging loses the writes that only the other side has.",
      ),
      evidence: claimants.map(({ slot, probe }) =>
        evidence(
          `Consul/${slot.name}`,
          '/v1/agent/self Stats.raft',
          `Leader, term ${probe.raft?.term ?? 'unknown'}, index ${probe.raft?.lastLogIndex ?? 'unknown'}`,
          probe.at,
        ),
      ),
    };
  },
};

/** Enough voters are alive, but there is no leader yet. */
export const checkElecting: AppCheck = {
  modes: ['Electing'],
  check({ context, consul, outage }) {
    if (!consul || consul.leader.entry) return undefined;
    if (consul.quorum.canLose === undefined) return undefined;
    // A short-lived leader does not postpone the deadline.
    const since = outage?.hasLeaderFailed
      ? outage.since
      : seenSince(context, ['Electing', 'Changing']);
    return {
      state: 'healing',
      reason: 'Electing',
      sentence: `A leader is being elected. ${consul.quorum.sentence}`,
      next: nextStep(
        'Writes resume once there is a leader.',
        since,
        EXPECTED_DURATIONS.election,
      ),
      evidence: leaderFacts(consul.views),
    };
  },
};

/**
 * How long a possible election has produced no leader, by the servers' last
 * contact or by observation.
 */
function leaderlessFor(
  item: AppCase,
  consul: ConsulFinding,
  since: string,
): number {
  const contacts = consul.views.flatMap(
    view => view.probe.raft?.lastContactMs ?? [],
  );
  const longest = Math.max(
    contacts.length > 0 ? Math.min(...contacts) : 0,
    item.outage?.failedMs ?? 0,
  );
  return Math.max(
    Math.min(longest, quorumFor(item.context, consul)),
    timeSince(item.context, since) ?? 0,
  );
}

/**
 * Leaders come and go, or cannot commit. The status stays through each
 * short-lived leader, until the outage clock is reset.
 */
export const checkWritesFailing: AppCheck = {
  modes: ['WritesFailing'],
  check({ context, consul, outage }) {
    if (!consul || !outage?.isOverdue) return undefined;
    const { name } = context.set;
    const [first] = context.slots.filter(({ pod }) => pod);
    return {
      state: 'needs-person',
      reason: 'WritesFailing',
      since: wholeSeconds(outage.since),
      sentence:
        'Writes are failing: enough servers are running, but no leader commits writes reliably.',
      next: operatorStep(
        "Check the servers' logs for full or slow disks, and the network between the servers.",
        first && logsCommand(context, first.name),
      ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'last observed failure to commit',
          wholeSeconds(outage.lastFailedAt),
        ),
        ...leaderFacts(consul.views),
      ],
    };
  },
};

/** Enough voters are alive, but the election does not finish. */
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
      sentence: `No leader for ${Math.round(duration / 1000)} s. ${consul.quorum.sentence}`,
      next: operatorStep(
        "Check the servers' logs for why the election fails: the network, clocks or slow disks.",
      ),
      evidence: leaderFacts(consul.views),
    };
  },
};

/**
 * Servers report different leaders: briefly around an election, or in a
 * partition.
 */
export const checkViews: AppCheck = {
  modes: ['Changing', 'ViewsDisagree'],
  check({ context, consul }) {
    if (!consul) return undefined;
    const named = [...consul.leader.named].filter(([leader]) => leader !== '');
    if (named.length < 2) return undefined;
    const since = seenSince(context, ['Changing', 'ViewsDisagree']);
    const isLasting =
      (timeSince(context, since) ?? 0) > THRESHOLDS.disagreement;
    return {
      state: 'unknown',
      reason: isLasting ? 'ViewsDisagree' : 'Changing',
      since,
      sentence: `The servers report ${named.length} different leaders; the actual leader is not known yet.`,
      next: isLasting
        ? nextStep(
            'Check the network between the servers. Do not repair until they agree.',
            since,
          )
        : nextStep(
            'After an election, the servers agree within seconds.',
            since,
            THRESHOLDS.disagreement,
          ),
      evidence: leaderFacts(
        named.flatMap(
          ([leader]) =>
            consul.views.find(({ probe }) => probe.leader === leader) ?? [],
        ),
      ),
    };
  },
};
