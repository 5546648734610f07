import {
  ListedMember,
  MemberProblem,
  MemberReport,
} from '@stateful-apps/backstage-plugin-common';
import { createHash } from 'node:crypto';

/** The metadata group in `/raftz`. */
export interface RaftGroup {
  id: string;
  state: string;
  size: number;
  observer?: boolean;
  leader?: string;
  committed: number;
  applied: number;
  peers?: Record<string, { name: string; last_seen?: string }>;
}

/** A Go duration below ten seconds, after which NATS counts a peer as lost. */
const RECENT = /^(?:[\d.]+[mµn]s|\d(?:\.\d+)?s)$/;

export function readMembers({
  id,
  state,
  peers = {},
}: RaftGroup): ListedMember[] {
  // Only the leader hears from every peer.
  const others = Object.entries(peers).map(([peer, { last_seen: age }]) => ({
    id: peer,
    ...(state === 'LEADER' && { connected: RECENT.test(age ?? '') }),
  }));
  return [{ id }, ...others];
}

export function roleOf({
  state,
  observer,
  leader,
}: RaftGroup): MemberReport['role'] {
  if (state === 'LEADER') return 'leader';
  if (!leader) return 'electing';
  return observer ? 'learner' : 'follower';
}

const ID_DIGITS =
  '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** NATS derives a peer's ID from its name in this way. */
function idOf(name: string): string {
  const bytes = createHash('sha256').update(name).digest().subarray(0, 8);
  return [...bytes].map(it => ID_DIGITS[it % ID_DIGITS.length]).join('');
}

/** `/raftz` omits the server's own name. It is usually the pod's, after a prefix that its peers share. */
function ownName(id: string, peer = '', pod = ''): string[] {
  const prefixes = [...peer.slice(0, 64)].map((_, end) => peer.slice(0, end));
  const prefix = prefixes.find(it => idOf(it + pod) === id);
  return prefix === undefined ? [] : [prefix + pod];
}

/** Whether the group spans StatefulSets, as in a supercluster. The servers of one differ only in one number. */
export function spansClusters(
  { id, peers = {} }: RaftGroup,
  pod?: string,
): boolean {
  const others = Object.values(peers).flatMap(({ name }) => name || []);
  const names = [...others, ...ownName(id, others[0], pod)];
  if (new Set(names.map(it => it.replace(/\d+/g, '0'))).size > 1) return true;
  const [first = [], ...rest] = names.map(it => it.match(/\d+/g) ?? []);
  const differing = first.filter((number, index) =>
    rest.some(it => it[index] !== number),
  );
  return differing.length > 1;
}

/** Whether the stored voters do not include this server. */
export function isOutsider({ size, peers = {} }: RaftGroup): boolean {
  return Object.keys(peers).length >= size;
}

/** Why a group has no leader, if its voters show that. */
export function explainElection(group: RaftGroup): MemberProblem[] {
  const { size, peers = {} } = group;
  if (isOutsider(group))
    return [
      {
        severity: 'critical',
        effect: 'writes-fail',
        message: `JetStream has no metadata leader, and its ${size} voters do not include this server. A renamed server counts as a new one, and its earlier name still votes without a pod.`,
        fix: 'If server_name has changed, restore the earlier value, and delete the pods that have the new one. Otherwise bring back the missing servers.',
      },
    ];
  if (Object.keys(peers).length > 0 || size < 2) return [];
  return [
    {
      severity: 'warning',
      effect: 'writes-fail',
      message: `This server expects ${size} voters, and has reached no other.`,
      fix: 'Start the other servers, and check the routes. If this server is meant to run alone, remove the cluster block from its configuration.',
    },
  ];
}
