import { Machines } from '../kubelets/Machines';
import { KubeObject, ObjectStore } from '../types';

const NAMESPACE = 'kube-system';
const NAME = 'failures';

/** Two digits keep every node's address valid. */
const NEW_NODE = /^node-[1-9]\d?$/;

type Switch = (machines: Machines, node: string) => void;

/**
 * The failure states of a node, with the functions that enter and leave each.
 */
const NODE_STATES = new Map<string, { break: Switch; mend: Switch }>([
  ['running', { break: () => {}, mend: () => {} }],
  [
    'kubelet-stopped',
    {
      break: (machines, node) => machines.stop(node),
      mend: (machines, node) => machines.start(node),
    },
  ],
  [
    'power-cut',
    {
      break: (machines, node) => machines.cutPower(node),
      mend: (machines, node) => machines.start(node),
    },
  ],
  [
    'unplugged',
    {
      break: (machines, node) => machines.unplug(node),
      mend: (machines, node) => machines.plug(node),
    },
  ],
  [
    'raft-blocked',
    {
      break: (machines, node) => machines.blockRaft(node),
      mend: (machines, node) => machines.unblockRaft(node),
    },
  ],
]);

export interface Switches {
  machines: Machines;
  setStorage(on: boolean): void;
  /** Whether there is a storage provider at the start. */
  storage: boolean;
}

/**
 * Injects node and storage failures through the API. The ConfigMap
 * `kube-system/failures` has one key per node and one for the storage
 * provisioner. A new key with the value `new` adds a node. Invalid values are
 * reverted, so it always shows the actual state.
 */
export class Switchboard {
  private readonly states = new Map<string, string>();

  constructor(
    private readonly store: ObjectStore,
    private readonly switches: Switches,
  ) {
    for (const node of switches.machines.names()) {
      this.states.set(node, 'running');
    }
    this.states.set('storage', switches.storage ? 'on' : 'off');
  }

  start(): void {
    this.store.create('configmaps', {
      metadata: {
        name: NAME,
        namespace: NAMESPACE,
      } as unknown as KubeObject['metadata'],
      data: Object.fromEntries(this.states),
    });
    this.store.subscribe(({ type, object }, resource) => {
      const { name, namespace } = object.metadata;
      if (resource !== 'configmaps' || type !== 'MODIFIED') return;
      if (name === NAME && namespace === NAMESPACE) this.follow(object);
    });
  }

  private follow(object: KubeObject) {
    for (const [name, wanted] of Object.entries(object.data ?? {})) {
      const present = this.states.get(name);
      if (present === undefined && wanted === 'new' && NEW_NODE.test(name)) {
        this.switches.machines.add(name);
        this.states.set(name, 'running');
      }
      if (present === undefined || present === wanted) continue;
      if (this.turn(name, present, String(wanted))) {
        this.states.set(name, String(wanted));
      }
    }
    this.store.update('configmaps', NAMESPACE, NAME, draft => {
      draft.data = Object.fromEntries(this.states);
    });
  }

  /** False if the state is not known. */
  private turn(name: string, present: string, wanted: string): boolean {
    const { machines, setStorage } = this.switches;
    if (name === 'storage') {
      if (wanted !== 'on' && wanted !== 'off') return false;
      setStorage(wanted === 'on');
      return true;
    }
    const next = NODE_STATES.get(wanted);
    if (!next) return false;
    NODE_STATES.get(present)?.mend(machines, name);
    next.break(machines, name);
    return true;
  }
}
