import { AssessContext } from '../../assess/context/AssessContext';
import { IdentitySlot } from '../../assess/context/IdentitySlot';
import { identityVolumes } from '../../assess/volumes/identityVolumes';
import { isPinnedTo } from '../../assess/volumes/isPinnedTo';
import { NodeFacts } from '../../model';
import { joinNames } from '../wording';
import { UnschedulableReason } from './Place';

/** The nodes on which the volumes of an identity can be used. @internal */
export function filterByVolumes(
  context: AssessContext,
  slot: IdentitySlot,
  nodes: readonly NodeFacts[],
): readonly NodeFacts[] | UnschedulableReason {
  let able = nodes;
  for (const { claimName } of identityVolumes(context, slot).volumes) {
    const bound = context.claims.get(claimName ?? '')?.volumeName;
    const volume = context.persistentVolumes.get(bound ?? '');
    if (!volume) continue;
    const { name, pinnedToNodes, pinnedToZones } = volume;
    able = able.filter(
      node =>
        (!pinnedToNodes || isPinnedTo(volume, node)) &&
        (pinnedToZones?.includes(node.zone ?? '') ?? true),
    );
    if (able.length > 0) continue;
    const where = joinNames(pinnedToNodes ?? pinnedToZones ?? []);
    return {
      found: 'no',
      blocker: {
        reason: 'PinnedVolume',
        object: `PersistentVolume/${name}`,
        sentence: `The volume of ${slot.name} can be used on ${where} only: its pod waits until that takes pods.`,
      },
    };
  }
  return able;
}
