import {
  DEFAULT_KEY_LIMITS,
  operationBytes,
} from '@stateful-apps/backstage-plugin-common/internal';
import { KeyWrite, RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';
import { runInServer } from './servers';

/** Consul's limit for one transaction. */
const MAX_OPERATIONS = 64;

interface Changes {
  keys: Iterable<KeyWrite> | AsyncIterable<KeyWrite>;
  deletes: Iterable<string>;
}

/** Splits changes into as few transactions as Consul's limits allow. A key that exceeds them is alone. */
export async function* inTransactions(
  changes: Changes,
  { transactionBytes } = DEFAULT_KEY_LIMITS,
): AsyncGenerator<{ keys: KeyWrite[]; deletes: string[] }> {
  let keys: KeyWrite[] = [];
  let deletes: string[] = [];
  let bytes = 0;
  function* reserve(size: number) {
    const count = keys.length + deletes.length;
    if (
      count === MAX_OPERATIONS ||
      (count && bytes + size > transactionBytes)
    ) {
      yield { keys, deletes };
      [keys, deletes, bytes] = [[], [], 0];
    }
    bytes += size;
  }
  for await (const { key, value, flags } of changes.keys) {
    yield* reserve(operationBytes(key, value.length));
    keys.push({ key, value, flags });
  }
  for (const key of changes.deletes) {
    yield* reserve(operationBytes(key));
    deletes.push(key);
  }
  if (bytes > 0) yield { keys, deletes };
}

/** Sets and deletes any number of keys. The whole is not atomic, but repeating it is safe. */
export async function writeKeys(
  context: ActionContext,
  target: RepairTarget,
  changes: Changes,
): Promise<void> {
  for await (const batch of inTransactions(changes)) {
    await runInServer(context, target, { command: 'write-keys', ...batch });
  }
}
