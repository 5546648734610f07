import { KeyWrite, RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';
import { runInServer } from './servers';

/** Consul's default limits for one transaction. */
const MAX_OPERATIONS = 64;
const MAX_BYTES = 512 * 1024;

/** More than the JSON around one operation's key and value. */
const OVERHEAD_BYTES = 96;

interface Changes {
  keys: KeyWrite[];
  deletes: string[];
}

/**
 * Sets and deletes any number of keys, in as few transactions as Consul's
 * limits allow. The whole is not atomic, but repeating it is safe.
 */
export async function writeKeys(
  context: ActionContext,
  target: RepairTarget,
  changes: { keys: Iterable<KeyWrite>; deletes: Iterable<string> },
): Promise<void> {
  let batch: Changes = { keys: [], deletes: [] };
  let bytes = 0;
  const flush = async () => {
    if (bytes === 0) return;
    await runInServer(context, target, { command: 'write-keys', ...batch });
    batch = { keys: [], deletes: [] };
    bytes = 0;
  };
  const reserve = async (key: string, value = '') => {
    const size =
      Buffer.byteLength(JSON.stringify(key)) + value.length + OVERHEAD_BYTES;
    const isFull = batch.keys.length + batch.deletes.length === MAX_OPERATIONS;
    if (isFull || bytes + size > MAX_BYTES) await flush();
    bytes += size;
  };
  for (const { key, value, flags } of changes.keys) {
    await reserve(key, value);
    batch.keys.push({ key, value, flags });
  }
  for (const key of changes.deletes) {
    await reserve(key);
    batch.deletes.push(key);
  }
  await flush();
}
