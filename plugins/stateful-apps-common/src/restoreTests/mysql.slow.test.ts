import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { AddressInfo, createServer } from 'node:net';
import {
  cut,
  emptied,
  outcome,
  overwritten,
  Sandbox,
  Server,
  which,
} from './__testUtils__/Sandbox';
import { MYSQL } from './mysql';

// The first server on PATH is tested, which may be MySQL or MariaDB.
const mysqld = which('mysqld', 'mariadbd');
const box = new Sandbox(MYSQL, { mysqld, mysql: which('mysql', 'mariadb') });
const isMariaDb =
  !mysqld || /MariaDB/.test(`${execFileSync(mysqld, ['--version'])}`);

const OPTIONS = `--no-defaults --datadir="$DIR" --user=$(id -un) --innodb-buffer-pool-size=32M ${
  isMariaDb
    ? '--innodb-log-file-size=8M'
    : '--innodb-redo-log-capacity=8M --lower-case-table-names=1'
}`;
const INSTALL = isMariaDb
  ? `mariadb-install-db ${OPTIONS} --auth-root-authentication-method=normal --skip-test-db`
  : `mysqld ${OPTIONS} --initialize-insecure`;
const CLIENT = 'mysql --no-defaults -S "$RUN/s" -u root -N --unbuffered';
const server = (fill?: string): Server => ({
  start: `mysqld ${OPTIONS} --socket="$RUN/s" --skip-networking --skip-slave-start --loose-mysqlx=OFF \
    --performance-schema=OFF --log-bin=mysql-bin --server-id=7`,
  ping: `${CLIENT} -e 'SELECT 1'`,
  fill: fill && `${CLIENT} <<'SQL'\n${fill}\nSQL`,
  write: `yes "INSERT INTO app.busy (v) VALUES ('private'); SELECT 1;" | ${CLIENT}`,
});

const FILL = `CREATE DATABASE app; USE app;
  CREATE TABLE busy (id serial, v text);
  CREATE TABLE kept (id int PRIMARY KEY, v text);
  INSERT INTO kept WITH RECURSIVE s AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM s WHERE n < 900)
    SELECT n, REPEAT('private ', 40) FROM s;
  CREATE TABLE blobs (id int PRIMARY KEY, v longblob);
  INSERT INTO blobs VALUES (1, REPEAT('private ', 40000));
  CREATE TABLE old (id int, v text) ENGINE=MyISAM;
  INSERT INTO old SELECT * FROM kept;
  CREATE TABLE \`a \`\`b'; \\q\` (id int);
  CREATE VIEW seen AS SELECT * FROM kept;`;
const ROWS = 900 + 1 + 900;

box.describe('MySQL or MariaDB (requires MariaDB)', () => {
  let blank: string;
  let dir: string;
  let written: number;
  let calls = 0;
  const source = createServer(socket => {
    calls++;
    socket.destroy();
  });

  beforeAll(async () => {
    await once(source.listen(0, '127.0.0.1'), 'listening');
    const { port } = source.address() as AddressInfo;
    const replicate = isMariaDb
      ? `CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_PORT=${port}, MASTER_USER='a';`
      : `CHANGE REPLICATION SOURCE TO SOURCE_HOST='127.0.0.1', SOURCE_PORT=${port}, SOURCE_USER='a';`;
    blank = box.volume();
    box.sh(blank, INSTALL);
    dir = box.volume(blank);
    // After a crash, the redo log would repair the tables that were just filled.
    const { start, ping, fill } = server(`${FILL}${replicate} SHUTDOWN;`);
    box.sh(
      dir,
      `${start} & until ${ping}; do kill -0 $!; sleep 0.2; done\n${fill}\nwait`,
    );
    written = await box.crash(
      dir,
      server("INSERT INTO app.old VALUES (0, 'open');"),
    );
  });
  afterAll(() => source.close());

  it('passes copies of a replica with a binlog that was killed under writes, and dials no source', async () => {
    expect(
      await box.missedCopies(dir, server(), 'rows', ROWS + written),
    ).toEqual([]);
    expect(calls).toBe(0);
  });

  it('counts no table in a new database', async () => {
    expect(
      await box.checkChanged(blank, 'mkdir .in; mv ./* .in; mv .in data', {
        uid: process.getuid!(),
      }),
    ).toEqual(outcome('passed', { tables: 0, rows: 0 }));
  });

  it.each([
    ['an empty directory', 'rm -r ./*', 'NoFiles'],
    ['no redo log', 'rm -rf ib_logfile0 ./#innodb_redo', 'NoFiles'],
    [
      'a redo log of its own directory',
      'mkdir .a; mv ./* .a; mv .a data; mkdir log; mv data/ib_logfile0 log || mv data/#innodb_redo log',
      'passed',
    ],
    ['a binlog on another volume', 'rm mysql-bin.*', 'passed'],
    ['an emptied system tablespace', emptied('ibdata1'), 'Damaged'],
    ['a lost table', 'rm app/kept.ibd', 'Damaged'],
    ['an emptied table', emptied('app/kept.ibd'), 'Damaged'],
    ['a cut table', cut('app/kept.ibd', 16384 * 10), 'Damaged'],
    ['changed bytes', overwritten('app/kept.ibd', 16384 * 8 + 5000), 'Damaged'],
    [
      'a changed BLOB',
      overwritten('app/blobs.ibd', 16384 * 8 + 5000),
      'Damaged',
    ],
    [
      'an emptied table that was being written',
      emptied('app/busy.ibd'),
      'Damaged',
    ],
    ['a cut MyISAM table that was open', cut('app/old.MYD', 5000), 'NotOpened'],
    [
      'changed bytes in MyISAM, a limit',
      overwritten('app/old.MYD', 100),
      'passed',
    ],
  ])('on %s', async (_, change, code) => {
    expect(await box.checkChanged(dir, change)).toEqual(outcome(code));
  });
});
