import { InputError } from '@backstage/errors';
import {
  KeySelection,
  RecordDigest,
  SnapshotDigest,
} from '@stateful-apps/backstage-plugin-common';
import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import { readState } from './archive';
import {
  bytesOf,
  decode,
  endOfValue,
  Fields,
  fieldsOf,
  MsgpackError,
  MsgpackValue,
  text,
} from './msgpack';
import { RecordReader, registrationOf, StateRecord } from './records';

export interface SnapshotKey {
  key: string;
  /** Empty for a key without a value: Consul does not distinguish null from empty. */
  value: Uint8Array;
  flags: bigint;
}

/** Digests stay in memory, so their number and their names are limited. */
const MAX_DIGESTS = 1_000_000;
const MAX_NAME_CHARACTERS = 128 * 1024 ** 2;

/** Consul derives these from the Raft log or from the other fields. */
const DERIVED_FIELDS = ['CreateIndex', 'ModifyIndex', 'Hash'];

/**
 * Digests the keys, tokens, policies and config entries of a snapshot. With a
 * selection, only the selected keys are digested. Counts cover all records.
 *
 * @param onKey - Sees each selected key. Its value is a view of a larger buffer.
 */
export async function digestSnapshot(
  bytes: AsyncIterable<Uint8Array>,
  selection?: KeySelection,
  onKey?: (key: SnapshotKey, digest: string) => void,
): Promise<SnapshotDigest> {
  const isSelected = selector(selection);
  const records: SnapshotDigest['records'] = {
    keys: new Map(),
    tokens: new Map(),
    policies: new Map(),
    configEntries: new Map(),
  };
  const tombstones = new Map<string, number>();
  const nodes = new Map<string, SnapshotDigest['nodes'][number]>();
  let size = 0;
  let characters = 0;
  function keep<T>(map: Map<string, T>, name: string, value: T): void {
    characters += name.length;
    if (++size > MAX_DIGESTS || characters > MAX_NAME_CHARACTERS) {
      throw new InputError(
        'The snapshot is too large to compare: the limit is 1,000,000 records and 128 MiB of names. Select a key prefix.',
      );
    }
    map.set(name, value);
  }

  const batches = readRecords(bytes, record => {
    const { type, buffer, at } = record;
    if (type === 'nodes' || type === 'services') {
      const node = registrationOf(record)?.node;
      if (node && (type === 'nodes' || node.isServer)) {
        keep(nodes, node.name, node);
      }
    } else if (type === 'keys') {
      const fields = fieldsOf(decode(buffer, at));
      const key = keyOf(fields);
      if (!isSelected(key.key)) return;
      const digest = sha256(key.value) + (key.flags || '');
      onKey?.(key, digest);
      keep(records.keys, key.key, {
        digest,
        modifyIndex: modifyIndexOf(fields),
      });
    } else if (type === 'tombstones') {
      const fields = fieldsOf(decode(buffer, at));
      const { key } = keyOf(fields);
      // The tombstone of a recursive delete is a prefix of the selected keys.
      const prefix = selection?.prefix ?? '';
      if (key.startsWith(prefix) || prefix.startsWith(key)) {
        keep(tombstones, key, modifyIndexOf(fields));
      }
    } else if (!selection && (type === 'tokens' || type === 'policies')) {
      const fields = fieldsOf(decode(buffer, at));
      const id = text(fields, type === 'tokens' ? 'AccessorID' : 'ID');
      keep(records[type], id, digestFields(fields));
    } else if (!selection && type === 'configEntries') {
      const { kind, fields } = configEntryOf(decode(buffer, at));
      const name = `${scopeOf(fields)}${kind}/${text(fields, 'Name') || kind}`;
      keep(records[type], name, digestFields(fields));
    }
  });
  for (;;) {
    const next = await batches.next();
    if (next.done) {
      return { ...next.value, records, tombstones, nodes: [...nodes.values()] };
    }
  }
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
    if (!Buffer.from(key).equals(bytesOf(fields, 'Key'))) {
      throw new InputError(
        `The key ${JSON.stringify(
          key,
        )} cannot be restored alone, because its name is not UTF-8 or it belongs to an Enterprise namespace. Restore the whole backup.`,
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

/** Enterprise allows the same name in each partition and namespace. */
function scopeOf(fields: Fields): string {
  const partition = text(fields, 'Partition') || 'default';
  const namespace = text(fields, 'Namespace') || 'default';
  const scope = `[${partition}/${namespace}] `;
  return scope === '[default/default] ' ? '' : scope;
}

/** The record is a string that holds two msgpack values: the kind, and a request with the entry. */
function configEntryOf(record: MsgpackValue): { kind: string; fields: Fields } {
  if (!Buffer.isBuffer(record)) {
    throw new MsgpackError('a config entry has an unknown layout');
  }
  const kind = String(decode(record));
  const entry = fieldsOf(decode(record, endOfValue(record, 0))).get('Entry');
  // Some kinds, such as proxy-defaults, wrap the entry in a string again.
  return {
    kind,
    fields: fieldsOf(Buffer.isBuffer(entry) ? decode(entry) : entry),
  };
}

function digestFields(fields: Fields): RecordDigest {
  const content = [...fields].filter(
    ([name]) => !DERIVED_FIELDS.includes(name),
  );
  const isEphemeral =
    Boolean(fields.get('ExpirationTime')) || text(fields, 'AuthMethod') !== '';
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
