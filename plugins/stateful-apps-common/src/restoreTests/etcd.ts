import { readKill } from './script';
import { TestEnd, TestEngine, TestFinding } from './TestEngine';

/** bbolt's errors. It tries to write to an emptied file, and panics on a page that is cut off or wrong. */
const DAMAGE =
  /invalid database|checksum error|file size too small|write .*db: bad file descriptor|integrity check failed|input\/output error/;

/** The log's tail can lack a panic's first lines, so any stack trace counts. */
const isPanic = ({ exitCode, log }: TestEnd) =>
  exitCode === 2 &&
  /\.go:\d+/.test(log) &&
  !/out of memory|failed to create new OS thread/.test(log);

function read(end: TestEnd): TestFinding {
  const kill = readKill(end);
  if (kill) return kill;
  const total = /^\{"hash":\d+,.*"totalKey":(\d+),.*\}$/m.exec(end.log);
  if (end.exitCode === 0 && total) {
    return { state: 'passed', counts: { revisions: Number(total[1]) } };
  }
  if (end.exitCode === 0 || end.exitCode > 128 || !end.log.trim()) {
    return { state: 'not-tested', code: 'NoResult' };
  }
  if (/permission denied/.test(end.log)) {
    return { state: 'not-tested', code: 'NoAccess' };
  }
  if (/snap\/db: no such file or directory/.test(end.log)) {
    return { state: 'failed', code: 'NoFiles' };
  }
  return DAMAGE.test(end.log) || isPanic(end)
    ? { state: 'failed', code: 'Damaged' }
    : { state: 'not-tested', code: 'NotOpened' };
}

/** etcd's image has no shell, so `etcdutl` is the command, and its log is the result. */
export const ETCD: TestEngine = {
  name: 'etcd',
  apps: /^etcd$/i,
  memoryMiB: 256,
  limit: 'Changed values can pass, and the write-ahead log is not read.',
  command: ({ data }) => [
    'etcdutl',
    'snapshot',
    'status',
    `${data[0]}/member/snap/db`,
    '--write-out=json',
  ],
  read,
};
