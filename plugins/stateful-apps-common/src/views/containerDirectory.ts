import { VolumeView } from '../model';

/** A data directory without a volume, in the container's file system. */
export function containerDirectory(path: string): VolumeView {
  return {
    name: path,
    mountPath: path,
    source: 'container',
    survival: 'dies-with-container',
    sentence: 'No volume: a container restart loses the data.',
    holdsData: true,
  };
}
