import { MemberView } from '../../model';
import { GossipObservation } from './roster';

type Gossip = MemberView['gossip'];
type Observation = [ordinal: number, word: GossipObservation];

/**
 * Words that are further apart are not of one moment. Servers of an app that is
 * not healthy are asked every 10 s and answer within 4 s; gossip itself needs
 * less than that to reach all of them.
 */
const SPREAD_MS = 15_000;

/** Gossip status as the servers see it by now, and who sees it differently. @internal */
export interface AgreedGossip {
  /** `unknown` also where the servers disagree and nothing tells who is right. */
  status: Gossip;
  seenAliveBy: number[];
  /** The address at which the servers know it, where none knows its present one. */
  knownAt?: string;
  /** One sentence where the servers disagree. */
  disagreement?: string;
}

/** What is known of a node besides the words. @internal */
export interface GossipSubject {
  /** Ordinal of the node itself, if it is a server of the set. */
  self?: number;
  /** Address of its present pod. */
  podIP?: string;
  /** Ordinals of the servers that have a leader. */
  led: ReadonlySet<number>;
}

function statusOf([, { status }]: Observation): Gossip {
  return status === 'none' ? 'unknown' : status;
}

function group(words: readonly Observation[]): Map<Gossip, number[]> {
  const groups = new Map<Gossip, number[]>();
  for (const word of words) {
    const [ordinal] = word;
    const key = statusOf(word);
    const ordinals = groups.get(key);
    if (ordinals) ordinals.push(ordinal);
    else groups.set(key, [ordinal]);
  }
  return groups;
}

function areUnanimous(words: readonly Observation[]): boolean {
  return words.every(word => statusOf(word) === statusOf(words[0]));
}

/** The status that most words give; `undefined` for a draw. */
function majority(words: readonly Observation[]): Gossip | undefined {
  if (words.length > 0 && areUnanimous(words)) return statusOf(words[0]);
  const groups = [...group(words)];
  const most = Math.max(...groups.map(([, ordinals]) => ordinals.length));
  const first = groups.filter(([, ordinals]) => ordinals.length === most);
  return first.length === 1 ? first[0][0] : undefined;
}

function newest(words: readonly Observation[]): number {
  return Math.max(...words.map(([, { at }]) => at));
}

function whoSeesItAlive(words: readonly Observation[]): number[] {
  return words
    .filter(([, { status }]) => status === 'alive')
    .map(([ordinal]) => ordinal)
    .sort((a, b) => a - b);
}

function distinctObservations(words: readonly Observation[]): string {
  const views = [...group(words)].map(
    ([status, ordinals]) => `${status} according to ${ordinals.join(', ')}`,
  );
  return `The servers disagree: ${views.join('; ')}.`;
}

/** Nobody else has a word on it: its own counts, unless the others know it at another address. */
function aloneAt(
  address: string | undefined,
  words: readonly Observation[],
): AgreedGossip {
  const here: Observation[] = [];
  let elsewhere: GossipObservation | undefined;
  for (const [ordinal, word] of words) {
    if (address === undefined || word.address === address) {
      here.push([ordinal, word]);
    } else if (!elsewhere || word.at > elsewhere.at) elsewhere = word;
  }
  const seenAliveBy = whoSeesItAlive(here);
  return elsewhere
    ? { status: 'unknown', seenAliveBy, knownAt: elsewhere.address }
    : { status: majority(here) ?? 'unknown', seenAliveBy };
}

/** Who leaves says so itself, and is gone a second later. Others may go on to say it for good of one that was killed and came back at once. */
function isRefuted(
  [, { status }]: Observation,
  own: GossipObservation | undefined,
): boolean {
  return status === 'leaving' && own?.status === 'alive';
}

/**
 * @param words - of now, by others than the node itself.
 * @param before - of servers that had a leader when they were last asked.
 */
function decide(
  words: readonly Observation[],
  own: Observation | undefined,
  led: ReadonlySet<number>,
  before: readonly Observation[],
): Gossip | undefined {
  const most = (list: readonly Observation[]) =>
    majority(list) ?? (own && majority([...list, own]));
  const trusted = words.filter(([ordinal]) => led.has(ordinal));
  if (trusted.length > 0) return most(trusted);
  const status = most(words);
  return before.every(([, word]) => word.status === status)
    ? status
    : undefined;
}

/**
 * The gossip status of a node, from what the servers said last:
 *
 * - Words about another address than the node's present one are about its
 *   earlier pod. Where there are no others, the servers do not know it yet.
 * - Newer words overtake older ones: gossip agrees within seconds, so that a
 *   difference between a word of now and one of a minute ago is a change.
 * - Servers that have a leader go before those that have none: one that is cut
 *   off sees all others failed.
 * - Whether it leaves a server knows best itself, however long ago it was asked:
 *   leaving is its own act. Whether it can be reached the others know best: one
 *   that is cut off holds itself for alive. Its own word decides a draw between
 *   them.
 *
 * @param words - by the ordinal of the server that says so.
 * @internal
 */
export function agreedGossip(
  words: ReadonlyMap<number, GossipObservation>,
  { self, podIP, led }: GossipSubject,
): AgreedGossip {
  const said = self === undefined ? undefined : words.get(self);
  // What a server advertises need not be its pod's address.
  const here = said?.address ?? podIP;
  const others = [...words].filter(
    ([ordinal, { address }]) =>
      ordinal !== self && (here === undefined || address === here),
  );
  if (others.length === 0) return aloneAt(here, [...words]);

  const since = newest(others) - SPREAD_MS;
  const now = others.filter(([, { at }]) => at >= since);
  const own: Observation | undefined =
    said && self !== undefined && said.at >= since ? [self, said] : undefined;
  const seenAliveBy = whoSeesItAlive(own ? [...now, own] : now);
  const ownStatus = own?.[1].status;
  if (ownStatus === 'leaving' || ownStatus === 'left') {
    return { status: ownStatus, seenAliveBy };
  }

  const standing = now.filter(word => !isRefuted(word, said));
  const before = others.filter(([ordinal]) => led.has(ordinal));
  const status =
    standing.length > 0 ? decide(standing, own, led, before) : 'alive';
  let heard = now;
  if (own && standing.length < now.length) heard = [...now, own];
  if (status === undefined) heard = others;
  return {
    status: status ?? 'unknown',
    seenAliveBy,
    ...(!areUnanimous(heard) && { disagreement: distinctObservations(heard) }),
  };
}
