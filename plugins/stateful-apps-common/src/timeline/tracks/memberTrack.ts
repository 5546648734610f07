import { evidence } from '../../assess/checks/check';
import { MemberView } from '../../model';
import { servers } from '../servers';
import { Track } from '../Track';

const STATES: ReadonlySet<MemberView['gossip']> = new Set([
  'alive',
  'left',
  'failed',
]);

function sentenceOf(name: string, from?: string, to?: string): string {
  if (to === 'failed') return `${name} has failed: the others cannot reach it.`;
  if (to === 'left') return `${name} has left the cluster.`;
  return from ? `${name} is back in the cluster.` : `${name} has joined.`;
}

const REASONS = new Map([
  ['alive', 'MemberJoined'],
  ['left', 'MemberLeft'],
  ['failed', 'MemberFailed'],
]);

/** Which servers gossip knows, and how. @internal */
export const memberTrack: Track = {
  name: 'member',
  read({ view }) {
    const known = servers(view);
    if (!known) return undefined;
    return new Map(
      [...known].map(([name, { member }]) => [
        name,
        STATES.has(member.gossip) ? member.gossip : undefined,
      ]),
    );
  },
  describe({ subject, from, to }, { view }) {
    const reason = REASONS.get(to ?? '');
    const server = servers(view)?.get(subject);
    if (!reason || !server) return undefined;
    const { ordinal, member } = server;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason,
      sentence: sentenceOf(subject, from, to),
      evidence: [
        evidence(`Consul/${subject}`, '/v1/agent/members', to, member.probedAt),
      ],
    };
  },
};
