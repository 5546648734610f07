import { ScopedClock } from '../../clock/ScopedClock';
import { SeededRandom } from '../../clock/SeededRandom';
import { Container } from '../../kubelets/Container';
import { containerLayer } from '../../kubelets/containerLayer';
import { PracticeWorld } from '../../PracticeCluster';
import { ContainerFiles } from '../../programs/ContainerFiles';
import { findImage } from '../../programs/findImage';
import { Network } from '../../programs/Network';
import { StageResult } from '../Stage';
import { kubectl } from './kubectl';

const HOME = '/root';

/**
 * An operator's host outside the cluster: a shell with `kubectl`, and files
 * that persist between commands. It uses the cluster's clock.
 */
export class Terminal {
  private readonly machine: Container;

  constructor({ clock, store, runtime }: PracticeWorld) {
    const image = findImage('busybox').image!;
    const commands = new Map([
      ...image.commands,
      ['kubectl', kubectl({ store, runtime })] as const,
    ]);
    this.machine = new Container(
      {
        id: 'terminal',
        name: 'terminal',
        image: { ...image, commands },
        argv: ['sleep', 'infinity'],
        env: new Map(Object.entries(image.env)),
        workingDirectory: HOME,
        files: new ContainerFiles(containerLayer(image, clock), []),
      },
      {
        clock: new ScopedClock(clock),
        random: SeededRandom.create(1),
        network: new Network(),
        api: store,
        pod: {
          name: 'terminal',
          namespace: '',
          uid: '',
          ip: '',
          hostname: 'terminal',
          nodeName: '',
          serviceAccountName: '',
        },
      },
      () => {},
    );
    this.machine.start();
  }

  run(script: string): Promise<StageResult> {
    return new Promise(resolve =>
      this.machine.exec(['sh', '-c', script], new Uint8Array(), result => {
        const output = Buffer.concat([result.stdout, result.stderr]);
        resolve({ code: result.exitCode, output: output.toString('utf8') });
      }),
    );
  }
}
