import { Exchange } from './Exchange';

/** `DELETE /v1/operator/raft/peer?id=ID` or `?address=ADDRESS`. */
export function removePeer(exchange: Exchange): void {
  const id = exchange.query.get('id');
  const address = exchange.query.get('address');
  exchange.withLeader(({ raft }) => {
    if (!exchange.mayOrRefuse('operator:write') || !raft) return;
    const server = raft.configuration.find(each =>
      id ? each.id === id : each.address === address,
    );
    if (!server) {
      const what = id ? `id "${id}"` : `address "${address}"`;
      exchange.text(500, `${what} was not found in the Raft configuration`);
    } else if (raft.change({ kind: 'remove', id: server.id })) {
      exchange.answer(200, '', {});
    } else {
      exchange.text(500, 'leadership lost while committing log');
    }
  });
}

/** `POST /v1/operator/raft/transfer-leader[?id=ID]`. */
export function transferLeader(exchange: Exchange): void {
  const id = exchange.query.get('id') || undefined;
  exchange.withLeader(({ raft }) => {
    if (!exchange.mayOrRefuse('operator:write') || !raft) return;
    if (id && !raft.configuration.some(server => server.id === id)) {
      exchange.text(500, `Could not find address for server id ${id}`);
    } else if (id === raft.id) {
      exchange.text(500, 'cannot transfer leadership to itself');
    } else if (raft.transferLeadership(id)) {
      exchange.json({ Success: true });
    } else {
      exchange.text(500, 'cannot find peer');
    }
  });
}
