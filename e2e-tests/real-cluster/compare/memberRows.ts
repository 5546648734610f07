import { MemberView } from '@stateful-apps/backstage-plugin-common';
import { MemberLine, PeerLine } from '../truth/ConsulTruth';
import { Row } from './Row';

/** One member, as Consul's CLI reports it. */
export interface MemberTruth {
  /** The servers that have answered, by pod. */
  asked: string[];
  member: MemberLine;
  /** Its line in the Raft configuration, if it has one. */
  peer?: PeerLine;
}

const podOf = (ordinal: number) => `consul-${ordinal}`;

/** A member's identity, which does not change while it runs. */
const whoRows: Array<Row<MemberView, MemberTruth>> = [
  {
    field: 'address',
    ours: view => view.address?.replace(/:\d+$/, ''),
    truth: ({ member }) => member.ip,
  },
  {
    field: 'role',
    ours: view => view.role,
    truth: ({ member }) => member.role,
  },
  {
    field: 'node id',
    ours: view => view.nodeId,
    truth: ({ member }) => member.nodeId,
  },
  {
    field: 'build',
    ours: view => view.build,
    truth: ({ member }) => member.build,
  },
];

/** One Consul member. */
export const memberRows: Array<Row<MemberView, MemberTruth>> = [
  ...whoRows,
  {
    field: 'gossip',
    ours: view => view.gossip,
    // Servers may disagree for a while, so accept any status that one of them
    // reports.
    truth: ({ member }, { gossip }) =>
      member.statuses.find(status => status === gossip) ?? member.statuses,
  },
  {
    field: 'seen alive by',
    ours: view => view.seenAliveBy?.map(podOf),
    truth: ({ member, asked }, { seenAliveBy = [] }) => {
      // The plugin may reach a server that kubectl cannot.
      const others = seenAliveBy.map(podOf).filter(pod => !asked.includes(pod));
      return [...member.aliveTo, ...others].sort();
    },
  },
  {
    field: 'voter',
    ours: view => view.voter ?? false,
    truth: ({ peer }) => peer?.voter ?? false,
  },
  {
    field: 'raft',
    ours: view => view.raft ?? 'none',
    truth: ({ peer }) => peer?.state ?? 'none',
  },
];

/**
 * A leaving server. Its Raft membership, and which members know of the leave,
 * change too fast to compare.
 */
export const leavingRows: Array<Row<MemberView, MemberTruth>> = [
  ...whoRows,
  {
    field: 'gossip',
    ours: view => view.gossip,
    truth: ({ member }, { gossip }) => {
      // The server knows that it is leaving before the others do.
      const right: string[] = [...member.statuses, 'leaving', 'left'];
      return right.includes(gossip) ? gossip : member.statuses;
    },
  },
];
