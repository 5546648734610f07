import { hostOf } from '../../consul/addresses';
import { listNames } from '../../listNames';
import { DifferenceCheck } from '../Comparison';

/** Voters that no server sees alive. @internal */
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
    return `${name === address ? 'one' : name} at ${
      hostOf(address) ?? address
    }`;
  });
  const voter = unseen.length === 1 ? 'a voter' : 'voters';
  return [
    {
      reason: 'VoterUnseen',
      servers: [reference.slot.ordinal],
      fields: ['peers'],
      sentence: `${
        reference.slot.name
      } has ${voter} in raft that no server sees alive: ${listNames(names)}.`,
      explanation:
        'A leader removes lost servers within a minute, as long as a majority is left. Without a leader nobody does, and they go on to count in every election.',
    },
  ];
};
