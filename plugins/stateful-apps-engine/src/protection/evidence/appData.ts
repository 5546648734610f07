import { memoize, VolumeView } from '../../common';
import { AssessContext, IdentitySlot } from '../../status/context';
import {
  claimNames,
  dataClaims,
  dataVolumes,
  slotsWithData,
} from '../../status/losses/copies';

/** What evidence has to cover. */
interface AppData {
  /** The PVCs that hold data, or may. */
  claims: string[];
  /** The other volumes that hold data, or may. No snapshot saves them. */
  offClaims: VolumeView[];
  /** Whether one replica's data is on several PVCs. */
  isSplit: boolean;
  isInMemory: boolean;
}

export const appData = memoize((context: AssessContext): AppData => {
  const all = slotsWithData(context);
  const replicas = all.filter(it => it.role === 'replica');
  const slots = replicas.length > 0 ? replicas : all;
  const { image, dataVolumes: stated } = context.set.workload ?? {};
  // Every mounted PVC needs a snapshot, but only the stated ones must match each other.
  const isSplit = (slot: IdentitySlot) => {
    const volumes = dataVolumes(context, slot).filter(
      it => stated?.includes(it.name) ?? true,
    );
    return new Set(claimNames(context, slot, volumes)).size > 1;
  };
  // A stopped app without PVCs still has the data of its snapshots.
  const claims =
    slots.length > 0
      ? slots.flatMap(slot => dataClaims(context, slot))
      : (context.inputs.snapshots?.items ?? []).flatMap(it => it.claim ?? []);
  return {
    claims: [...new Set(claims)],
    offClaims: slots
      .flatMap(slot => dataVolumes(context, slot))
      .filter(
        it =>
          it.source !== 'persistentVolumeClaim' && it.survival !== 'not-data',
      ),
    isSplit: slots.some(isSplit),
    isInMemory:
      Boolean(image?.savesNothing) &&
      stated?.length !== 0 &&
      context.slots.length > 0,
  };
});
