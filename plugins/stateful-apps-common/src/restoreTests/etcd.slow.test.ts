import {
  cut,
  emptied,
  outcome,
  overwritten,
  Sandbox,
  Server,
  which,
} from './__testUtils__/Sandbox';
import { ETCD } from './etcd';

// Before etcd 3.5, the same command is in etcdctl.
const box = new Sandbox(ETCD, {
  etcd: which('etcd'),
  etcdctl: which('etcdctl'),
  etcdutl: which('etcdutl', 'etcdctl'),
});

// These sockets are files in the working directory.
const CLIENT = 'etcdctl --endpoints unix://localhost:1';
const server = (fill?: string): Server => ({
  start: `etcd --data-dir "$DIR" --name a --heartbeat-interval 10 --election-timeout 100 \
    --listen-client-urls unix://localhost:1 --advertise-client-urls unix://localhost:1 \
    --listen-peer-urls unix://localhost:2 --initial-advertise-peer-urls unix://localhost:2 \
    --initial-cluster a=unix://localhost:2`,
  ping: `${CLIENT} get a`,
  fill,
  write: `while ${CLIENT} put busy private; do :; done`,
  // The newest writes are only in the write-ahead log.
  isLossy: true,
});
const FILL = `cd "$RUN"; for n in $(seq 20); do ${CLIENT} put kept-$n "$(seq 2000) value"; done`;
const DB = 'member/snap/db';

box.describe('etcd (requires etcd)', () => {
  let dir: string;
  beforeAll(async () => {
    dir = box.volume();
    await box.crash(dir, server(FILL));
  });

  it('passes copies of a member that was killed under writes', async () => {
    expect(await box.missedCopies(dir, server(), 'revisions', 20)).toEqual([]);
  });

  it.each([
    ['an empty directory', 'rm -r member', 'NoFiles'],
    ['an emptied file', emptied(DB), 'Damaged'],
    ['a file cut within its header', cut(DB, 5000), 'Damaged'],
    ['a cut file', cut(DB, 4096 * 12), 'Damaged'],
    [
      'changed headers',
      `${overwritten(DB, 30)}; ${overwritten(DB, 4096 + 30)}`,
      'Damaged',
    ],
    [
      'zeroed pages',
      `dd if=/dev/zero of=${DB} bs=4096 seek=2 count=40 conv=notrunc`,
      'Damaged',
    ],
    ['changed values, a limit', `sed -i s/value/other/g ${DB}`, 'passed'],
    ['no write-ahead log, a limit', 'rm -r member/wal', 'passed'],
  ])('on %s', async (_, change, code) => {
    expect(await box.checkChanged(dir, change)).toEqual(outcome(code));
  });
});
