import {
  ClaimFacts,
  ClaimTemplateFacts,
  GuardResult,
  snapshotOrdinals,
  VolumeSnapshotFacts,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { leftoverClaims } from '../../../status/volumes/claimViews';
import { writableNamedClaims } from '../../../status/volumes/snapshots';
import { OperationCase } from '../../facts/OperationCase';
import { mountedGuard, storageGuard } from '../shared/claimGuards';

/** A PVC that a replica mounts, whether or not it exists. */
export interface ReplicaClaim {
  name: string;
  /** The name of the pod's volume. */
  volume: string;
  /** The first replica that mounts it. */
  slot: IdentitySlot;
  claim?: ClaimFacts;
  /** Absent if the pod template names the PVC, so that all replicas mount it. */
  template?: ClaimTemplateFacts;
}

/** @returns the app's VolumeSnapshots, or an unknown precheck that says what is missing. */
export function knownSnapshots(
  subject: OperationCase,
): VolumeSnapshotFacts[] | GuardResult {
  const { snapshots } = subject.context.inputs;
  return snapshots && !snapshots.unreadable
    ? snapshots.items
    : storageGuard(
        subject,
        'unknown',
        snapshots?.unreadable ?? 'The VolumeSnapshots have not been read yet.',
      );
}

/**
 * The app's replicas or, if it is scaled to zero, those that left their PVCs.
 *
 * @param known - Further ordinals that an app at zero is known to have had.
 */
export function replicasOf(
  context: AssessContext,
  known: readonly number[] = [],
): IdentitySlot[] {
  const { set, slots } = context;
  const ordinals = snapshotOrdinals(slots, leftoverClaims(context));
  if (set.replicas === 0) ordinals.push(...known);
  if (ordinals.length === 0) ordinals.push(set.startOrdinal);
  return [...new Set(ordinals)]
    .sort((a, b) => a - b)
    .map(ordinal => identityAt(context, ordinal));
}

/** The PVCs of these replicas, followed by those that the pod template names. */
export function replicaClaims(
  { set, claims }: AssessContext,
  slots: readonly IdentitySlot[],
): ReplicaClaim[] {
  return [
    ...slots.flatMap(slot =>
      set.claimTemplates.map(template => ({
        name: `${template.name}-${slot.name}`,
        volume: template.name,
        slot,
        template,
      })),
    ),
    ...writableNamedClaims(set).map(name => ({
      name,
      volume: set.templateVolumes.find(it => it.claimName === name)!.name,
      slot: slots[0],
    })),
  ].map(it => ({ ...it, claim: claims.get(it.name) }));
}

/** Why a PVC that the pod template names is not this app's alone. */
export function whyShared(
  subject: OperationCase<'claimUsers'>,
  { name, template }: ReplicaClaim,
): string | undefined {
  const own = subject.context.slots.map(it => it.name);
  return template ? undefined : mountedGuard(subject, [name], own)?.sentence;
}

/** Refuses a PVC that exists only as long as its pod. */
export function terminatingGuard(
  subject: OperationCase,
  claims: readonly ReplicaClaim[],
): GuardResult | undefined {
  const found = claims.find(it => it.claim?.deletionTimestamp);
  if (!found) return undefined;
  const { name, template } = found;
  return {
    ...storageGuard(
      subject,
      'fail',
      `PVC ${name} is Terminating. ${
        template
          ? 'Rescue the data first.'
          : 'Copy its data out of the pod first. Deleting the pod then destroys that data, and you can restore a snapshot.'
      }`,
    ),
    ...(template && { next: [{ repair: 'rescue-claim', claim: name }] }),
  };
}

/** A command that creates an object from its manifest. */
