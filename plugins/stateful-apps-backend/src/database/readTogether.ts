import DataLoader from 'dataloader';

/** Of so many apps the rows are parsed at a stretch. */
const MOST = 50;

/**
 * Reads together what is asked for at the same time: at the start there is
 * something to read for each app. Nothing is cached.
 *
 * @param readAll - answers with one value for each key, in their order. What it
 *   throws is thrown for each of them.
 */
export function readTogether<Key, Value>(
  readAll: (keys: readonly Key[]) => Promise<Value[]>,
): (key: Key) => Promise<Value> {
  const loader = new DataLoader(readAll, { cache: false, maxBatchSize: MOST });
  return key => loader.load(key);
}
