import { CatalogNode, StateCommand, StateData } from '../raft/StateData';
import { ServerPeer } from '../ServerPeer';
import { Exchange } from './Exchange';
import { nodeJson } from './nodeJson';
import { readJson } from './readJson';

interface NodeOperation {
  Verb: string;
  Node: { ID?: string; Node?: string; ModifyIndex?: number };
}

interface KeyOperation {
  Verb: 'set' | 'cas' | 'delete' | 'delete-cas';
  Index?: number;
  Key: string;
  Value?: string | null;
  Flags?: number;
}

const MAX_OPERATIONS = 64;
const MAX_BYTES = 512 * 1024;

/**
 * `PUT /v1/txn` with operations on nodes: `get`, `delete` and `delete-cas`, all
 * of them or none. Deletes select a node by name; only `get` uses the ID. On
 * keys it supports `set`, `cas`, `delete` and `delete-cas`.
 */
export function txn(exchange: Exchange): void {
  const body = readJson(exchange);
  if (body === undefined) return;
  if (Array.isArray(body) && body.every(isKeyOperation)) {
    changeKeys(
      exchange,
      body.map(({ KV }) => KV),
    );
    return;
  }
  if (!Array.isArray(body) || body.some(({ Node }) => !Node?.Node)) {
    exchange.text(
      400,
      'Failed to parse body: here a transaction is a list of operations on nodes, or of set and delete on keys',
    );
    return;
  }
  const operations = body.map(({ Node }): NodeOperation => Node);
  const writes = operations.some(({ Verb }) => Verb !== 'get');
  exchange.withLeader(({ raft }) => {
    const permission = writes ? 'node:write' : 'node:read';
    if (!exchange.mayOrRefuse(permission) || !raft) return;
    const errors = operations.flatMap((operation, OpIndex) => {
      const What = problemOf(raft.data, operation);
      return What ? [{ OpIndex, What }] : [];
    });
    if (errors.length > 0) {
      exchange.json({ Results: null, Errors: errors }, 409);
      return;
    }
    const { datacenter } = exchange.agent.config;
    const results = operations
      .filter(({ Verb }) => Verb === 'get')
      .map(operation => {
        const [name, node] = find(raft.data, operation)!;
        return { Node: nodeJson(name, node, datacenter) };
      });
    const commands = operations
      .filter(({ Verb }) => Verb !== 'get')
      .map(({ Node }): StateCommand => {
        return { kind: 'deregister', name: Node.Node! };
      });
    applyAll(exchange, raft, commands, results);
  });
}

function isKeyOperation(operation: any): operation is { KV: KeyOperation } {
  const verbs = ['set', 'cas', 'delete', 'delete-cas'];
  return verbs.includes(operation?.KV?.Verb) && !!operation.KV.Key;
}

function changeKeys(exchange: Exchange, operations: KeyOperation[]): void {
  const { length } = exchange.request.body;
  if (length > MAX_BYTES || operations.length > MAX_OPERATIONS) {
    exchange.text(
      413,
      length > MAX_BYTES
        ? `Request body(${length} bytes) too large, max size: ${MAX_BYTES} bytes.`
        : `Transaction contains too many operations (${operations.length} > ${MAX_OPERATIONS})`,
    );
    return;
  }
  const commands = operations.map(
    ({ Verb, Key: key, Value, Flags: flags = 0 }): StateCommand =>
      Verb === 'set' || Verb === 'cas'
        ? { kind: 'kv-set', key, value: Value ?? '', flags }
        : { kind: 'kv-delete', key, recurse: false },
  );
  exchange.withLeader(({ raft }) => {
    if (!exchange.mayOrRefuse('key:write') || !raft) return;
    const errors = operations.flatMap((operation, OpIndex) =>
      isStale(raft.data, operation)
        ? [
            {
              OpIndex,
              What: `failed to change key "${operation.Key}", index is stale`,
            },
          ]
        : [],
    );
    if (errors.length > 0)
      exchange.json({ Results: null, Errors: errors }, 409);
    else applyAll(exchange, raft, commands, []);
  });
}

/** Consul accepts a `delete-cas` of a key that does not exist. */
function isStale({ kv }: StateData, { Verb, Key, Index = 0 }: KeyOperation) {
  const index = kv.get(Key)?.modifyIndex;
  if (Verb === 'cas') return (index ?? 0) !== Index;
  return Verb === 'delete-cas' && index !== undefined && index !== Index;
}

/**
 * Each command is a separate log entry here; Consul writes one entry for all.
 */
function applyAll(
  exchange: Exchange,
  raft: NonNullable<ServerPeer['raft']>,
  [command, ...rest]: StateCommand[],
  results: object[],
): void {
  if (!command) {
    exchange.json({ Results: results, Errors: null });
    return;
  }
  raft.apply(command, outcome => {
    if (outcome !== 'no-leader') applyAll(exchange, raft, rest, results);
    else exchange.text(500, 'leadership lost while committing log');
  });
}

/** Finds a node by ID if one is given, otherwise by name. */
function find(
  { nodes }: StateData,
  { Node: { ID: id, Node: name } }: NodeOperation,
): [string, CatalogNode] | undefined {
  return [...nodes].find(([key, node]) => (id ? node.id === id : key === name));
}

function problemOf(
  data: StateData,
  operation: NodeOperation,
): string | undefined {
  const { Verb: verb, Node: node } = operation;
  const { Node: name = '', ModifyIndex: index } = node;
  switch (verb) {
    case 'get':
      return find(data, operation) ? undefined : `node "${name}" doesn't exist`;
    case 'delete':
      return name ? undefined : 'Must provide node';
    case 'delete-cas':
      if (!name) return 'Must provide node';
      return data.nodes.get(name)?.modifyIndex === index
        ? undefined
        : `failed to delete node "${name}", index is stale`;
    default:
      return `unknown node operation: ${verb}`;
  }
}
