import {
  execCommand,
  GuardResult,
  listNames,
  serverRequestCommand,
  wholeSeconds,
} from '../../../../common';
import { timeSince } from '../../../../status/contextQueries';
import { evidence } from '../../../../status/evidence';
import { askToConfirm } from '../../../facts/fencing/lostHosts';
import { RepairFacts } from '../../../facts/RepairFacts';
import { lossSeenSince } from '../../../facts/serverState';
import { Guard } from '../../../judge/prechecks/Guard';
import { nobodyElseActsGuard } from '../../../judge/prechecks/nobodyElseActs';
import { bestSurvivorGuard } from './bestSurvivor';
import { canFormAgainGuard } from './canFormAgain';
import { drainedSurvivor } from './drains';
import { noWayBackGuard } from './noWayBack';

/**
 * How long the loss must last. An election or a slow server looks the same at
 * first.
 */
const SEEN_MS = 30_000;
/**
 * Older responses are stale. Servers without a leader are polled every 10 s.
 */
const FRESH_MS = 30_000;

export const quorumLostGuard: Guard = {
  name: 'QuorumLost',
  check({ context, consul, survivors, hiddenLogRefusal }) {
    const facts = survivors.map(({ name, leader, askedAt }) =>
      evidence(
        `Consul/${name}`,
        '/v1/status/leader',
        leader === undefined ? 'no response' : leader || '""',
        askedAt,
      ),
    );
    const [first] = survivors;
    const command =
      first && serverRequestCommand(context.set, first.name, 'status/leader');
    const found = { evidence: facts, ...(command && { command }) };
    const leading = survivors.find(
      ({ leader, isLeader }) => leader || isLeader,
    );
    if (leading) {
      return {
        outcome: 'fail',
        sentence: consul.quorumLost
          ? `${leading.name} reports a leader, although too few voters are alive. A server takes a few seconds to notice the loss. Wait for the next check.`
          : `${leading.name} reports a leader, so quorum is not lost.`,
        ...found,
      };
    }
    if (hiddenLogRefusal && !consul.quorum.needed)
      return { outcome: 'fail', sentence: hiddenLogRefusal, ...found };
    const old = survivors.find(
      ({ askedAt }) => (timeSince(context, askedAt) ?? Infinity) > FRESH_MS,
    );
    if (old || !consul.quorum.needed) {
      return {
        outcome: 'unknown',
        sentence: old
          ? `${old.name} has not responded recently. Check again in a moment.`
          : `${consul.quorum.sentence} Check again once a server reports the Raft configuration.`,
        ...found,
      };
    }
    if (!consul.quorumLost) {
      return { outcome: 'fail', sentence: consul.quorum.sentence, ...found };
    }
    const since = lossSeenSince(context);
    // The loss is not timed while a majority may return, and `NoWayBack` refuses meanwhile.
    if (!since && consul.canReturn) {
      return { outcome: 'pass', sentence: consul.quorum.sentence, ...found };
    }
    const seen = timeSince(context, since) ?? 0;
    if (seen < SEEN_MS) {
      return {
        outcome: 'unknown',
        sentence: `Quorum has been lost for ${Math.round(seen / 1000)} s. The loss is confirmed after 30 s.`,
        passesAt: new Date(
          Date.parse(context.inputs.now) + SEEN_MS - seen,
        ).toISOString(),
        ...found,
      };
    }
    // Writes fail long before the loss is certain, which can take a confirmation of the hosts.
    const failedAt = context.inputs.outageClock?.outage?.since ?? '';
    const began =
      Date.parse(failedAt) < Date.parse(since!)
        ? wholeSeconds(failedAt)
        : since;
    return {
      outcome: 'pass',
      sentence: `${consul.quorum.sentence} The outage began at ${began}.`,
      ...found,
    };
  },
};

/** Asks for every host at once, or returns `undefined` if no host needs a confirmation. */
function unconfirmedHosts({
  lost,
  context,
  stranded,
}: RepairFacts): ReturnType<typeof askToConfirm> | undefined {
  const servers = lost
    .filter(({ fence }) => fence.unconfirmed)
    .sort((a, b) => a.name.localeCompare(b.name));
  if (servers.length === 0) return undefined;
  const asked = askToConfirm(
    context,
    servers.flatMap(({ fence }) => fence.unconfirmed ?? []),
  );
  const held = listNames(
    servers
      .flatMap(({ fence }) => fence.held?.name ?? [])
      .filter(name => stranded.every(it => it.slot.name !== name)),
  );
  const sentences = new Set([
    ...servers.map(({ name, fence }) => `${name} ${fence.why}.`),
    asked.sentence,
    ...(held ? [`Afterwards, force-delete pod ${held} if still listed.`] : []),
  ]);
  return { ...asked, sentence: [...sentences].join(' ') };
}

export const lostServersFencedGuard: Guard = {
  name: 'LostServersFenced',
  check(facts) {
    const { lost, context } = facts;
    const [survivor] = facts.survivors;
    const fenceEvidence = lost.flatMap(({ fence }) => fence.evidence);
    const asked = unconfirmedHosts(facts);
    if (asked) return { outcome: 'fail', evidence: fenceEvidence, ...asked };
    // This command lists unreachable voters as “(unknown)”.
    const peers =
      survivor &&
      (survivor.isLogHidden
        ? serverRequestCommand(context.set, survivor.name, 'status/peers')
        : execCommand(
            context.set,
            survivor.name,
            'consul operator raft list-peers -stale',
          ));
    const open = lost.filter(({ fence }) => fence.state === 'open');
    const waiting = lost.filter(({ fence }) => fence.state === 'waiting');
    const [first] = [...open, ...waiting];
    if (first) {
      const { name, nodeId, fence } = first;
      const { command = peers } = fence;
      // Only a server that the user must find needs its ID.
      const id = nodeId && !fence.fencedAt ? ` (node ID ${nodeId})` : '';
      const passesAt = Math.max(
        ...[...open, ...waiting].map(it => it.fence.fencedAt ?? Infinity),
      );
      return {
        outcome: open.length > 0 ? 'fail' : 'unknown',
        sentence: `${name}${id} ${fence.why}.`,
        evidence: fenceEvidence,
        ...(command && { command }),
        ...(fence.held && {
          next: [{ repair: 'release-pod', ordinal: fence.held.ordinal }],
        }),
        ...(passesAt < Infinity && {
          passesAt: new Date(passesAt).toISOString(),
        }),
      };
    }
    return {
      outcome: 'pass',
      sentence:
        lost.length > 0
          ? lost.map(({ name, fence }) => `${name} ${fence.why}.`).join(' ')
          : 'No other server was ever a Raft peer.',
      evidence: fenceEvidence,
      ...(peers && { command: peers }),
    };
  },
};

const GUARDS: readonly Guard[] = [
  quorumLostGuard,
  noWayBackGuard,
  lostServersFencedGuard,
  bestSurvivorGuard,
  {
    name: nobodyElseActsGuard.name,
    check: facts => drainedSurvivor(facts) ?? nobodyElseActsGuard.check(facts),
  },
  canFormAgainGuard,
];

/** The results of all applicable prechecks. */
export function checkGuards(facts: RepairFacts): GuardResult[] {
  return GUARDS.flatMap(({ name, check }) => {
    const found = check(facts);
    if (!found) return [];
    const { standing: _, ...result } = found;
    return { guard: name, ...result };
  });
}
