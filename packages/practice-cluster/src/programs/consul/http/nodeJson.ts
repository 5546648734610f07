import { CONSUL_VERSION } from '../consulVersion';
import { CatalogNode } from '../raft/StateData';

/** A node as the catalog shows it. */
export function nodeJson(name: string, node: CatalogNode, datacenter: string) {
  const { id, address, createIndex, modifyIndex } = node;
  return {
    ID: id,
    Node: name,
    Address: address,
    Datacenter: datacenter,
    TaggedAddresses: {
      lan: address,
      lan_ipv4: address,
      wan: address,
      wan_ipv4: address,
    },
    Meta: {
      'consul-network-segment': '',
      'consul-version': CONSUL_VERSION,
    },
    CreateIndex: createIndex,
    ModifyIndex: modifyIndex,
  };
}
