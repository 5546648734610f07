import { DisruptionController } from './controllers/DisruptionController';
import { EndpointsController } from './controllers/EndpointsController';
import { NodeLifecycleController } from './controllers/nodes/NodeLifecycleController';
import { PodGarbageCollector } from './controllers/PodGarbageCollector';
import { StatefulSetController } from './controllers/statefulset/StatefulSetController';
import { createEphemeralClaims } from './controllers/storage/ephemeralClaims';
import { LocalProvisioner } from './controllers/storage/LocalProvisioner';
import { Snapshotter } from './controllers/storage/Snapshotter';
import { StorageProtection } from './controllers/storage/StorageProtection';
import { VolumeBinder } from './controllers/storage/VolumeBinder';
import { VolumeFiller } from './controllers/storage/VolumeFiller';
import { VolumeResizer } from './controllers/storage/VolumeResizer';
import { DefaultMachines } from './kubelets/DefaultMachines';
import { DefaultPodRuntime, RuntimeNode } from './kubelets/DefaultPodRuntime';
import { Kubelet } from './kubelets/Kubelet';
import { Machine, MachineSpec } from './kubelets/Machine';
import { Machines } from './kubelets/Machines';
import { asComponent } from './machinery/asComponent';
import { EventRecorder } from './machinery/EventRecorder';
import { Network } from './programs/Network';
import { Scheduler } from './scheduler/Scheduler';
import { Clock, ObjectStore, PodRuntime, Random } from './types';

export interface CoreOptions {
  clock: Clock;
  random: Random;
  store: ObjectStore;
  /** Whether there is a storage provider at the start. */
  storage: boolean;
  /** Whether the storage takes VolumeSnapshots. */
  snapshots?: boolean;
}

/**
 * A cluster without its API server: controllers, scheduler, nodes and the
 * programs on them.
 */
export interface Core {
  runtime: PodRuntime;
  machines: Machines;
  /** Starts the components; from then on the clock drives everything. */
  start(): void;
  /** Enables or disables the storage provisioner and its StorageClass. */
  setStorage(on: boolean): void;
}

const ZONES = ['a', 'b', 'c'];

function machineSpec(name: string, index: number): MachineSpec {
  return {
    name,
    zone: ZONES[index % ZONES.length],
    address: `10.99.0.${index + 11}`,
    podPrefix: `10.244.${index + 1}`,
  };
}

/**
 * Creates a core of three nodes in three zones. Its behaviour depends only on
 * the clock, the seed and the objects.
 */
export function createCore(options: CoreOptions): Core {
  const { clock, random, storage } = options;
  const as = (name: string) => asComponent(options.store, clock, name);
  const store = as('kube-controller-manager');
  const kubeletStore = as('kubelet');
  const network = new Network();
  const events = new EventRecorder(store, clock, random);
  const nodes = new Map<string, RuntimeNode>();
  const machines = new Map<string, Machine>();
  const addNode = (name: string): RuntimeNode => {
    const machine = new Machine(machineSpec(name, nodes.size), clock);
    const kubelet = new Kubelet({
      store: kubeletStore,
      clock,
      random,
      network,
      machine,
      events,
    });
    const node = { machine, kubelet };
    machines.set(name, machine);
    nodes.set(name, node);
    return node;
  };
  for (const name of ['node-1', 'node-2', 'node-3']) addNode(name);
  const snapshotter = new Snapshotter(store, clock, machines);
  const provisioner = new LocalProvisioner(
    store,
    clock,
    random,
    events,
    machines,
    snapshotter,
  );
  return {
    runtime: DefaultPodRuntime.create(store, clock, network, nodes),
    machines: DefaultMachines.create(nodes, clock, random, network, addNode),
    setStorage: on => provisioner.setOn(on),
    start() {
      events.start();
      for (const { kubelet } of nodes.values()) kubelet.start();
      provisioner.start();
      provisioner.setOn(storage);
      if (options.snapshots) snapshotter.start();
      createEphemeralClaims(store, clock);
      new VolumeBinder(store, clock, events).start();
      new StorageProtection(store, clock).start();
      new VolumeResizer(store, clock, machines).start();
      new VolumeFiller(store, clock, machines).start();
      new StatefulSetController(store, clock, events).start();
      new Scheduler(as('kube-scheduler'), clock, random, events).start();
      new EndpointsController(store, clock, random).start();
      new DisruptionController(store, clock).start();
      new NodeLifecycleController(store, clock, events).start();
      new PodGarbageCollector(store, clock).start();
    },
  };
}
