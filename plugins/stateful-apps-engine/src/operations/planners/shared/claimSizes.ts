import {
  GuardResult,
  listNames,
  RepairStep,
  shellCommand,
  sizeText,
  StatefulSetFacts,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import { appearsToFollowPrimary } from '../../../status/replication/description';
import { volumeViews } from '../../../status/volumes/volumeViews';
import { OperationCase } from '../../facts/OperationCase';
import { expansionPatch, patchCommand } from '../../steps/writes/requests';
import { storageGuard } from './claimGuards';

/** PersistentVolume sources for which Kubernetes has no resizer. */
export const FIXED_SOURCES = new Set([
  'nfs',
  'hostPath',
  'local',
  'iscsi',
  'fc',
  'cephfs',
]);

/** A PVC that its template makes smaller than its predecessor or its peers. */
export interface UndersizedClaim {
  claim: string;
  bytes: number;
  wantedBytes: number;
  /** The most that a peer's volume holds, if that is measured. */
  usedBytes: number;
  canGrow: boolean;
}

/**
 * An expansion cannot change the PVC template, so every later PVC starts at the old size.
 *
 * @param replaced - The only PVC to consider, which is deleted first.
 */
export function findUndersized(
  context: AssessContext,
  targets: readonly IdentitySlot[],
  replaced?: string,
): UndersizedClaim[] {
  const { set, claims, slots, inputs, persistentVolumes } = context;
  if (targets.length === 0) return [];
  const volumes = slots.flatMap(slot => volumeViews(context, slot));
  return set.claimTemplates.flatMap(
    ({ name, requestedBytes = 0, storageClassName }) => {
      const peers = volumes.filter(
        it =>
          it.name === name &&
          it.claim?.actualBytes &&
          !it.sharedDisk &&
          !FIXED_SOURCES.has(
            persistentVolumes.get(it.claim.volume ?? '')?.source ?? '',
          ),
      );
      const sizes = peers.map(it => it.claim!.actualBytes!);
      // Every Consul server needs all data. Another app may have one large replica on purpose.
      const peerBytes =
        set.app.kind === 'consul' || sizes.length === 0
          ? Math.max(0, ...sizes)
          : Math.min(...sizes);
      const className = storageClassName ?? peers[0]?.claim?.storageClass;
      // Tenants often cannot read StorageClasses. A peer that was expanded then shows that it works.
      const canGrow = isLive(context, 'storageclasses')
        ? inputs.storageClasses.some(
            it => it.name === className && it.allowVolumeExpansion,
          )
        : peers.some(
            it =>
              (it.claim!.requestedBytes ?? it.claim!.actualBytes!) >
              requestedBytes,
          );
      // Without expansion, a larger volume for the template's request is the driver's choice, which it repeats.
      if (
        !canGrow &&
        peers.every(
          it => (it.claim!.requestedBytes ?? Infinity) <= requestedBytes,
        )
      )
        return [];
      return targets.flatMap(slot => {
        const claim = `${name}-${slot.name}`;
        if (claim !== (replaced ?? claim)) return [];
        const own = claims.get(claim);
        const bytes = (!replaced && own?.actualBytes) || requestedBytes;
        const wantedBytes = Math.max(
          peerBytes,
          replaced
            ? Math.min(own?.actualBytes ?? Infinity, own?.requestedBytes ?? 0)
            : 0,
        );
        const usedBytes = Math.max(0, ...peers.map(it => it.usedBytes ?? 0));
        return wantedBytes > bytes
          ? { claim, bytes, wantedBytes, usedBytes, canGrow }
          : [];
      });
    },
  );
}

export function growClaimsSteps(
  undersized: readonly UndersizedClaim[],
  { namespace }: StatefulSetFacts,
): RepairStep[] {
  const claims = undersized
    .filter(it => it.canGrow)
    .map(it => ({ claim: it.claim, size: sizeText(it.wantedBytes) }));
  if (claims.length === 0) return [];
  return [
    {
      sentence: `Expand PVC ${listNames(claims.map(it => `${it.claim} to ${it.size}`))}, because the PVC template is smaller than the app's volumes.`,
      commands: claims.map(({ claim, size }) => {
        const state = shellCommand`kubectl -n ${namespace} get pvc ${claim} -o ${'jsonpath={.status.phase}{.metadata.deletionTimestamp}'}`;
        const expand = patchCommand(expansionPatch(claim, size), namespace);
        return `until [ "$(${state})" = Bound ]; do sleep 2; done; ${expand}`;
      }),
      expects: 'Each volume has that size within about two minutes.',
      action: { type: 'grow-claims', claims },
    },
  ];
}

/** Gives new PVCs the size of the others, or refuses if they cannot hold the data that their replicas copy. */
export function planClaimSizes(
  subject: OperationCase,
  targets: readonly IdentitySlot[],
  replaced?: string,
): { guards: GuardResult[]; notes: string[]; steps: RepairStep[] } {
  const { context, view } = subject;
  const undersized = findUndersized(context, targets, replaced);
  const overflows = (it: UndersizedClaim) =>
    it.usedBytes >= it.bytes &&
    Boolean(view.quorum || appearsToFollowPrimary(context));
  const fixed = undersized.filter(it => !it.canGrow);
  const describe = ({ claim, bytes, wantedBytes }: UndersizedClaim) =>
    `PVC ${claim} gets ${sizeText(bytes)} instead of ${sizeText(wantedBytes)}, and its StorageClass does not allow expansion.`;
  return {
    guards: fixed
      .filter(overflows)
      .slice(0, 1)
      .map(it =>
        storageGuard(
          subject,
          'fail',
          `${describe(it)} The data of the other replicas would not fit. Apply the recommendation VolumeSizeDrift first.`,
        ),
      ),
    notes: fixed.slice(0, 1).map(describe),
    steps: growClaimsSteps(undersized, context.set),
  };
}
