import { AppInputs } from '../../model';

/**
 * A machine that Kubernetes does not have any more may register again, with its
 * disks: a server starts on them for as long as its claim stands.
 *
 * @returns the same, as if every disk could be reached whose volume is claimed.
 * @internal
 */
export function withDeletedNodes(inputs: AppInputs): AppInputs {
  const claimed = new Set(inputs.claims.map(({ volumeName }) => volumeName));
  const persistentVolumes = inputs.persistentVolumes.map(volume =>
    claimed.has(volume.name) ? { ...volume, pinnedToNodes: undefined } : volume,
  );
  return { ...inputs, persistentVolumes };
}
