import { Raft } from '../raft/Raft';
import { ServerPeer } from '../ServerPeer';
import { KvEntry, StateCommand } from '../raft/StateData';
import { casOf } from './casOf';
import { Exchange } from './Exchange';
import { write } from './write';

const MAX_VALUE_BYTES = 512 * 1024;

/** `GET`, `PUT` and `DELETE /v1/kv/KEY`. */
export function kv(exchange: Exchange): void {
  const key = decode(exchange.path.slice('/v1/kv/'.length));
  if (key === undefined) {
    exchange.text(400, 'Bad Request: the key is not a valid URL path');
    return;
  }
  if (exchange.method === 'PUT') put(exchange, key);
  else if (exchange.method === 'DELETE') remove(exchange, key);
  else {
    exchange.withReader(server =>
      exchange.whenNewer(
        () => indexOf(exchange, key, server),
        () => read(exchange, key, server),
      ),
    );
  }
}

/** Whether the request selects a prefix instead of one key. */
function isMany({ query }: Exchange): boolean {
  return query.has('recurse') || query.has('keys');
}

/**
 * The index of the last change to the selected keys. Deletions count only if
 * the whole store is selected.
 */
function indexOf(exchange: Exchange, key: string, { raft }: ServerPeer) {
  if (!raft) return 0;
  const many = isMany(exchange);
  if (many && key === '') return raft.data.kvIndex;
  const found = select(raft, key, many);
  return Math.max(0, ...found.map(([, entry]) => entry.modifyIndex));
}

function decode(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    // A broken escape becomes a 400.
    return undefined;
  }
}

function read(exchange: Exchange, key: string, server: ServerPeer) {
  if (!server.raft) return;
  const { query } = exchange;
  const many = isMany(exchange);
  if (key === '' && !many) {
    exchange.text(400, 'Missing key name');
    return;
  }
  const { access } = exchange;
  const hides = many && access.kind === 'anonymous';
  if (!hides && !exchange.mayOrRefuse('key:read', key, server)) return;
  const found = hides ? [] : select(server.raft, key, many);
  const headers = {
    ...exchange.readHeaders(server, indexOf(exchange, key, server)),
    ...(hides && { 'X-Consul-Results-Filtered-By-Acls': 'true' }),
  };
  if (hides && query.has('keys')) {
    exchange.json([], 200, headers);
  } else if (found.length === 0) {
    exchange.answer(404, '', headers);
  } else if (query.has('keys')) {
    const separator = query.get('separator') ?? '';
    const names = found.map(([name]) => cut(name, key, separator));
    exchange.json([...new Set(names)], 200, headers);
  } else if (query.has('raw')) {
    exchange.answer(200, Buffer.from(found[0][1].value, 'base64'), {
      ...headers,
      'Content-Type': 'text/plain; charset=utf-8',
      'Content-Security-Policy': 'sandbox',
      'X-Content-Type-Options': 'nosniff',
    });
  } else {
    exchange.json(
      found.map(([name, entry]) => ({
        LockIndex: 0,
        Key: name,
        Flags: entry.flags,
        Value: entry.value === '' ? null : entry.value,
        CreateIndex: entry.createIndex,
        ModifyIndex: entry.modifyIndex,
      })),
      200,
      headers,
    );
  }
}

function select(raft: Raft, key: string, many: boolean): [string, KvEntry][] {
  return [...raft.data.kv]
    .filter(([name]) => (many ? name.startsWith(key) : name === key))
    .sort(([one], [other]) => (one < other ? -1 : 1));
}

/** Keys are cut behind the first separator after the prefix. */
function cut(name: string, prefix: string, separator: string): string {
  if (separator === '') return name;
  const at = name.indexOf(separator, prefix.length);
  return at < 0 ? name : name.slice(0, at + separator.length);
}

function put(exchange: Exchange, key: string) {
  const { body } = exchange.request;
  if (key === '') {
    exchange.text(400, 'Missing key name');
    return;
  }
  if (body.length > MAX_VALUE_BYTES) {
    exchange.text(
      413,
      `Request body(${body.length} bytes) too large, max size: ${MAX_VALUE_BYTES} bytes. See https://developer.hashicorp.com/docs/agent/config/config-files#kv_max_value_size.`,
    );
    return;
  }
  const command: StateCommand = {
    kind: 'kv-set',
    key,
    value: Buffer.from(body).toString('base64'),
    flags: Number(exchange.query.get('flags') ?? 0),
    cas: casOf(exchange),
  };
  write(exchange, command, 'key:write', key);
}

function remove(exchange: Exchange, key: string) {
  const recurse = exchange.query.has('recurse');
  if (key === '' && !recurse) {
    exchange.text(400, 'Missing key name');
    return;
  }
  const cas = casOf(exchange);
  write(exchange, { kind: 'kv-delete', key, recurse, cas }, 'key:write', key);
}
