import { leaderErrors } from '../leaderErrors';
import { packSnapshot } from '../snapshot/packSnapshot';
import { unpackSnapshot } from '../snapshot/unpackSnapshot';
import { Exchange } from './Exchange';

/**
 * `GET /v1/snapshot[?stale]`: the leader's applied state, or with `stale` the
 * queried server's. It does not wait for a leader.
 */
export function saveSnapshot(exchange: Exchange): void {
  const { agent, query } = exchange;
  const server = query.has('stale') ? agent.server() : agent.leaderServer();
  if (typeof server === 'string' || !server?.raft) {
    exchange.text(500, typeof server === 'string' ? server : leaderErrors.none);
    return;
  }
  if (!exchange.mayOrRefuse('acl:write')) return;
  const snapshot = server.raft.snapshot();
  if (typeof snapshot === 'string') {
    exchange.text(500, `Raft error when taking snapshot: ${snapshot}`);
    return;
  }
  const bytes = packSnapshot(
    snapshot,
    agent.context.clock.now(),
    agent.config.datacenter,
  );
  exchange.answer(200, bytes, {
    ...exchange.readHeaders(server, snapshot.index),
    'Content-Type': 'application/x-gzip',
  });
}

/** `PUT /v1/snapshot`: replaces the data on all servers. */
export function restoreSnapshot(exchange: Exchange): void {
  const leader = exchange.agent.leaderServer();
  if (typeof leader === 'string') {
    exchange.text(500, leader);
    return;
  }
  if (!exchange.mayOrRefuse('acl:write')) return;
  const saved = unpackSnapshot(exchange.request.body);
  if (typeof saved === 'string') {
    exchange.text(500, saved);
    return;
  }
  leader.raft?.restore({ index: saved.meta.Index, data: saved.data });
  leader.reassertLeadership();
  exchange.answer(200, '', {});
}
