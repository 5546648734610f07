import { InputError } from '@backstage/errors';
import { KeySelection } from '@stateful-apps/backstage-plugin-common';
import {
  NamedDigest,
  RecordDigest,
  SnapshotDigest,
  SnapshotState,
} from '@stateful-apps/engine/backups';
import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import { readState } from './archive';
import { addRegistration, Keep } from './catalog';
import {
  bytesOf,
  decode,
  Fields,
  fieldsOf,
  MsgpackError,
  MsgpackValue,
  text,
} from './msgpack';
import { identify, scopeOf } from './recordNames';
import { RecordReader, StateRecord } from './records';

export interface SnapshotKey {
  key: string;
  /** Empty for a key without a value: Consul does not distinguish null from empty. */
  value: Uint8Array;
  flags: bigint;
}

/** Digests stay in memory, so their number and their names are limited. */
const MAX_DIGESTS = 1_000_000;
const MAX_NAME_CHARACTERS = 128 * 1024 ** 2;
const MAX_VAULTS = 1000;

const REGISTRATIONS = ['nodes', 'services', 'checks'];

/** Consul derives these from the Raft log or from the other fields. */
const DERIVED_FIELDS = ['CreateIndex', 'ModifyIndex', 'Hash'];

/** Consul's bookkeeping, and records that it derives from others. */
const NOT_COMPARED = new Set([
  'tombstones',
  'coordinates',
  'indexes',
  'chunkingState',
  'federationStates',
  'systemMetadata',
  'virtualIps',
  'freeVirtualIps',
  'serviceNames',
]);

/** Vault's Consul storage keeps this key under its `path`. */
const VAULT_KEY = /(?<=^|\/)core\/keyring$/;

/**
 * Digests the records of a snapshot. With a selection, only the selected keys,
 * the sessions and the catalog are kept. Counts cover all records.
 *
 * @param onKey - Sees each selected key. Its value is a view of a larger buffer.
 */
export async function digestSnapshot(
  bytes: AsyncIterable<Uint8Array>,
  selection?: KeySelection,
  onKey?: (key: SnapshotKey, digest: string, isHeld: boolean) => void,
): Promise<SnapshotState> {
  const isSelected = selector(selection);
  const keep = limitedKeep();
  const keys = new Map<string, RecordDigest>();
  const others = new Map<string, Map<string, RecordDigest & NamedDigest>>();
  const recordsOf = (type: string) =>
    others.get(type) ?? others.set(type, new Map()).get(type)!;
  const state: Omit<SnapshotState, 'index' | 'counts' | 'nodes'> = {
    records: {
      keys,
      tokens: recordsOf('tokens'),
      policies: recordsOf('policies'),
      configEntries: recordsOf('configEntries'),
    },
    others,
    tombstones: new Map(),
    locks: new Map(),
    deletingSessions: new Set(),
    catalog: new Map(),
    vaultPaths: [],
    unaddressableKeys: new Set(),
  };

  function addKey(fields: Fields): void {
    const entry = keyOf(fields);
    const { key } = entry;
    if (VAULT_KEY.test(key) && state.vaultPaths.length < MAX_VAULTS) {
      state.vaultPaths.push(key.replace(VAULT_KEY, ''));
    }
    if (!isSelected(key)) return;
    const digest = sha256(entry.value) + (entry.flags || '');
    const session =
      text(fields, 'Session') ||
      (selection && semaphoreHolder(entry, recordsOf('sessions')));
    onKey?.(entry, digest, Boolean(session));
    keep(keys, key, { digest, modifyIndex: modifyIndexOf(fields) });
    if (session) state.locks.set(key, session);
    if (!isAddressable(fields)) state.unaddressableKeys.add(key);
  }

  function addTombstone(fields: Fields): void {
    const { key } = keyOf(fields);
    // The tombstone of a recursive delete is a prefix of the selected keys.
    const prefix = selection?.prefix ?? '';
    if (key.startsWith(prefix) || prefix.startsWith(key)) {
      keep(state.tombstones, key, modifyIndexOf(fields));
    }
  }

  function addOther(type: string, record: MsgpackValue): void {
    if (REGISTRATIONS.includes(type)) {
      addRegistration(state.catalog, fieldsOf(record), keep);
    }
    if (selection && type !== 'sessions') return;
    const { id, name, content } = identify(type, record) ?? {};
    if (!content) return;
    const digest = digestFields(content);
    // A record without an ID is known by its content, so a change counts as a removal and an addition.
    keep(recordsOf(type), id || digest.digest, { ...digest, name });
    if (type === 'sessions' && id) {
      state.catalog.get(text(content, 'Node'))?.sessions.push(id);
      if (text(content, 'Behavior') === 'delete')
        state.deletingSessions.add(id);
    }
  }

  const batches = readRecords(bytes, ({ type, buffer, at }) => {
    if (type === 'keys') addKey(fieldsOf(decode(buffer, at)));
    else if (type === 'tombstones') addTombstone(fieldsOf(decode(buffer, at)));
    else if (!NOT_COMPARED.has(type)) addOther(type, decode(buffer, at));
  });
  for (;;) {
    const next = await batches.next();
    if (!next.done) continue;
    const nodes = [...state.catalog].map(
      ([name, { id, address, isServer }]) => ({ id, name, address, isServer }),
    );
    return { ...next.value, ...state, nodes };
  }
}

/**
 * No session holds the `.lock` key of a semaphore. Its value lists the holders,
 * so overwriting it gives their slots away. A snapshot has its sessions before its keys.
 */
function semaphoreHolder(
  { key, value }: SnapshotKey,
  sessions: ReadonlyMap<string, unknown>,
): string | undefined {
  if (key !== '.lock' && !key.endsWith('/.lock')) return undefined;
  const ids = Buffer.from(value).toString().split('"');
  return ids.find(id => sessions.has(id));
}

function limitedKeep(): Keep {
  let size = 0;
  let characters = 0;
  return (map, name, value) => {
    characters += name.length;
    if (++size > MAX_DIGESTS || characters > MAX_NAME_CHARACTERS) {
      throw new InputError(
        'The snapshot is too large to compare: the limit is 1,000,000 records and 128 MiB of names. Select a key prefix.',
      );
    }
    map.set(name, value);
  };
}

/**
 * Yields the selected keys. The checksums are verified after the last key, so
 * verify the snapshot first or collect the keys before writing any.
 */
export async function* readKeys(
  bytes: AsyncIterable<Uint8Array>,
  selection?: KeySelection,
): AsyncGenerator<SnapshotKey> {
  const isSelected = selector(selection);
  const batches = readRecords(bytes, ({ type, buffer, at }) => {
    if (type !== 'keys') return undefined;
    const fields = fieldsOf(decode(buffer, at));
    const { key, value, flags } = keyOf(fields);
    if (!isSelected(key)) return undefined;
    if (!isAddressable(fields)) {
      throw new InputError(
        `The key ${JSON.stringify(key)} cannot be restored alone, because its name is not UTF-8 or it belongs to an Enterprise namespace. Restore the whole backup.`,
      );
    }
    // A view would keep the whole chunk in memory.
    return { key, value: Buffer.from(value), flags };
  });
  for await (const batch of batches) yield* batch;
}

/** Yields, for each chunk of `state.bin`, what `select` returns for its records. */
async function* readRecords<T>(
  bytes: AsyncIterable<Uint8Array>,
  select: (record: StateRecord) => T | undefined,
): AsyncGenerator<T[], Pick<SnapshotDigest, 'index' | 'counts'>> {
  const state = readState(bytes);
  const reader = new RecordReader();
  try {
    for (;;) {
      const next = await state.next();
      const records = next.done ? reader.end() : reader.push(next.value);
      yield records.flatMap(record => select(record) ?? []);
      if (next.done) return { index: next.value.index, counts: reader.counts };
    }
  } catch (error) {
    if (!(error instanceof MsgpackError)) throw error;
    // If the file is corrupt, the rest of the archive reports that cause.
    while (!(await state.next()).done);
    throw new InputError(
      `The records in the snapshot's state.bin cannot be read: ${error.message}.`,
    );
  } finally {
    await state.return(undefined as never);
  }
}

function selector({ prefix = '', keys }: KeySelection = {}) {
  const names = keys && new Set(keys);
  return (key: string) => key.startsWith(prefix) && (names?.has(key) ?? true);
}

function keyOf(fields: Fields): SnapshotKey {
  const name = bytesOf(fields, 'Key');
  const flags = fields.get('Flags');
  // Decoding invalid UTF-8 would give different keys the same name.
  const key = isUtf8(name) ? name.toString() : escapeBytes(name);
  return {
    key: scopeOf(fields) + key,
    value: bytesOf(fields, 'Value'),
    flags: typeof flags === 'bigint' ? flags : BigInt(0),
  };
}

function escapeBytes(name: Buffer): string {
  return name
    .toString('latin1')
    .replace(/[\x80-\xff]/g, byte => `\\x${byte.charCodeAt(0).toString(16)}`);
}

function isAddressable(fields: Fields): boolean {
  return isUtf8(bytesOf(fields, 'Key')) && scopeOf(fields) === '';
}

function digestFields(fields: Fields): RecordDigest {
  const content = [...fields].filter(
    ([name]) => !DERIVED_FIELDS.includes(name),
  );
  const isEphemeral =
    Boolean(fields.get('ExpirationTime')) ||
    String(fields.get('AuthMethod') ?? '') !== '';
  return {
    digest: sha256(canonical(new Map(content))),
    modifyIndex: modifyIndexOf(fields),
    ...(isEphemeral && { isEphemeral }),
  };
}

/**
 * Go writes maps in random order, and newer versions of Consul add fields. So
 * fields are sorted, and those with a zero value are omitted.
 */
function canonical(value: MsgpackValue): string {
  if (Buffer.isBuffer(value)) return value.toString('base64');
  if (Array.isArray(value)) {
    return value.map(item => `[${canonical(item)}]`).join('');
  }
  if (!(value instanceof Map)) return value ? `#${value}` : '';
  return [...value]
    .map(([name, field]) => [JSON.stringify(name), canonical(field)])
    .filter(([, field]) => field !== '')
    .map(([name, field]) => `{${name}${field}}`)
    .sort()
    .join('');
}

function modifyIndexOf(fields: Fields): number {
  return Number(fields.get('ModifyIndex') ?? 0);
}

function sha256(data: string | Uint8Array): string {
  return hash('sha256', data, 'base64');
}
