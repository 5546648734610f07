import {
  cut,
  emptied,
  outcome,
  overwritten,
  Sandbox,
  Server,
  which,
} from './__testUtils__/Sandbox';
import { REDIS } from './redis';

// The first server on PATH is tested, which may be Redis or Valkey.
const box = new Sandbox(REDIS, {
  'redis-server': which('redis-server'),
  'redis-cli': which('redis-cli'),
});

const CLIENT = 'redis-cli -s "$RUN/s"';
const server = (options: string, fill?: string): Server => ({
  start: `redis-server --port 0 --unixsocket "$RUN/s" --dir "$DIR" --databases 100 ${options}`,
  ping: `${CLIENT} info persistence | grep -q ^loading:0`,
  fill,
  write: `seq 1000000 | sed "s/.*/SET busy-$$-& private/" | ${CLIENT} 2>/dev/null`,
});
const AOF = '--appendonly yes --appendfsync always';
const RDB = '--save 1 1 --dbfilename app.rdb';
const FILL = `seq 1000 | sed 's/.*/SET kept-& private-value-&/' | ${CLIENT} -n 99`;
const REWRITE = `${CLIENT} bgrewriteaof
  while ${CLIENT} info persistence | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 0.1; done`;
const BASE = '$(echo appendonlydir/*.base.rdb)';
const INCREMENT = '$(echo appendonlydir/*.incr.aof)';

box.describe('Redis or Valkey (requires Redis)', () => {
  const dirs = { aof: '', rdb: '' };
  let written: number;
  beforeAll(async () => {
    dirs.aof = box.volume();
    dirs.rdb = box.volume();
    written = await box.crash(dirs.aof, server(AOF, `${FILL}; ${REWRITE}`));
    await box.crash(dirs.rdb, server(RDB, `${FILL}; ${CLIENT} save`));
  });

  it('passes copies of an AOF whose server was killed under writes', async () => {
    expect(
      await box.missedCopies(dirs.aof, server(AOF), 'keys', 1000 + written),
    ).toEqual([]);
  });

  it('passes copies of an RDB file whose server was killed while it saved', async () => {
    const saving = server(RDB, `${CLIENT} bgsave`);
    // An RDB file lacks the newest writes.
    expect(
      await box.missedCopies(
        dirs.rdb,
        { ...saving, isLossy: true },
        'keys',
        1000,
      ),
    ).toEqual([]);
  });

  it('counts no key in an empty database', async () => {
    const dir = box.volume();
    await box.crash(dir, {
      ...server(AOF),
      write: `${CLIENT} -r -1 -i 0.01 ping`,
    });
    expect(
      await box.checkChanged(dir, ':', { uid: process.getuid!() }),
    ).toEqual(outcome('passed', { keys: 0 }));
  });

  it.each([
    ['rdb', 'an empty directory', 'rm ./*', 'NoFiles'],
    ['rdb', 'an emptied file', emptied('app.rdb'), 'Damaged'],
    ['rdb', 'a cut file', cut('app.rdb', 9000), 'Damaged'],
    ['rdb', 'changed bytes', overwritten('app.rdb', 9000), 'Damaged'],
    [
      'rdb',
      'an unfinished first AOF',
      'mkdir appendonlydir; touch appendonlydir/temp-appendonly.aof.incr temp-1.rdb',
      'passed',
    ],
    [
      'rdb',
      "a later version's file",
      'printf REDIS0079 | dd of=app.rdb conv=notrunc',
      'NotOpened',
    ],
    ['aof', 'no manifest', 'rm appendonlydir/*.manifest', 'NoFiles'],
    [
      'aof',
      'an emptied manifest',
      emptied('$(echo appendonlydir/*.manifest)'),
      'Damaged',
    ],
    ['aof', 'an emptied base', emptied(BASE), 'Damaged'],
    ['aof', 'a cut base', cut(BASE, 9000), 'Damaged'],
    ['aof', 'a changed base', overwritten(BASE, 9000), 'Damaged'],
    ['aof', 'a lost increment', `rm ${INCREMENT}`, 'Damaged'],
    ['aof', 'a broken command', overwritten(INCREMENT, 0), 'Damaged'],
    [
      'aof',
      "a module's command",
      `printf '*1\\r\\n$5\\r\\nA.SET\\r\\n' >${INCREMENT}`,
      'NotOpened',
    ],
    ['aof', 'a cut increment, a limit', cut(INCREMENT, 100), 'passed'],
    [
      'aof',
      'a single AOF',
      `cat ${BASE} ${INCREMENT} >old.aof; rm -r appendonlydir`,
      'passed',
    ],
  ] as const)('%s: on %s', async (kind, _, change, code) => {
    expect(await box.checkChanged(dirs[kind], change)).toEqual(outcome(code));
  });
});
