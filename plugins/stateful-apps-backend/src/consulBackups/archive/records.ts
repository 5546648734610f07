import { SnapshotCounts } from '@stateful-apps/backstage-plugin-common';
import {
  decode,
  endOfValue,
  fieldsOf,
  isMap,
  MsgpackError,
  text,
} from './msgpack';

/** One record of `state.bin`: a type byte, then the msgpack value at `at`. */
export interface StateRecord {
  /** The name under which `SnapshotCounts` lists the type. */
  type: string;
  buffer: Buffer;
  at: number;
}

/** Consul's message types. Type 0 is a node, a service or a check. */
const TYPES: Record<number, string> = {
  2: 'keys',
  3: 'sessions',
  5: 'tombstones',
  6: 'coordinates',
  7: 'preparedQueries',
  9: 'autopilot',
  12: 'intentions',
  13: 'caRoots',
  14: 'caProviderStates',
  15: 'caConfig',
  16: 'indexes',
  17: 'tokens',
  19: 'policies',
  22: 'configEntries',
  23: 'roles',
  25: 'bindingRules',
  27: 'authMethods',
  29: 'chunkingState',
  30: 'federationStates',
  31: 'systemMetadata',
  32: 'virtualIps',
  33: 'freeVirtualIps',
  34: 'serviceNames',
  35: 'peerings',
  38: 'peeringTrustBundles',
  40: 'peeringSecrets',
  42: 'resources',
};
const FIRST_ENTERPRISE_TYPE = 64;

/** Consul limits a value to 512 KiB by default. */
const MAX_RECORD_MIB = 16;
const MAX_RECORD_BYTES = MAX_RECORD_MIB * 1024 ** 2;

/** Splits the chunks of `state.bin` into records and counts them. Throws `MsgpackError`. */
export class RecordReader {
  readonly counts: SnapshotCounts = {
    keys: 0,
    tokens: 0,
    policies: 0,
    configEntries: 0,
  };
  #pending: Buffer[] = [];
  #pendingBytes = 0;
  #retryAt = 0;
  #hasHeader = false;

  push(chunk: Buffer): StateRecord[] {
    this.#pending.push(chunk);
    this.#pendingBytes += chunk.length;
    return this.#pendingBytes < this.#retryAt ? [] : this.#split();
  }

  end(): StateRecord[] {
    const records = this.#split();
    if (this.#pendingBytes > 0 || !this.#hasHeader) {
      throw new MsgpackError('the last record is incomplete');
    }
    return records;
  }

  #split(): StateRecord[] {
    const buffer = Buffer.concat(this.#pending);
    const records: StateRecord[] = [];
    let start = 0;
    while (start < buffer.length) {
      const at = this.#hasHeader ? start + 1 : start;
      if (!this.#hasHeader && !isMap(buffer, at)) {
        throw new MsgpackError('it does not start with a msgpack header');
      }
      const end = endOfValue(buffer, at);
      if (Math.min(end, buffer.length) - start > MAX_RECORD_BYTES) {
        throw new MsgpackError(`a record exceeds ${MAX_RECORD_MIB} MiB`);
      }
      if (end === Infinity) break;
      if (this.#hasHeader) {
        const type = typeName(buffer, start);
        this.counts[type] = (this.counts[type] ?? 0) + 1;
        records.push({ type, buffer, at });
      }
      this.#hasHeader = true;
      start = end;
    }
    this.#pending = [buffer.subarray(start)];
    this.#pendingBytes = buffer.length - start;
    // Doubling keeps the rescans of a large record linear in its size.
    this.#retryAt = Math.min(2 * this.#pendingBytes, MAX_RECORD_BYTES + 1);
    return records;
  }
}

function typeName(buffer: Buffer, start: number): string {
  const type = buffer[start];
  if (type >= FIRST_ENTERPRISE_TYPE) return 'enterprise';
  if (type !== 0) return TYPES[type] ?? `type${type}`;
  const registration = fieldsOf(decode(buffer, start + 1));
  if (registration.get('Service')) return 'services';
  return registration.get('Check') ? 'checks' : 'nodes';
}

/** Reads a node or service record. Returns nothing for one imported from a peered cluster. */
export function registrationOf({ buffer, at }: StateRecord) {
  const fields = fieldsOf(decode(buffer, at));
  if (text(fields, 'PeerName')) return undefined;
  const service = fieldsOf(fields.get('Service') ?? new Map());
  // The leader registers each server as an instance of the service "consul".
  const isServer = text(service, 'Service') === 'consul';
  const meta = fieldsOf(service.get('Meta') ?? new Map());
  return {
    node: {
      id: text(fields, 'ID'),
      name: text(fields, 'Node'),
      address: text(fields, 'Address'),
      isServer,
    },
    datacenter: text(fields, 'Datacenter'),
    version: isServer ? text(meta, 'version') : '',
  };
}
