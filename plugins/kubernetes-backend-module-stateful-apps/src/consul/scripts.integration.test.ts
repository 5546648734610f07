import { execFile, spawn } from 'node:child_process';
import {
  chmod,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { argvOf } from '../__testUtils__/commands';
import { serverCommands } from './scripts';

/**
 * Runs the real scripts with the local shell, in a directory laid out like
 * Consul's.
 */
describe('serverCommands', () => {
  const peersOf = (id: string) => [
    { id, address: '10.0.0.1:8300', non_voter: false },
  ];
  let folder: string;
  let data: string;
  let path: string;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'server-commands-'));
    data = join(folder, 'data');
    path = `${folder}/bin:${process.env.PATH}`;
    await mkdir(join(folder, 'bin'));
    await mkdir(join(data, 'raft'), { recursive: true });
    await writeFile(join(data, 'raft', 'peers.info'), 'As of Consul …');
    await writeFile(join(data, 'node-id'), 'id-0');
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  const program = async (name: string, script: string) => {
    const file = join(folder, 'bin', name);
    await writeFile(file, `#!/bin/sh\n${script}`);
    await chmod(file, 0o755);
  };
  const run = ([file, ...args]: readonly string[], stdin?: Buffer) =>
    new Promise<{ code: number; stdout: Buffer; stderr: string }>(resolve => {
      const child = execFile(
        file,
        args,
        { env: { PATH: path, TMPDIR: folder }, encoding: 'buffer' },
        (error, stdout, stderr) =>
          resolve({
            code: Number(error?.code ?? 0),
            stdout,
            stderr: stderr.toString(),
          }),
      );
      // A script that refuses may exit before its input is fully written.
      child.stdin?.on('error', () => {}).end(stdin);
    });
  const stage = (id: string, fence: number) =>
    argvOf({ command: 'stage-peers', peers: peersOf(id), fence }, data);
  const staged = async () =>
    JSON.parse(await readFile(join(data, 'raft', 'peers.json'), 'utf8'));

  it('stages peers.json idempotently, and removes it', async () => {
    expect(await run(stage("it's", 3))).toMatchObject({ code: 0, stderr: '' });
    expect(await run(stage("it's", 3))).toMatchObject({ code: 0 });
    expect(await staged()).toEqual(peersOf("it's"));
    const unstage = { command: 'unstage-peers', fence: 3 } as const;
    expect(await run(argvOf(unstage, data))).toMatchObject({
      code: 0,
    });
    expect(await readdir(join(data, 'raft'))).toEqual([
      'peers.info',
      'repair.3',
    ]);
  });

  it('succeeds if a waiting server consumes peers.json at once', async () => {
    await program(
      'mv',
      `PATH=${process.env.PATH}; mv "$@" && mv peers.json consumed.json`,
    );
    expect(await run(stage('a', 1))).toMatchObject({ code: 0, stderr: '' });
    const consumed = join(data, 'raft', 'consumed.json');
    expect(JSON.parse(await readFile(consumed, 'utf8'))).toEqual(peersOf('a'));
  });

  it('does not stage a peers.json that reads back differently', async () => {
    await program('cat', 'echo "[{"');
    expect((await run(stage('a', 1))).code).not.toBe(0);
    expect(await readdir(join(data, 'raft'))).not.toContain('peers.json');
  });

  it('does not stage peers.json if Consul would delete it unread', async () => {
    await rm(join(data, 'raft', 'peers.info'));
    const { code, stderr } = await run(stage('a', 1));
    expect(code).not.toBe(0);
    expect(stderr).toContain('peers.info is missing');
    expect(await readdir(join(data, 'raft'))).toEqual([]);
  });

  it('restarts Consul only while peers.json is unread', async () => {
    const consul = spawn('sleep', ['60'], { cwd: folder });
    const ended = new Promise(resolve =>
      consul.once('exit', (_, signal) => resolve(signal)),
    );
    await program('pidof', `echo asked >&2; echo ${consul.pid}`);
    const ask = (command: 'read-peers' | 'restart-server') =>
      run(argvOf({ command, fence: 3 }, data));
    await run(stage('a', 3));
    const { stdout } = await ask('read-peers');
    expect(JSON.parse(stdout.toString())).toEqual(peersOf('a'));
    expect(await ask('restart-server')).toMatchObject({ code: 0 });
    expect(await ended).toBe('SIGQUIT');
    // Consul deletes the file after reading it.
    await rm(join(data, 'raft', 'peers.json'));
    for (const command of ['read-peers', 'restart-server'] as const) {
      expect(await ask(command)).toEqual({
        code: 0,
        stdout: Buffer.alloc(0),
        stderr: '',
      });
    }
  });

  it.each([
    'stage-peers',
    'unstage-peers',
    'read-peers',
    'restart-server',
  ] as const)('refuses %s of an older executor', async command => {
    await program('pidof', 'echo 1; echo asked >&2');
    await run(stage('young', 12));
    const { code, stderr } = await run(
      argvOf({ command, peers: peersOf('old'), fence: 9 }, data),
    );
    expect(code).not.toBe(0);
    expect(stderr).toBe(
      'A newer repair has started on this server: repair.12.\n',
    );
    expect(await staged()).toEqual(peersOf('young'));
  });

  it('refuses an older executor that paused just before its last step', async () => {
    // Signals that it has started, then waits to be released.
    await program(
      'mv',
      `echo there; read go; PATH=${process.env.PATH}; exec mv "$@"`,
    );
    const [file, ...args] = stage('old', 4);
    const old = spawn(file, args, { env: { PATH: path } });
    await new Promise(resolve => old.stdout.once('data', resolve));
    path = process.env.PATH!;
    expect(await run(stage('young', 5))).toMatchObject({ code: 0 });
    const ended = new Promise(resolve => old.once('close', resolve));
    old.stdin.end('go\n');
    expect(await ended).not.toBe(0);
    expect(await staged()).toEqual(peersOf('young'));
  });

  it('sends nothing of a server without a node-id file', async () => {
    await rm(join(data, 'node-id'));
    const { code, stdout } = await run(serverCommands.save.data(data));
    expect([code, stdout.length]).toEqual([1, 0]);
  });

  it('loads data into an empty server, and nothing from truncated input', async () => {
    await writeFile(join(data, 'raft', 'log'), Buffer.alloc(100_000, 'log'));
    const { stdout } = await run(serverCommands.save.data(data));
    const empty = join(folder, 'empty');
    await mkdir(empty);
    const load = serverCommands.load.data(empty);
    const cut = await run(load, stdout.subarray(0, stdout.length - 9));
    expect(cut.code).not.toBe(0);
    expect(await readdir(empty)).toEqual(['loading']);
    expect(await run(load, stdout)).toMatchObject({ code: 0 });
    expect(await readdir(empty)).toEqual(['node-id', 'raft']);
    expect(await readFile(join(empty, 'raft', 'log'))).toHaveLength(100_000);
    const again = await run(load, stdout);
    expect(again.stderr).toContain('Raft data already exists');
  });

  it('reports the free space and the data size', async () => {
    await writeFile(join(data, 'raft', 'log'), Buffer.alloc(100_000, 'log'));
    const read = argvOf({ command: 'read-disk' }, data);
    const { stdout } = await run(read);
    const [disk, taken] = stdout.toString().split('\n');
    expect(disk).toMatch(/^\S+ +\d+ +\d+ +\d+ +\d+% \//);
    expect(taken.split('\t')[1]).toBe(data);
    expect(parseInt(taken, 10)).toBeGreaterThanOrEqual(98);
  });

  it('leaves no snapshot behind', async () => {
    await program(
      'consul',
      'for file; do :; done; case $2 in save) echo "$*" > "$file";; *) cat "$file";; esac',
    );
    const saved = await run(serverCommands.save['stale-snapshot']());
    expect(saved.stdout.toString()).toMatch(/^snapshot save -stale \//);
    const restored = await run(
      serverCommands.load.snapshot(),
      Buffer.from('all'),
    );
    expect(restored).toMatchObject({ code: 0, stdout: Buffer.from('all') });
    await program('consul', 'echo "Error saving snapshot" >&2; exit 1');
    const failed = await run(serverCommands.save.snapshot());
    expect(failed).toMatchObject({ code: 1, stdout: Buffer.alloc(0) });
    expect(failed.stderr).toContain('Error saving snapshot');
    expect(await run(serverCommands.load.snapshot())).toMatchObject({
      code: 1,
    });
    expect(await readdir(folder)).toEqual(['bin', 'data']);
  });
});
