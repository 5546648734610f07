import { DifferenceCheck } from '../Comparison';
import { isEmpty } from '../isEmpty';
import { listNames } from '../../listNames';

/** Servers without data beside one that has some. @internal */
export const findEmptyServers: DifferenceCheck = ({ views, reference }) => {
  const empty = views.filter(isEmpty);
  if (!reference || isEmpty(reference) || empty.length === 0) return [];
  const names = listNames(empty.map(({ slot }) => slot.name));
  const [are, know, have] =
    empty.length === 1 ? ['is', 'knows', 'has'] : ['are', 'know', 'have'];
  return [
    {
      reason: 'Empty',
      servers: empty.map(({ slot }) => slot.ordinal),
      fields: [
        ...(reference.probe.leader ? (['leader'] as const) : []),
        'term',
        'log',
        'peers',
      ],
      sentence: `${names} ${are} empty: ${
        empty.length === 1 ? 'it' : 'they'
      } ${know} no servers in raft and ${have} no log.`,
      explanation:
        'A server that starts without data waits until a leader takes it in and sends it everything. Without a leader it waits for ever.',
    },
  ];
};
