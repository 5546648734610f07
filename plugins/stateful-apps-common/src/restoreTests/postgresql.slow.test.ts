import { existsSync, globSync, realpathSync } from 'node:fs';
import {
  cut,
  emptied,
  IS_ROOT,
  outcome,
  overwritten,
  Sandbox,
  Server,
  which,
} from './__testUtils__/Sandbox';
import { POSTGRESQL } from './postgresql';

const [debian] = globSync('/usr/lib/postgresql/*/bin/initdb');
const onPath = which('initdb');
const initdb = onPath ? realpathSync(onPath) : debian;
const bin = initdb?.replace(/\/initdb$/, '');
const box = new Sandbox(POSTGRESQL, {
  initdb,
  psql: bin && `${bin}/psql`,
  // The script must find Debian's program itself, which is not on PATH.
  ...(initdb !== debian && { postgres: `${bin}/postgres` }),
});

const PSQL = 'psql -h "$RUN" -qAt -v ON_ERROR_STOP=1';
const server = (fill?: string): Server => ({
  start: `${bin}/postgres -D "$DIR" -k "$RUN" -c listen_addresses= -c autovacuum=off \
    -c dynamic_shared_memory_type=mmap -c max_prepared_transactions=2 -c wal_level=logical`,
  ping: `${PSQL} postgres -c 'SELECT 1'`,
  fill: fill && `${PSQL} postgres <<'SQL'\n${fill}\nSQL`,
  write: `yes "INSERT INTO busy (v) VALUES ('private') RETURNING 1;" | ${PSQL} postgres`,
});

const table = (name: string, key = '') =>
  `CREATE TABLE ${name} (id int ${key}, v text);
  INSERT INTO ${name} SELECT n, 'private ' || repeat('x', 99) FROM generate_series(1, 2000) n;`;
const TABLES = [
  'indexed',
  'indexed_pkey',
  'fresh',
  'analyzed',
  'vacuumed',
  'tiny',
  'grown',
] as const;
const FILL = `
  CREATE TABLE busy (id serial PRIMARY KEY, v text);
  ${table('indexed', 'PRIMARY KEY')} ${table('fresh')}
  ${table('analyzed')} ANALYZE analyzed;
  ${table('vacuumed')} VACUUM vacuumed;
  ${table('grown', 'PRIMARY KEY')}
  CREATE TABLE tiny AS SELECT 1 AS id;
  CREATE TABLE toasted AS SELECT string_agg(md5(n::text), '') AS v FROM generate_series(1, 3000) n;
  ${table('truncated')} VACUUM ANALYZE truncated; TRUNCATE truncated;
  ${table('shortened')} VACUUM ANALYZE shortened; DELETE FROM shortened WHERE id > 100; VACUUM shortened;
  ${table('unlogged')} ALTER TABLE unlogged SET UNLOGGED; VACUUM ANALYZE unlogged;
  CREATE MATERIALIZED VIEW unfilled AS SELECT 1 WITH NO DATA;
  CREATE TABLE parted (r int) PARTITION BY LIST (r);
  CREATE TABLE "a 'part' %" PARTITION OF parted DEFAULT;
  SELECT pg_create_logical_replication_slot('slot', 'pgoutput');
  BEGIN; INSERT INTO tiny VALUES (2); PREPARE TRANSACTION 'open';
  COPY (SELECT relname || ' ' || pg_relation_filepath(oid) FROM pg_class WHERE relname IN ('${TABLES.join("','")}')
    UNION SELECT 'toast ' || pg_relation_filepath(reltoastrelid) FROM pg_class WHERE relname = 'toasted'
  ) TO PROGRAM 'cat >../files';
  CREATE DATABASE "-other db";
  \\c "-other db"
  ${table('other')}
  CHECKPOINT;
  \\c postgres
  INSERT INTO grown VALUES (0, repeat('x', 1500));`;
const ROWS = 6 * 2000 + 1 + 1 + 100;

/** The path of a table's file, for a shell. */
const file = (name: (typeof TABLES)[number] | 'toast') =>
  `$(sed -n 's/^${name} //p' "$RUN/files")`;

box.describe('PostgreSQL (requires PostgreSQL)', () => {
  let blank: string;
  let dir: string;
  let written: number;
  beforeAll(async () => {
    blank = box.volume();
    box.sh(
      blank,
      'initdb --data-checksums --no-sync --auth=trust --wal-segsize=1 .',
    );
    dir = box.volume(blank);
    written = await box.crash(dir, server(FILL));
  });
  // A killed server leaves its System V segment.
  afterAll(() => box.sh(dir, `ipcrm -m $(sed -n '7s/.* //p' postmaster.pid)`));

  it('passes copies of a server that was killed under writes', async () => {
    expect(
      await box.missedCopies(dir, server(), 'rows', ROWS + written),
    ).toEqual([]);
  });

  it('counts no table in a new database', async () => {
    expect(await box.checkChanged(blank, ':')).toEqual(
      outcome('passed', { tables: 0, rows: 0 }),
    );
  });

  it("passes a standby below fsGroup's modes, and runs none of its commands", async () => {
    const settings = `archive_mode = always
      archive_command = 'touch $RUN/trace'
      restore_command = 'touch $RUN/trace; false'
      recovery_end_command = 'touch $RUN/trace'
      shared_preload_libraries = 'absent'`;
    const change = `echo "${settings}" | tee -a postgresql.conf postgresql.auto.conf
      for wal in pg_wal/0*; do touch pg_wal/archive_status/\${wal#*/}.ready; done
      touch standby.signal; mkdir -p .in/pgroot/data; mv * .in/pgroot/data; mv .in/pgroot .; chmod -R g+rwX .`;
    expect(await box.checkChanged(dir, change)).toEqual(outcome('passed'));
    expect(existsSync(`${dir}/../trace`)).toBe(false);
  });

  it.each([
    ['an empty directory', 'rm -r ./*', 'NoFiles'],
    ['a lost PG_VERSION', 'rm PG_VERSION', 'NoFiles'],
    ['an emptied control file', emptied('global/pg_control'), 'Damaged'],
    ['a changed control file', overwritten('global/pg_control', 40), 'Damaged'],
    ['no WAL', 'rm pg_wal/0*', 'Damaged'],
    ['a lost table', `rm ${file('fresh')}`, 'Damaged'],
    ['changed bytes', overwritten(file('fresh'), 16000), 'Damaged'],
    ['changed TOAST data', overwritten(file('toast'), 16000), 'Damaged'],
    ['cut TOAST data', cut(file('toast'), 8192), 'Damaged'],
    [
      'a cut table that the WAL extends again',
      cut(file('grown'), 8192),
      'Damaged',
    ],
    [
      'blank pages',
      `dd if=/dev/zero of=${file('fresh')} bs=8192 count=2 conv=notrunc; ${cut(file('fresh'), '+0')}`,
      'Damaged',
    ],
    ['an emptied index', emptied(file('indexed_pkey')), 'Damaged'],
    [
      'an unreadable directory',
      'mkdir data; chmod 0 data; rm -r global base pg_wal',
      'NoAccess',
    ],
    [
      'WAL on another volume',
      'rm -r pg_wal; ln -s /absent pg_wal',
      'NotOpened',
    ],
    [
      'an emptied table of one page without an index or statistics, a limit',
      emptied(file('tiny')),
      'passed',
    ],
  ])('on %s', async (_, change, code) => {
    expect(await box.checkChanged(dir, change)).toEqual(outcome(code));
  });

  describe.each(['indexed', 'fresh', 'analyzed', 'vacuumed'] as const)(
    'the table that is %s',
    name => {
      it.each([0, 8192 * 10, 8192 * 10 + 100])(
        'fails if cut to %i bytes',
        async bytes => {
          expect(await box.checkChanged(dir, cut(file(name), bytes))).toEqual(
            outcome('Damaged'),
          );
        },
      );
    },
  );

  (IS_ROOT ? describe : describe.skip)('other users (requires root)', () => {
    it.each([false, true])(
      'becomes the owner from root, with BusyBox: %s',
      async isBusyBox => {
        expect(await box.checkChanged(dir, ':', { uid: 0, isBusyBox })).toEqual(
          outcome('passed'),
        );
      },
    );

    it('reads the files of another user', async () => {
      expect(
        await box.checkChanged(dir, 'chmod -R a+rwX .', { uid: 1 }),
      ).toEqual(outcome('passed'));
    });

    it('does not fail files that it may not read', async () => {
      expect(await box.checkChanged(dir, ':', { uid: 1 })).toEqual(
        outcome('NoAccess'),
      );
    });
  });
});
