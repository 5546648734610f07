import { sealed, unsealed } from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const MIB = 1024 ** 2;
const cgroupV2 = (used: number, limit = 200) =>
  `${limit * MIB}\nanon ${used * MIB}\nfile 99999999\nshmem 0\nanon_thp 0\n`;

describe('a server with a memory limit', () => {
  let rig: RepairHarness;
  let cgroup: string;
  let hasAcls: boolean;
  let cliExitCode: number;
  let cliRuns: number;

  beforeAll(async () => {
    rig = await RepairHarness.start();
  });
  beforeEach(() => {
    rig.reset();
    cgroup = cgroupV2(190);
    hasAcls = false;
    cliExitCode = 0;
    cliRuns = 0;
    const pod = JSON.parse(rig.pod);
    pod.spec.containers[0].resources = { limits: { memory: '200Mi' } };
    rig.upstream.answer = (request, response) =>
      request.on('end', () => {
        const self = { DebugConfig: { ACLsEnabled: hasAcls } };
        if (request.method === 'DELETE')
          response.writeHead(403).end('{"kind":"Status","apiVersion":"v1"}');
        else if (request.url!.endsWith('/v1/snapshot')) response.end('state');
        else
          response.end(
            JSON.stringify(request.url!.includes('/proxy/') ? self : pod),
          );
      });
    rig.onExec = socket => {
      const words = new URL(
        rig.upstream.seen.at(-1)!.url!,
        'http://x',
      ).searchParams.getAll('command');
      const isCli = words.join().includes('consul');
      if (isCli) cliRuns += 1;
      if (words[0] === 'cat') rig.write(socket, 1, cgroup);
      rig.end(socket, isCli ? cliExitCode : 0);
    };
  });
  afterAll(() => rig.stop());

  const run = async (command: string, fields = {}) =>
    (await rig.run({ command, ...fields }, `${rig.pins}&app=consul`)).json();
  const snapshot = () =>
    `${rig.container}/content/snapshot?${rig.pins}&app=consul`;

  it.each([
    [
      '900\nanon 500\nfile 300\nshmem 20\n',
      { limitBytes: 900, usedBytes: 520 },
    ],
    [
      'cache 300\nshmem 20\nhierarchical_memory_limit 900\ntotal_rss 500\n',
      { limitBytes: 900, usedBytes: 520 },
    ],
    ['max\nanon 500\n', 'unknown'],
    [
      'hierarchical_memory_limit 9223372036854771712\ntotal_rss 500\n',
      'unknown',
    ],
    ['', 'unknown'],
  ])('reports the cgroup %j as %j', async (files, memory) => {
    cgroup = files;
    expect(JSON.parse((await run('read-memory')).stdout)).toEqual(memory);
  });

  it.each([
    ['consul.runtime.alloc_bytes', '700'],
    ['custom.consul-0.runtime.alloc_bytes', '700'],
    ['consul.runtime.sys_bytes', 'null'],
  ])('reads its heap from the gauge %s as %s', async (Name, stdout) => {
    const { answer } = rig.upstream;
    rig.upstream.answer = (request, response) =>
      request.url!.endsWith('/v1/agent/metrics')
        ? response.end(JSON.stringify({ Gauges: [{ Name, Value: 700 }] }))
        : answer(request, response);
    expect(await run('read-heap')).toMatchObject({ exitCode: 0, stdout });
    expect(cliRuns).toBe(0);
  });

  it('is checked, saved and restored without the CLI', async () => {
    expect(await run('read-restore-facts')).toMatchObject({ exitCode: 0 });
    const { body } = await rig.stack.get(snapshot());
    expect(await text(unsealed(body!))).toBe('state');
    const loaded = await rig.stack.send('PUT', snapshot(), {
      body: await buffer(sealed(Readable.from([Buffer.from('backup')]))),
      headers: { 'content-type': 'application/octet-stream' },
    });
    expect(loaded.status).toBe(200);
    expect(rig.upstream.bodies.at(-1)).toBe('backup');
    expect(cliRuns).toBe(0);
  });

  it('runs commands through the API if the CLI does not fit', async () => {
    expect(await run('write-marker', { value: 'a' })).toMatchObject({
      exitCode: 0,
    });
    expect(await run('delete-marker')).toMatchObject({ exitCode: 0 });
    expect(rig.upstream.bodies.at(-1)).toContain(
      '"Verb":"delete","Key":"stateful-apps/repair"',
    );
    expect((await run('remove-peer', { nodeId: 'a' })).stderr).toContain(
      'Raise resources.limits.memory',
    );
    expect(cliRuns).toBe(0);
  });

  it('starts the CLI only if it fits', async () => {
    hasAcls = true;
    const refusal = /uses 190 MiB of its 200 MiB memory limit/;
    expect((await run('delete-marker')).stderr).toMatch(refusal);
    expect(
      (await rig.errorOf(await rig.stack.get(snapshot()))).message,
    ).toMatch(refusal);
    expect(cliRuns).toBe(0);
    cgroup = cgroupV2(100);
    expect(await run('delete-marker')).toMatchObject({ exitCode: 0 });
    expect(cliRuns).toBe(1);
  });

  it('does not blame the address for a CLI that was killed', async () => {
    cgroup = cgroupV2(100, 1024);
    cliExitCode = 137;
    expect((await run('read-restore-facts')).stderr).toMatch(
      /^The consul CLI in consul-0 was killed.*memory limit\.$/,
    );
  });
});
