import { Machine } from '../../kubelets/Machine';
import { Clock, ObjectStore } from '../../types';
import { keyOf } from '../keyOf';
import { splitKey } from '../splitKey';
import { WorkQueue } from '../WorkQueue';
import { directoryOf } from './directoryOf';
import { storageNames } from './storageNames';

const CLAIMS = 'persistentvolumeclaims';
const FILE = 'fill';

/**
 * Fills a volume to the percentage in its PVC's annotation
 * `practice-cluster/fill`, with one file. It then removes the annotation, so
 * that an expanded volume is not filled again.
 */
export class VolumeFiller {
  private readonly queue: WorkQueue;

  constructor(
    private readonly store: ObjectStore,
    clock: Clock,
    private readonly machines: ReadonlyMap<string, Machine>,
  ) {
    this.queue = new WorkQueue(clock, key => this.sync(key));
  }

  start(): void {
    this.store.subscribe(({ object }, resource) => {
      const percent = object.metadata.annotations?.[storageNames.fill];
      if (resource === CLAIMS && percent) this.queue.add(keyOf(object));
    });
  }

  private sync(key: string): void {
    const [namespace, name] = splitKey(key);
    const claim = this.store.get(CLAIMS, namespace, name);
    const percent = Number(claim?.metadata.annotations?.[storageNames.fill]);
    const volume = claim && directoryOf(claim, this.store, this.machines);
    if (!volume?.capacity || Number.isNaN(percent)) return;
    volume.remove(FILE);
    const wanted = (volume.capacity * Math.min(percent, 100)) / 100;
    const missing = wanted - volume.usage().bytes;
    if (missing > 0) volume.write(FILE, new Uint8Array(), missing);
    this.store.update(CLAIMS, namespace, name, ({ metadata }) => {
      delete metadata.annotations![storageNames.fill];
    });
  }
}
