import { SnapshotSummary } from '../types';
import { readState } from './archive';
import { decode, fieldsOf, MsgpackError, text } from './msgpack';
import { RecordReader, registrationOf, StateRecord } from './records';
import { StateCheck } from './StateCheck';

type Origin = Pick<
  SnapshotSummary,
  'version' | 'edition' | 'datacenter' | 'clusterId'
>;

/**
 * Reads a snapshot to its end, verifies it and counts its records.
 *
 * @param options - `isUpload` also checks the structure of `state.bin`. What Consul has just sent needs no such check.
 * @throws InvalidSnapshotError, or the error of `bytes`.
 */
export async function inspectSnapshot(
  bytes: AsyncIterable<Uint8Array>,
  { isUpload = false } = {},
): Promise<SnapshotSummary> {
  const state = readState(bytes, isUpload ? new StateCheck() : undefined);
  let reader: RecordReader | undefined = new RecordReader();
  const origin: Origin = {};
  for (;;) {
    const next = await state.next();
    try {
      const records = next.done ? reader?.end() : reader?.push(next.value);
      for (const record of records ?? []) noteOrigin(origin, record);
    } catch (error) {
      if (!(error instanceof MsgpackError)) throw error;
      // The layout is internal to Consul, so a backup must not depend on it.
      reader = undefined;
    }
    if (next.done) {
      return {
        ...next.value,
        ...origin,
        ...(reader && { counts: reader.counts }),
      };
    }
  }
}

/** `meta.json` lacks these facts, but the CA's configuration and the servers' entries in the catalog have them. */
function noteOrigin(origin: Origin, record: StateRecord): void {
  if (record.type === 'enterprise') origin.edition = 'enterprise';
  if (record.type === 'caConfig') {
    const id = text(fieldsOf(decode(record.buffer, record.at)), 'ClusterID');
    // As a server reports it in `TrustDomain`.
    if (/^[\w-]{1,64}$/.test(id))
      origin.clusterId = `${id.toLowerCase()}.consul`;
  }
  if (record.type !== 'services') return;
  const server = registrationOf(record);
  if (!server?.node.isServer) return;
  if (/^[\w-]{1,128}$/.test(server.datacenter)) {
    origin.datacenter = server.datacenter;
  }
  if (server.version.includes('+ent')) origin.edition = 'enterprise';
  const [version] = /^\d{1,4}\.\d{1,4}\.\d{1,4}/.exec(server.version) ?? [];
  const highest = origin.version ?? '';
  if (version && version.localeCompare(highest, 'en', { numeric: true }) > 0) {
    origin.version = version;
  }
}
