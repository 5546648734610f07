import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { TestEngine, TestFinding } from '../TestEngine';

/** How many sound copies of each kind a test takes. */
export const COPIES = Number(process.env.RESTORE_TEST_COPIES ?? 1);
export const IS_ROOT = process.getuid?.() === 0;
const NOBODY = 65534;
/** A dump of a page, or the word that all values have. */
const USER_DATA = /[0-9a-f]{64}|([0-9a-f]{2} ){16}|private/;

/** The path of the first of these programs that is installed. */
export function which(...names: string[]): string | undefined {
  const folders = [...process.env.PATH!.split(':'), '/usr/sbin'];
  return names
    .flatMap(name => folders.map(folder => join(folder, name)))
    .find(path => fs.existsSync(path));
}

/** Shell commands, in which `$DIR` is the data directory and `$RUN` is for sockets. */
export interface Server {
  start: string;
  /** Succeeds once the server answers. */
  ping: string;
  /** Runs before the writes. */
  fill?: string;
  /** Writes until the server dies, and prints a line for each acknowledged write. */
  write: string;
  /** Set if it acknowledges writes that a crash loses. */
  isLossy?: true;
}

interface CheckOptions {
  /** The script gets only BusyBox's tools, if that is installed. */
  isBusyBox?: boolean;
  /** Only root can choose a user. */
  uid?: number;
  /** Default: the volume. */
  data?: string[];
}

/** Ends a process with all that it started. PostgreSQL's children leave the process group. */
function killTree(pid: number) {
  try {
    process.kill(pid, 'SIGSTOP');
    for (const task of fs.readdirSync(`/proc/${pid}/task`)) {
      const list = fs.readFileSync(
        `/proc/${pid}/task/${task}/children`,
        'utf8',
      );
      for (const child of list.match(/\d+/g) ?? []) killTree(Number(child));
    }
  } catch {
    // The process or one of its threads has ended.
  }
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended.
  }
}

/** Runs real servers and an engine's test in a temporary folder, without root if it can. */
export class Sandbox {
  private root = '';
  private uid?: number;

  /** `programs` maps each name that the image has to its path. */
  constructor(
    private readonly engine: TestEngine,
    private readonly programs: Record<string, string | undefined> = {},
  ) {
    // A busy machine can take minutes to start a server.
    jest.setTimeout(300_000 * COPIES);
  }

  /** `describe`, which skips the tests if a program is missing. */
  describe(title: string, tests: () => void) {
    const paths = Object.values(this.programs);
    (paths.every(Boolean) ? describe : describe.skip)(title, () => {
      beforeAll(() => this.open());
      tests();
      afterAll(() => fs.rmSync(this.root, { recursive: true, force: true }));
    });
  }

  private open() {
    this.root = fs.mkdtempSync(join(tmpdir(), 'restore-'));
    fs.chmodSync(this.root, 0o777);
    const link = (folder: string, name: string, target: string) => {
      fs.mkdirSync(join(this.root, folder), { recursive: true });
      fs.symlinkSync(target, join(this.root, folder, name));
    };
    const entries = Object.entries(this.programs) as [string, string][];
    for (const [name, path] of entries) link('bin', name, path);
    const busybox = which('busybox');
    if (busybox) {
      const list = spawnSync(busybox, ['--list'], { encoding: 'utf8' }).stdout;
      for (const name of list.trim().split('\n')) link('box', name, busybox);
    }
    // A checkout in root's home keeps its programs from other users.
    const isShared = ([, path]: string[]) =>
      spawnSync('test', ['-x', path], { uid: NOBODY }).status === 0;
    this.uid = IS_ROOT && entries.every(isShared) ? NOBODY : undefined;
  }

  private options(dir: string) {
    const env = { PATH: `${this.root}/bin:/usr/bin:/bin`, DIR: dir };
    const shared = { RUN: this.root, HOME: this.root };
    const { uid } = this;
    return { env: { ...env, ...shared }, cwd: this.root, uid, gid: uid };
  }

  /** Runs shell commands in `dir`, and returns their output. */
  sh(dir: string, script: string): string {
    const { status, stdout, stderr } = spawnSync('sh', ['-ec', script], {
      ...this.options(dir),
      cwd: dir,
      encoding: 'utf8',
    });
    if (status !== 0) throw new Error(`${script}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  /** A new volume, which is empty or a copy of another. */
  volume(source?: string): string {
    const dir = this.sh(this.root, 'mktemp -d "$RUN/volume-XXXXXX"');
    if (source) this.sh(dir, `cp -a ${source}/. .`);
    return dir;
  }

  /** Starts a server on `dir`, and kills it under writes. Returns how many it had acknowledged. */
  async crash(dir: string, server: Server): Promise<number> {
    const options = this.options(dir);
    const start = (script: string) => {
      const child = spawn('sh', ['-c', script], options);
      const it = { child, out: '', errors: '', closed: once(child, 'close') };
      child.stdout.on('data', data => (it.out += data));
      child.stderr.on('data', data => (it.errors += data));
      return it;
    };
    const until = async (it: typeof running, isDone: () => boolean) => {
      const deadline = Date.now() + 280_000;
      while (!isDone()) {
        if (it.child.exitCode !== null || Date.now() > deadline) {
          throw new Error(`${it.out}${it.errors}`.slice(-3000));
        }
        await pause(200);
      }
    };
    const running = start(`exec ${server.start} >&2`);
    let writer: typeof running | undefined;
    const acknowledged = () => writer!.out.split('\n').length - 1;
    try {
      const ping = () => spawnSync('sh', ['-c', server.ping], options);
      await until(running, () => ping().status === 0);
      if (server.fill) this.sh(dir, server.fill);
      writer = start(server.write);
      await until(writer, () => acknowledged() >= 20);
    } finally {
      for (const it of [running, writer]) {
        if (it?.child.exitCode === null && !it.child.signalCode)
          killTree(it.child.pid!);
      }
      await Promise.all([running.closed, writer?.closed]);
      this.sh(this.root, 'find . -maxdepth 1 -type s -delete');
    }
    return acknowledged();
  }

  /** Runs the engine's command as a pod would, on a volume that it may change. */
  async check(
    volume: string,
    { isBusyBox, uid = this.uid, data = [volume] }: CheckOptions = {},
  ): Promise<TestFinding & { log: string }> {
    const scratch = fs.mkdtempSync(join(this.root, 'shm-'));
    fs.chmodSync(scratch, 0o1777);
    const result = join(this.root, `${basename(scratch)}.result`);
    fs.writeFileSync(result, '');
    fs.chmodSync(result, 0o666);
    const box = join(this.root, 'box');
    const tools = isBusyBox && fs.existsSync(box) ? box : '/usr/bin:/bin';
    const [program, ...args] = this.engine.command({ data, scratch, result });
    const child = spawn(program, args, {
      env: { PATH: `${this.root}/bin:${tools}` },
      cwd: '/',
      uid,
      gid: uid,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let log = '';
    child.stdout.on('data', text => (log += text));
    child.stderr.on('data', text => (log += text));
    const timer = setTimeout(() => killTree(child.pid!), 280_000);
    const [exitCode] = await once(child, 'close');
    clearTimeout(timer);
    const message = fs.readFileSync(result, 'utf8');
    if (!/^(\w+( [a-z]+=\d+)*\.\n)?$/.test(message) || USER_DATA.test(log)) {
      throw new Error(`The test shows more than it may:\n${message}${log}`);
    }
    return { ...this.engine.read({ exitCode, message, log }), log };
  }

  /** Checks a copy of `source` that these shell commands have changed. */
  async checkChanged(source: string, change: string, options?: CheckOptions) {
    const copy = this.volume(source);
    this.sh(copy, change);
    const finding = await this.check(copy, options);
    if (!IS_ROOT) this.sh(copy, 'chmod -R u+rwX .');
    fs.rmSync(copy, { recursive: true });
    return {
      ...finding,
      outcome: finding.state === 'passed' ? 'passed' : finding.code,
    };
  }

  /**
   * Crashes the server on `dir` again and again, and checks each copy, with BusyBox
   * and without by turns. Returns those that did not pass with all that was acknowledged.
   */
  async missedCopies(
    dir: string,
    server: Server,
    count: 'rows' | 'keys' | 'revisions',
    least: number,
  ) {
    const missed = [];
    let expected = least;
    for (let index = 0; index < COPIES; index++) {
      const written = await this.crash(dir, server);
      if (!server.isLossy) expected += written;
      const found = await this.checkChanged(dir, ':', {
        isBusyBox: index % 2 === 0,
      });
      const isWhole =
        found.state === 'passed' && found.counts[count]! >= expected;
      if (!isWhole) missed.push({ ...found, expected });
    }
    return missed;
  }
}

/** Matches a result of `checkChanged`. If it differs, Jest prints its log too. */
export function outcome(code: string, counts?: object) {
  const wanted = expect.objectContaining({
    outcome: code,
    ...(counts && { counts }),
  });
  return {
    asymmetricMatch: (actual: unknown) => wanted.asymmetricMatch(actual),
    $$typeof: Symbol.for('jest.asymmetricMatcher'),
    toAsymmetricMatcher: () => `${code} ${JSON.stringify(counts ?? '')}`,
  };
}

/** Shell commands that damage a file, some time before the test. */
export const cut = (file: string, bytes: number | string) =>
  `truncate -s ${bytes} ${file}; touch -d '1 hour ago' ${file}`;
export const emptied = (file: string) => cut(file, 0);
export const overwritten = (file: string, at: number | string) =>
  `printf 'XXXXXXXX' | dd of="$(echo ${file})" bs=1 seek=${at} conv=notrunc`;
