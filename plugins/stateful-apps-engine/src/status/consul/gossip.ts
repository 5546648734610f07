import { ConsulMemberFacts, MemberView } from '../../common';

type Gossip = MemberView['gossip'];
type Observation = [ordinal: number, observation: GossipObservation];

/**
 * Observations further apart than this are not simultaneous. An unhealthy app's
 * servers are polled every 10 s and respond within 4 s; gossip converges
 * faster.
 */
const SPREAD_MS = 15_000;

/** The servers' combined gossip status of a node, and any disagreement. */
export interface AgreedGossip {
  /** Also `unknown` if the servers disagree and nothing breaks the tie. */
  status: Gossip;
  seenAliveBy: number[];
  /**
   * The address at which the servers know the node, if none knows its current
   * one.
   */
  knownAt?: string;
  /** Describes the disagreement, if there is one. */
  disagreement?: string;
}

/** What is known of a node apart from gossip. */
export interface GossipSubject {
  /** The node's ordinal, if it is a server of the StatefulSet. */
  self?: number;
  /** The IP of its current pod. */
  podIP?: string;
  /** Ordinals of the servers that have a leader. */
  led: ReadonlySet<number>;
}

function statusOf([, { status }]: Observation): Gossip {
  return status === 'none' ? 'unknown' : status;
}

function group(observations: readonly Observation[]): Map<Gossip, number[]> {
  const groups = new Map<Gossip, number[]>();
  for (const observation of observations) {
    const [ordinal] = observation;
    const key = statusOf(observation);
    const ordinals = groups.get(key);
    if (ordinals) ordinals.push(ordinal);
    else groups.set(key, [ordinal]);
  }
  return groups;
}

function areUnanimous(observations: readonly Observation[]): boolean {
  return observations.every(
    observation => statusOf(observation) === statusOf(observations[0]),
  );
}

/** The most frequent status; `undefined` for a tie. */
function majority(observations: readonly Observation[]): Gossip | undefined {
  if (observations.length > 0 && areUnanimous(observations))
    return statusOf(observations[0]);
  const groups = [...group(observations)];
  const most = Math.max(...groups.map(([, ordinals]) => ordinals.length));
  const first = groups.filter(([, ordinals]) => ordinals.length === most);
  return first.length === 1 ? first[0][0] : undefined;
}

function newest(observations: readonly Observation[]): number {
  return Math.max(...observations.map(([, { at }]) => at));
}

function whoSeesItAlive(observations: readonly Observation[]): number[] {
  return observations
    .filter(([, { status }]) => status === 'alive')
    .map(([ordinal]) => ordinal)
    .sort((a, b) => a - b);
}

function distinctObservations(observations: readonly Observation[]): string {
  const views = [...group(observations)].map(
    ([status, ordinals]) => `${status} according to ${ordinals.join(', ')}`,
  );
  return `The servers disagree: ${views.join('; ')}.`;
}

/**
 * No other server has observed the node. Its own view counts, unless the others
 * know it at another address.
 */
function aloneAt(
  here: readonly Observation[],
  observations: readonly Observation[],
): AgreedGossip {
  const [elsewhere] = observations
    .filter(([ordinal]) => !here.some(([it]) => it === ordinal))
    .map(([, observation]) => observation)
    .sort((a, b) => b.at - a.at);
  const seenAliveBy = whoSeesItAlive(here);
  return elsewhere
    ? { status: 'unknown', seenAliveBy, knownAt: elsewhere.address }
    : { status: majority(here) ?? 'unknown', seenAliveBy };
}

/**
 * A leaving server reports that itself, and is gone a second later. Other
 * servers can list a killed and immediately restarted server as leaving
 * indefinitely.
 */
function isRefuted(
  [, { status }]: Observation,
  own: GossipObservation | undefined,
): boolean {
  return status === 'leaving' && own?.status === 'alive';
}

/**
 * @param observations - recent ones, by other servers.
 * @param before - by servers that had a leader when last queried.
 */
function decide(
  observations: readonly Observation[],
  own: Observation | undefined,
  led: ReadonlySet<number>,
  before: readonly Observation[],
): Gossip | undefined {
  const most = (list: readonly Observation[]) =>
    majority(list) ?? (own && majority([...list, own]));
  const trusted = observations.filter(([ordinal]) => led.has(ordinal));
  if (trusted.length > 0) return most(trusted);
  const status = most(observations);
  return before.every(([, observation]) => observation.status === status)
    ? status
    : undefined;
}

/**
 * The gossip status of a node, from each server's latest observation:
 *
 * - An observation of another address describes the node's previous pod. If
 * there are no others, the servers do not know the node yet.
 * - Newer observations override older ones. Gossip converges within seconds, so
 * a difference from a minute ago is a change.
 * - Servers with a leader outrank those without, because a partitioned server
 * sees all others as failed.
 * - A server knows best whether it is leaving, however old its response is. The
 * others know best whether it is reachable, because a partitioned server sees
 * itself as alive. Its own view breaks a tie between them.
 *
 * @param observations - by the ordinal of the reporting server.
 */
export function agreedGossip(
  observations: ReadonlyMap<number, GossipObservation>,
  { self, podIP, led }: GossipSubject,
): AgreedGossip {
  const selfReport = self === undefined ? undefined : observations.get(self);
  // A server may advertise an address other than its pod's.
  const here = selfReport?.address ?? podIP;
  const all = [...observations].filter(
    ([, { address }]) => here === undefined || address === here,
  );
  const others = all.filter(([ordinal]) => ordinal !== self);
  if (others.length === 0) return aloneAt(all, [...observations]);

  const since = newest(others) - SPREAD_MS;
  const now = others.filter(([, { at }]) => at >= since);
  const own: Observation | undefined =
    selfReport && self !== undefined && selfReport.at >= since
      ? [self, selfReport]
      : undefined;
  const recent = own ? [...now, own] : now;
  // Unviewed apps are polled 20 s apart, so age alone overrides no "alive".
  const seenAliveBy = whoSeesItAlive(
    recent.every(([, { status }]) => status === 'alive') ? all : recent,
  );
  const ownStatus = own?.[1].status;
  if (ownStatus === 'leaving' || ownStatus === 'left') {
    return { status: ownStatus, seenAliveBy };
  }

  const standing = now.filter(
    observation => !isRefuted(observation, selfReport),
  );
  const before = others.filter(([ordinal]) => led.has(ordinal));
  const status =
    standing.length > 0 ? decide(standing, own, led, before) : 'alive';
  let reported = now;
  if (standing.length < now.length) reported = recent;
  if (status === undefined) reported = others;
  return {
    status: status ?? 'unknown',
    seenAliveBy,
    ...(!areUnanimous(reported) && {
      disagreement: distinctObservations(reported),
    }),
  };
}

/** One server's gossip observation of one node. */
export interface GossipObservation {
  status: ConsulMemberFacts['status'];
  /** Address at which that server knows the node, without the port. */
  address: string;
  /** When the server reported it, in milliseconds since the epoch. */
  at: number;
}
