import { execFileSync, spawnSync } from 'node:child_process';
import {
  chownSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isStopping, startChild, stopChild } from '../lib/children.mjs';
import { freePort } from '../lib/ports.mjs';
import { Problem } from '../lib/Problem.mjs';
import { runQuietly } from '../lib/runQuietly.mjs';
import { waitFor } from '../lib/waitFor.mjs';

/** Debian installs each version in a subfolder of this one. */
const VERSIONS = '/usr/lib/postgresql';

function newestVersion() {
  if (!existsSync(VERSIONS)) return undefined;
  return readdirSync(VERSIONS)
    .filter(version => existsSync(join(VERSIONS, version, 'bin', 'initdb')))
    .sort((one, other) => Number(other) - Number(one))[0];
}

/** PostgreSQL does not run as root. */
function identity() {
  if (process.getuid() !== 0) return {};
  const id = flag => Number(execFileSync('id', [flag, 'postgres']));
  return { uid: id('-u'), gid: id('-g') };
}

/** Creates an empty data directory, independent of the installed locales. */
function initialize(initdb, data, options) {
  return runQuietly(
    initdb,
    [
      ...['-D', data, '-A', 'trust', '-U', 'postgres', '--no-sync'],
      ...['--no-locale', '--encoding=UTF8'],
    ],
    options,
    'PostgreSQL could not create its data directory',
  );
}

/**
 * @param {import('node:child_process').ChildProcess} server
 * @param {string} isReady - The path of `pg_isready`.
 * @param {number} port
 */
async function untilReady(server, isReady, port) {
  for (;;) {
    const { status, error } = spawnSync(isReady, [
      '-h',
      '127.0.0.1',
      '-p',
      port,
    ]);
    if (error) throw error;
    if (status === 0) return;
    const hasExited = server.exitCode !== null || server.signalCode !== null;
    if (hasExited && !isStopping()) {
      throw new Problem(
        'PostgreSQL did not start. The tests need it to accept connections on loopback.',
      );
    }
    await sleep(200);
  }
}

/**
 * Starts an empty PostgreSQL on loopback, for tests that run on every supported
 * database. Returns their environment variables and a `stop` function, or
 * `undefined` if PostgreSQL is not installed.
 */
export async function startPostgres() {
  const version = newestVersion();
  if (!version) return undefined;
  const bin = name => join(VERSIONS, version, 'bin', name);
  const folder = mkdtempSync(join(tmpdir(), 'stateful-apps-postgres-'));
  const remove = () => rmSync(folder, { recursive: true, force: true });
  // Also cleans up after Ctrl-C.
  process.once('exit', remove);
  const user = identity();
  if (user.uid) chownSync(folder, user.uid, user.gid);
  const data = join(folder, 'data');
  await initialize(bin('initdb'), data, { ...user, cwd: folder });
  const port = await freePort();
  const settings = {
    port,
    listen_addresses: '127.0.0.1',
    unix_socket_directories: folder,
    max_connections: 200,
    fsync: 'off',
  };
  const child = startChild(
    bin('postgres'),
    [
      ...['-D', data],
      ...Object.entries(settings).flatMap(([name, value]) => [
        '-c',
        `${name}=${value}`,
      ]),
    ],
    { ...user, cwd: folder, stdio: 'ignore' },
  );
  await waitFor({ PostgreSQL: untilReady(child, bin('pg_isready'), port) });
  const variable = `BACKSTAGE_TEST_DATABASE_POSTGRES${version}_CONNECTION_STRING`;
  return {
    env: { [variable]: `postgresql://postgres@127.0.0.1:${port}/postgres` },
    async stop() {
      await stopChild(child);
      remove();
    },
  };
}
