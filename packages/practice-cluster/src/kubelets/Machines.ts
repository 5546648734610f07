/** Failures of nodes on demand. Unknown names throw. */
export interface Machines {
  names(): string[];
  /** Boots a new host with an empty disk, which registers its Node. */
  add(name: string): void;
  /** Stops the kubelet; the node's containers keep running. */
  stop(name: string): void;
  /** Every process on the node is gone at once; its disk stays. */
  cutPower(name: string): void;
  /** Starts the kubelet again, or boots the host. */
  start(name: string): void;
  /** Disconnects the node from the network; its processes keep running. */
  unplug(name: string): void;
  plug(name: string): void;
  /** Blocks Consul's Raft port. Gossip still works. */
  blockRaft(name: string): void;
  unblockRaft(name: string): void;
}
