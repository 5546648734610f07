import { AssessContext } from '../../assess/context/AssessContext';
import { ClaimFacts } from '../../model';

/** What a shortened name has at least of the claim's uid. */
const MIN_UID_LENGTH = 8;

/** Provisioners name a volume after the claim that they make it for, some by the start of its uid. */
function isMadeFor({ uid }: ClaimFacts, volumeName: string): boolean {
  const end = volumeName.slice(volumeName.lastIndexOf('-') + 1);
  return (
    volumeName.endsWith(uid) ||
    (end.length >= MIN_UID_LENGTH && uid.replace(/-/g, '').startsWith(end))
  );
}

/**
 * Whether a claim may have got a volume that was written to before: one that
 * was kept and bound again, or one that a person made. Where directories are
 * kept, a provisioner may find the former one under the claim's name.
 *
 * @returns `true` where nothing is known of the volume that it has.
 * @internal
 */
export function isOnUsedVolume(
  { persistentVolumes }: AssessContext,
  claim: ClaimFacts,
): boolean {
  const { phase, volumeName } = claim;
  const volume = persistentVolumes.get(volumeName ?? '');
  // One that was kept is bound again only once a person has freed it.
  if (!volume) return volumeName !== undefined && phase !== 'Lost';
  const { source } = volume;
  const isKept = volume.reclaimPolicy === 'Retain';
  const isHostPath = source === 'hostPath';
  if (isMadeFor(claim, volume.name)) {
    return source === 'nfs' || (isKept && (isHostPath || source === 'local'));
  }
  const madeAt = Date.parse(volume.creationTimestamp ?? '');
  const isOlder = madeAt < Date.parse(claim.creationTimestamp ?? '');
  return isKept || isHostPath || isOlder;
}
