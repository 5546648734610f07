import { GossipSight, listNames } from '../../../common';
import { hostOf } from '../../observed/addresses';
import { ServerView } from '../serverView';
import { DifferenceCheck } from './comparison';

/** Members that some servers list at the address of a previous pod. */
export const findKnownElsewhere: DifferenceCheck = ({ views, sights }) =>
  sights.members.flatMap((member, column) => {
    const by = views.filter(
      ({ slot }) => sights.byServer.get(slot.ordinal)?.[column].address,
    );
    if (by.length === 0) return [];
    const addresses = new Set(
      by.map(({ slot }) => sights.byServer.get(slot.ordinal)![column].address!),
    );
    const verb = by.length === 1 ? 'lists' : 'list';
    return [
      {
        reason: 'KnownElsewhere',
        servers: by.map(({ slot }) => slot.ordinal),
        fields: ['members'],
        member,
        sentence: `${listNames(by.map(({ slot }) => slot.name))} ${verb} ${member} at ${listNames([...addresses])}, which is no longer its address.`,
        explanation:
          'That address belonged to its previous pod. Gossip usually accepts the new address in about a minute. It can take several minutes if two servers were replaced together.',
      },
    ];
  });

type Status = GossipSight['status'];

/** What some servers see, as a clause. */
function clause(by: readonly ServerView[], who: string, status: Status) {
  const names = listNames(by.map(({ slot }) => slot.name));
  const isOne = by.length === 1;
  if (status === 'absent') {
    return `${names} ${isOne ? 'does' : 'do'} not list ${who}`;
  }
  const state = status === 'unknown' ? 'in an unknown state' : `as ${status}`;
  return `${names} ${isOne ? 'sees' : 'see'} ${who} ${state}`;
}

/**
 * The servers that differ from the most common status; all of them in a tie.
 */
function standOut(groups: ReadonlyMap<string, ServerView[]>): ServerView[] {
  const bySize = [...groups.values()].sort((a, b) => b.length - a.length);
  const isDraw = bySize[0].length === bySize[1].length;
  return bySize.slice(isDraw ? 0 : 1).flat();
}

/** Members whose gossip status differs between servers. */
export const findGossipMismatch: DifferenceCheck = ({ views, sights }) =>
  sights.members.flatMap((member, column) => {
    const groups = new Map<Status, ServerView[]>();
    for (const view of views) {
      const sight = sights.byServer.get(view.slot.ordinal)?.[column];
      if (!sight || sight.address) continue;
      groups.set(sight.status, [...(groups.get(sight.status) ?? []), view]);
    }
    if (groups.size < 2) return [];
    const clauses = [...groups].map(([status, by], index) =>
      clause(by, index === 0 ? member : 'it', status),
    );
    return [
      {
        reason: 'SeenDifferently',
        servers: standOut(groups).map(({ slot }) => slot.ordinal),
        fields: ['members'],
        member,
        sentence: `${clauses.join('; ')}.`,
        explanation: groups.has('leaving')
          ? 'A leaving server is normally gone within seconds. A server that was killed and restarted immediately can stay "leaving" on some servers indefinitely. That matters only if the leader reports it.'
          : 'Gossip reaches all servers within seconds. If the difference persists, some servers cannot reach each other.',
      },
    ];
  });

/** Voters that no server sees alive. */
export const findUnseenVoters: DifferenceCheck = ({
  views,
  reference,
  roster,
  nameAt,
}) => {
  const voters = reference?.probe.raftServers?.filter(({ voter }) => voter);
  if (!reference || !voters) return [];
  if (!views.some(({ probe }) => probe.members?.length)) return [];
  const unseen = voters.filter(({ nodeId }) => {
    const entry = roster.find(it => it.nodeId === nodeId);
    const isHere = views.some(({ slot }) => slot === entry?.slot);
    const seen = [...(entry?.words.values() ?? [])];
    return (
      !isHere &&
      !seen.some(({ status }) => status === 'alive' || status === 'leaving')
    );
  });
  if (unseen.length === 0) return [];
  const names = unseen.map(({ address }) => {
    const name = nameAt(address);
    return `${name === address ? 'an unnamed server' : name} at ${hostOf(address) ?? address}`;
  });
  const voter = unseen.length === 1 ? 'a voter' : 'voters';
  return [
    {
      reason: 'VoterUnseen',
      servers: [reference.slot.ordinal],
      fields: ['peers'],
      sentence: `${reference.slot.name} has ${voter} in Raft that no server sees as alive: ${listNames(names)}.`,
      explanation:
        'A leader removes lost servers within a minute, as long as a majority remains. Without a leader they are not removed, and still count in every election.',
    },
  ];
};
