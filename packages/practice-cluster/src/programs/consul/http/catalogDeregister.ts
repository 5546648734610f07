import { Exchange } from './Exchange';
import { readJson } from './readJson';

/**
 * `PUT /v1/catalog/deregister` of a whole node, selected by name, whatever its
 * ID.
 */
export function catalogDeregister(exchange: Exchange): void {
  const name = readJson(exchange)?.Node;
  if (!name) {
    exchange.text(400, 'Must provide node');
    return;
  }
  exchange.withLeader(({ raft }) => {
    if (!exchange.mayOrRefuse('node:write', name)) return;
    raft?.apply({ kind: 'deregister', name }, outcome => {
      if (outcome !== 'no-leader') exchange.json(true);
      else exchange.text(500, 'leadership lost while committing log');
    });
  });
}
