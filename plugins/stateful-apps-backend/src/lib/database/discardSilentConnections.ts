import { Knex } from 'knex';
import { Socket } from 'node:net';
import { Clock } from '../clock';

const SILENCE_MS = 20_000;
/** A migration, or deleting gigabytes of repair backups, sends nothing until it is done. */
const LONG_SILENCE_MS = 5 * 60_000;
const CHECK_MS = 5_000;

/** A `pg` client in knex's pool. */
interface Connection {
  __knexUid: string;
  readyForQuery: boolean;
  connection: { stream: Socket };
}

/**
 * Closes PostgreSQL connections that stop answering, as after a failover. Their
 * queries fail, and the pool opens new ones. pg's `query_timeout` would return
 * the dead connection to the pool.
 *
 * @returns a function that ends the checks. With `force`, it closes all connections.
 */
export function discardSilentConnections(
  knex: Knex,
  clock: Clock,
): (options?: { force: boolean }) => void {
  if (knex.client.driverName !== 'pg') return () => {};
  const open = new Map<
    string,
    {
      client: Connection;
      bytes: number;
      silentMs: number;
      limitMs: number;
      isFree?: boolean;
    }
  >();
  const close = ({ connection }: Connection): void => {
    connection.stream.destroy(
      new Error('Connection terminated, because the database did not respond.'),
    );
  };
  const onAcquire = (_: number, client: Connection) =>
    open.set(client.__knexUid, {
      client,
      bytes: 0,
      silentMs: 0,
      limitMs: SILENCE_MS,
    });
  const onRelease = ({ __knexUid }: Connection) => {
    const entry = open.get(__knexUid);
    if (entry) entry.isFree = true;
  };
  const onQuery = ({ __knexUid, sql }: { __knexUid: string; sql: string }) => {
    const entry = open.get(__knexUid);
    if (entry)
      entry.limitMs = /^(delete|alter|create) /i.test(sql)
        ? LONG_SILENCE_MS
        : SILENCE_MS;
  };
  const { pool } = knex.client;
  pool.on('acquireSuccess', onAcquire);
  pool.on('release', onRelease);
  knex.on('query', onQuery);

  let cancel = clock.after(CHECK_MS, check);
  function check(): void {
    cancel = clock.after(CHECK_MS, check);
    for (const [uid, entry] of open) {
      const { client } = entry;
      const { bytesRead, bytesWritten, destroyed } = client.connection.stream;
      const bytes = bytesRead + bytesWritten;
      // Checks are counted, so time in which this process was frozen is not.
      entry.silentMs =
        client.readyForQuery || bytes !== entry.bytes
          ? 0
          : entry.silentMs + CHECK_MS;
      entry.bytes = bytes;
      if (destroyed) open.delete(uid);
      else if (entry.silentMs >= entry.limitMs) {
        close(client);
        // Idle connections lead to the same server, and each would cost another deadline.
        for (const other of open.values())
          if (other.isFree) close(other.client);
      }
    }
  }
  return options => {
    cancel();
    pool.removeListener('acquireSuccess', onAcquire);
    pool.removeListener('release', onRelease);
    knex.removeListener('query', onQuery);
    if (options?.force) for (const { client } of open.values()) close(client);
  };
}
