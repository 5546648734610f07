import { VolumeView } from '../../model';

/** The data directory where no volume covers it: it is part of the container. @internal */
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
