import { Evidence, IdentityView } from '../../model';
import { evidence } from '../checks/check';
import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';

/** More inodes than a file system has when it is made. */
const INODES = 12;
/** A claim that is not much older than the pod was made for it. */
const TOGETHER_MS = 120_000;

/**
 * Why the volume with a web server's pages is taken for empty; `undefined`
 * where nothing says so.
 *
 * @internal
 */
export function emptyVolumeReason({
  context,
  slot,
  view,
}: {
  context: AssessContext;
  slot: IdentitySlot;
  view: Pick<IdentityView, 'volumes'>;
}): { why: string; evidence: Evidence } | undefined {
  const volume = view.volumes.find(item => item.holdsData);
  const { pod } = slot;
  if (!volume || !pod) return undefined;
  const { inodesUsed } = volume;
  if (inodesUsed !== undefined && inodesUsed < INODES) {
    return {
      why: `volume ${volume.name} has no files.`,
      evidence: evidence(
        `Pod/${pod.name}`,
        `volume ${volume.name}, inodes used`,
        inodesUsed,
      ),
    };
  }
  const { set } = context;
  if (set.initVolumes?.includes(volume.name)) return undefined;
  if (volume.source === 'emptyDir') {
    return {
      why: `volume ${volume.name} is made empty for each pod, and nothing fills it.`,
      evidence: evidence(
        `Pod/${pod.name}`,
        `spec.volumes[${volume.name}]`,
        'emptyDir',
      ),
    };
  }
  const claim = volume.claim && context.claims.get(volume.claim.name);
  if (!claim?.creationTimestamp || !pod.creationTimestamp) return undefined;
  const before =
    Date.parse(pod.creationTimestamp) - Date.parse(claim.creationTimestamp);
  if (before > TOGETHER_MS) return undefined;
  return {
    why: `claim ${claim.name} was made with this pod, and nobody has put a page there since.`,
    evidence: evidence(
      `PersistentVolumeClaim/${claim.name}`,
      'metadata.creationTimestamp',
      claim.creationTimestamp,
    ),
  };
}
