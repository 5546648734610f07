import { offersOf, RepairRequest } from '../../common';
import { Assessment } from '../../status/assessApp';
import { isLive } from '../../status/contextQueries';
import { createContext } from '../../status/createContext';
import { pinnedNodes } from '../../status/nodeAffinity';
import { findLostHost } from '../facts/fencing/lostHosts';

/**
 * Suggests resyncing each Consul server whose local volume is on a node that was
 * deleted, or whose host is confirmed off. Any other node may return with the data.
 */
export function suggestResync({ inputs, view }: Assessment): RepairRequest[] {
  if (view.verdict.reason !== 'VolumeUnavailable') return [];
  const context = createContext(inputs);
  if (!isLive(context, 'nodes')) return [];
  const isGone = (node: string) =>
    !context.nodes.has(node) ||
    findLostHost(context, node, '').saidBy !== undefined;
  const lost = view.identities.filter(
    ({ state, volumes }) =>
      state === 'needs-person' &&
      volumes.some(({ claim, holdsData }) => {
        const volume = context.persistentVolumes.get(claim?.volume ?? '');
        return (
          holdsData && volume && pinnedNodes(context, volume)?.every(isGone)
        );
      }),
  );
  return offersOf('refresh-volume', view).filter(it =>
    lost.some(({ ordinal }) => ordinal === it.ordinal),
  );
}
