import { ScopedClock } from '../clock/ScopedClock';
import { ProcessContext } from '../programs/Command';
import { ContainerFiles } from '../programs/ContainerFiles';
import { Image } from '../programs/Image';

/** What a container shares with its pod. */
export type Surroundings = Pick<
  ProcessContext,
  'pod' | 'network' | 'api' | 'random'
> & { clock: ScopedClock };

export interface ContainerSpec {
  id: string;
  name: string;
  image: Image;
  argv: readonly string[];
  env: ReadonlyMap<string, string>;
  workingDirectory: string;
  files: ContainerFiles;
}
