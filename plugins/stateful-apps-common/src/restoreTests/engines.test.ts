import { KNOWN_IMAGES } from '../kubernetes/detect/knownImages';
import { TEST_ENGINES } from './engines';
import { TestEnd } from './TestEngine';

const { etcd, postgresql, files } = TEST_ENGINES;
const SCRIPTED = Object.entries(TEST_ENGINES).filter(([id]) => id !== 'etcd');
const end = (given: Partial<TestEnd>): TestEnd => ({
  exitCode: 1,
  log: '',
  ...given,
});

it('has an engine for each database, and none for a Sentinel', () => {
  const names = new Set([...KNOWN_IMAGES.map(it => it.name), 'patroni']);
  const matches = Object.entries(TEST_ENGINES).map(([id, { apps }]) => [
    id,
    [...names].filter(name => apps.test(name)),
  ]);
  expect(Object.fromEntries(matches)).toEqual({
    postgresql: ['PostgreSQL', 'patroni'],
    mysql: ['MySQL', 'MariaDB', 'MariaDB Galera'],
    redis: ['Redis', 'Valkey'],
    mongodb: ['MongoDB'],
    etcd: ['etcd'],
    files: [],
  });
});

describe.each(SCRIPTED)('the script of %s', (_, engine) => {
  const [, , script] = engine.command({ data: [], scratch: '', result: '' });

  it('gets the paths only as arguments', () => {
    expect(
      engine.command({ data: ["/a'; b", '/c'], scratch: '/s', result: '/r' }),
    ).toEqual([...['sh', '-c', script, 'sh'], ...['/r', '/s', "/a'; b", '/c']]);
  });

  it('has nothing that Kubernetes rewrites', () => {
    expect(script).not.toMatch(/\$\$|\$\([\w.-]*\)/);
  });
});

describe("a script's end", () => {
  const message = 'Passed tables=2 rows=30 open=0.\n';

  it('passes with its counts', () => {
    expect(postgresql.read(end({ exitCode: 0, message }))).toEqual({
      state: 'passed',
      counts: { tables: 2, rows: 30 },
      openSeconds: 0,
    });
  });

  it('has no result if its message is cut off anywhere', () => {
    for (let length = 0; length < message.trim().length; length++) {
      const part = message.slice(0, length);
      expect(postgresql.read(end({ exitCode: 0, message: part }))).toEqual({
        state: 'not-tested',
        code: 'NoResult',
      });
    }
  });

  it.each<[Partial<TestEnd>, string, string]>([
    [{ message: 'Damaged.\n' }, 'failed', 'Damaged'],
    [{ message: 'NoFiles.\n' }, 'failed', 'NoFiles'],
    [{ message: 'NoAccess.\n' }, 'not-tested', 'NoAccess'],
    [{ exitCode: 0 }, 'not-tested', 'NoResult'],
    [{ message }, 'not-tested', 'NoResult'],
    [{ exitCode: 137, log: 'Damaged.' }, 'not-tested', 'NoResult'],
    [{ message: 'Damaged.', reason: 'OOMKilled' }, 'not-tested', 'OutOfMemory'],
    [
      {
        exitCode: 128,
        reason: 'StartError',
        message: 'exec: "sh": executable file not found in $PATH',
      },
      'not-tested',
      'NoProgram',
    ],
    [
      { exitCode: 128, reason: 'StartError', message: 'error mounting "/a"' },
      'not-tested',
      'NoResult',
    ],
  ])('%j is %s with %s', (given, state, code) => {
    expect(postgresql.read(end(given))).toEqual({ state, code });
  });

  it("does not pass with another engine's counts", () => {
    expect(files.read(end({ exitCode: 0, message })).state).toBe('not-tested');
  });
});

describe("etcdutl's end", () => {
  it.each<[Partial<TestEnd>, string]>([
    [{ exitCode: 0 }, 'NoResult'],
    [{ exitCode: 0, log: '{"hash":1,"revision":2,"totalKey":3' }, 'NoResult'],
    [{ log: 'Error: open /d/member/snap/db: permission denied' }, 'NoAccess'],
    [{ log: 'Error: unknown flag: --write-out' }, 'NotOpened'],
    [{ exitCode: 2, log: '\truntime/proc.go:402 +0xce' }, 'Damaged'],
    [
      { exitCode: 2, log: 'fatal error: out of memory\n\truntime/proc.go:402' },
      'NotOpened',
    ],
    [{ exitCode: 137, reason: 'OOMKilled' }, 'OutOfMemory'],
  ])('%j is %s', (given, code) => {
    expect(etcd.read(end(given))).toMatchObject({ code });
  });
});
