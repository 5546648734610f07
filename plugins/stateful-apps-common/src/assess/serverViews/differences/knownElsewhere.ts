import { DifferenceCheck } from '../Comparison';
import { listNames } from '../../listNames';

/** Members that others know at the address of an earlier pod. @internal */
export const findKnownElsewhere: DifferenceCheck = ({ views, sights }) =>
  sights.members.flatMap((member, column) => {
    const by = views.filter(
      ({ slot }) => sights.byServer.get(slot.ordinal)?.[column].address,
    );
    if (by.length === 0) return [];
    const addresses = new Set(
      by.map(({ slot }) => sights.byServer.get(slot.ordinal)![column].address!),
    );
    const know = by.length === 1 ? 'knows' : 'know';
    return [
      {
        reason: 'KnownElsewhere',
        servers: by.map(({ slot }) => slot.ordinal),
        fields: ['members'],
        member,
        sentence: `${listNames(
          by.map(({ slot }) => slot.name),
        )} ${know} ${member} at ${listNames([
          ...addresses,
        ])}, where it is no more.`,
        explanation:
          'That is its earlier pod. A server that comes back with its data is known anew within seconds; one without gets its name back after half a minute.',
      },
    ];
  });
