import { Evidence } from '../../model';
import { gossipFacts } from '../consul/evidence';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/**
 * What the servers say of the one that the present pod of an identity runs.
 *
 * @param counts - which of their words are meant.
 * @internal
 */
export function gossipOf(
  { slot, consul }: IdentityCase,
  counts: Parameters<typeof gossipFacts>[2],
): Evidence[] {
  const own = [...(consul?.serverStatuses.keys() ?? [])].find(
    entry => entry.slot === slot,
  );
  return consul && own ? gossipFacts(consul.views, own, counts) : [];
}
