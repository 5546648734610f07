import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { randomBytes, randomUUID } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { storeError } from '../consulBackups/repository/BackupFiles';

/** Writes, reads back and deletes a small file. Throws an error that has the fix. */
export async function checkStore(
  store: BackupStore,
  signal: AbortSignal,
): Promise<void> {
  // Not the path of a backup, so scans of the store ignore a leftover file.
  const path = `setup-check-${randomUUID()}`;
  const content = randomBytes(1024);
  const failedTo = (action: string) => (error: unknown) => {
    throw storeError(store, action, error);
  };
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield content;
  }
  async function readBack(): Promise<void> {
    if (!content.equals(await buffer(store.read(path, { signal })))) {
      throw new Error('the file differs from what was written');
    }
  }
  try {
    await store.write(path, chunks(), { signal }).catch(failedTo('write to'));
    await readBack().catch(failedTo('read back from'));
  } catch (error) {
    // The first error is the cause, so a failed cleanup must not replace it.
    await store.delete(path).catch(() => {});
    throw error;
  }
  await store.delete(path).catch(failedTo(`delete ${path} from`));
}
