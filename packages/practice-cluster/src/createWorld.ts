import { SeededRandom } from './clock/SeededRandom';
import { VirtualClock } from './clock/VirtualClock';
import { createCore } from './createCore';
import { DefaultObjectStore } from './machinery/DefaultObjectStore';
import { PracticeWorld } from './PracticeCluster';
import { createFirstWorld } from './world/createFirstWorld';
import { Switchboard } from './world/Switchboard';
import { addVeleroApps } from './world/veleroApps';

/** The age of a settled world, which is longer than its startup takes. */
const AGE_MS = 15 * 60_000;

export interface WorldOptions {
  /** Seeds all randomness. */
  seed: number;
  /** Whether PVCs get volumes. */
  storage: boolean;
  /** Whether the storage takes VolumeSnapshots. */
  snapshots?: boolean;
  /** Whether it has Velero, with two more apps. */
  velero?: boolean;
  /** The world's time when it is returned, in milliseconds since the epoch. */
  now: number;
  /** If true, all apps are already running; otherwise none has started. */
  settled: boolean;
}

/**
 * The default world: three nodes, the course's two apps and Consul with PVCs.
 */
export function createWorld(options: WorldOptions): PracticeWorld {
  const { seed, storage, snapshots, now, settled } = options;
  const clock = VirtualClock.create(settled ? now - AGE_MS : now);
  const random = SeededRandom.create(seed);
  const store = DefaultObjectStore.create(clock, random);
  const core = createCore({ clock, random, store, storage, snapshots });
  createFirstWorld(store);
  if (options.velero) addVeleroApps(store, clock);
  core.start();
  const { machines, setStorage } = core;
  new Switchboard(store, { machines, setStorage, storage }).start();
  clock.advanceTo(now);
  return {
    clock,
    store,
    runtime: core.runtime,
    machines,
    setStorage,
  };
}
