import { between } from '../clock/between';
import { consulPorts } from '../programs/consul/consulPorts';
import { Network } from '../programs/Network';
import { Clock, Random } from '../types';
import { RuntimeNode } from './DefaultPodRuntime';
import { Machines } from './Machines';

const BOOT_MS = [1_500, 2_500] as const;

export class DefaultMachines implements Machines {
  static create(
    nodes: ReadonlyMap<string, RuntimeNode>,
    clock: Clock,
    random: Random,
    network: Network,
    addNode: (name: string) => RuntimeNode,
  ): DefaultMachines {
    return new DefaultMachines(nodes, clock, random, network, addNode);
  }

  private constructor(
    private readonly nodes: ReadonlyMap<string, RuntimeNode>,
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly network: Network,
    private readonly addNode: (name: string) => RuntimeNode,
  ) {}

  names(): string[] {
    return [...this.nodes.keys()];
  }

  add(name: string): void {
    this.addNode(name).kubelet.start();
  }

  stop(name: string): void {
    this.expect(name).kubelet.stop();
  }

  cutPower(name: string): void {
    const { machine, kubelet } = this.expect(name);
    machine.powered = false;
    kubelet.cutPower();
  }

  start(name: string): void {
    const { machine, kubelet } = this.expect(name);
    if (machine.powered) {
      kubelet.start();
      return;
    }
    machine.powered = true;
    machine.bootedAt = this.clock.now();
    this.clock.after(between(this.random, ...BOOT_MS), () => {
      if (machine.powered) kubelet.start();
    });
  }

  unplug(name: string): void {
    const { machine } = this.expect(name);
    machine.plugged = false;
    this.network.setCutOff(name, true);
  }

  plug(name: string): void {
    const { machine, kubelet } = this.expect(name);
    machine.plugged = true;
    this.network.setCutOff(name, false);
    kubelet.reconnect();
  }

  blockRaft(name: string): void {
    this.network.setBlocked(this.nameOf(name), consulPorts.server, true);
  }

  unblockRaft(name: string): void {
    this.network.setBlocked(this.nameOf(name), consulPorts.server, false);
  }

  private nameOf(name: string): string {
    return this.expect(name).machine.spec.name;
  }

  private expect(name: string): RuntimeNode {
    const node = this.nodes.get(name);
    if (node) return node;
    throw new Error(
      `There is no machine "${name}"; there are ${this.names().join(', ')}`,
    );
  }
}
