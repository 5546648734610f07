import { sealed, unsealed } from '@stateful-apps/backstage-plugin-node';
import { WebSocket } from 'ws';
import { eventually } from '../__testUtils__/eventually';
import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

async function whole(chunks: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const list: Uint8Array[] = [];
  for await (const chunk of chunks) list.push(chunk);
  return Buffer.concat(list);
}

describe('the repair API', () => {
  let rig: RepairHarness;

  beforeAll(async () => {
    rig = await RepairHarness.start();
  });
  beforeEach(() => rig.reset());
  afterAll(() => rig.stop());

  describe('runs a command', () => {
    it('with the repair credential, and audits it', async () => {
      const command = { command: 'remove-peer', nodeId: 'a-b' };
      const response = await rig.run(command);
      expect(await response.json()).toEqual({
        exitCode: 0,
        stdout: '',
        stderr: '',
      });
      const [get, exec] = rig.upstream.seen;
      expect(
        new URL(exec.url!, 'http://x').searchParams.getAll('command'),
      ).toEqual(['consul', 'operator', 'raft', 'remove-peer', '-id=a-b']);
      for (const { headers } of [get, exec]) {
        expect(headers.authorization).toBe('Bearer repairing');
      }
      expect(rig.stack.audit.createEvent).toHaveBeenCalledWith(
        expect.objectContaining({
          eventId: 'stateful-apps-repair-command',
          severityLevel: 'medium',
          meta: expect.objectContaining({ pod: 'consul-0', ...command }),
        }),
      );
    });

    it.each([
      ['uid-1', 'uid-0', /was replaced/],
      ['abc', 'abd', /was restarted: its ID is containerd:\/\/abc/],
    ])('in no other pod or container than %s', async (is, other, message) => {
      const query = rig.pins.replace(is, other);
      const error = await rig.errorOf(
        await rig.run({ command: 'delete-marker' }, query),
      );
      expect(error).toMatchObject({
        reason: 'conflict',
        message: expect.stringMatching(message),
      });
      expect(rig.upstream.seen).toHaveLength(1);
    });

    it('and reports an unknown outcome if the connection breaks', async () => {
      rig.onExec = socket => socket.terminate();
      const error = await rig.errorOf(
        await rig.run({ command: 'delete-marker' }),
      );
      expect(error.message).toMatch(/was lost.*may still have been applied/);
    });

    it('only if it matches the schema', async () => {
      const peers = [{ id: 'a', address: '10.0.0.1:8300', non_voter: false }];
      for (const command of [
        {},
        { command: 'sh' },
        { command: 'force-leave', member: '-prune' },
        { command: 'remove-peer', nodeId: 'a b' },
        { command: 'stage-peers', peers, fence: -1 },
        { command: 'stage-peers', peers: [], fence: 1 },
        { command: 'stage-peers', peers: [{ ...peers[0], x: 1 }], fence: 1 },
        { command: 'write-marker', value: '@/etc/passwd' },
        { command: 'delete-node', nodeId: 'a', port: 1 },
      ]) {
        expect((await rig.run(command)).status).toBe(400);
      }
      const relative = rig.pins.replace('/consul', 'consul');
      expect(
        (await rig.run({ command: 'delete-marker' }, relative)).status,
      ).toBe(400);
      expect(rig.upstream.seen).toEqual([]);
    });
  });

  it('deletes a catalog node by its ID and index, not another of the same name', async () => {
    const node = { ID: 'old', Node: 'consul-1', ModifyIndex: 7, Address: 'x' };
    rig.upstream.answer = (request, response) =>
      response.end(
        request.url?.includes('catalog') ? JSON.stringify([node]) : rig.pod,
      );
    const command = { command: 'delete-node' };
    expect(await (await rig.run({ ...command, nodeId: 'new' })).json()).toEqual(
      {
        exitCode: 0,
        stdout: 'The node is not in the catalog.',
        stderr: '',
      },
    );
    expect(await (await rig.run({ ...command, nodeId: 'old' })).json()).toEqual(
      {
        exitCode: 0,
        stdout: 'Deleted consul-1.',
        stderr: '',
      },
    );
    expect(rig.upstream.seen.at(-1)).toMatchObject({
      method: 'PUT',
      url: '/api/v1/namespaces/course/pods/http:consul-0:8500/proxy/v1/txn',
    });
    expect(JSON.parse(rig.upstream.bodies.at(-1)!)).toEqual([
      {
        Node: {
          Verb: 'delete-cas',
          Node: { ID: 'old', Node: 'consul-1', ModifyIndex: 7 },
        },
      },
    ]);
  });

  describe("saves a server's content", () => {
    const save = () =>
      rig.stack.get(`${rig.container}/content/data?${rig.pins}`);
    const bytes = Buffer.alloc(3_000_000, Buffer.of(0, 255, 1, 128, 10, 13));

    it('byte by byte', async () => {
      rig.onExec = socket => {
        rig.write(socket, 1, '');
        rig.write(socket, 2, 'tar: a warning');
        for (let at = 0; at < bytes.length; at += 30_000) {
          rig.write(socket, 1, bytes.subarray(at, at + 30_000));
        }
        rig.end(socket, 0);
      };
      const { body } = await save();
      expect((await whole(unsealed(body!))).equals(bytes)).toBe(true);
    });

    it.each<[string, (socket: WebSocket) => void]>([
      ['breaks off', socket => socket.close()],
      ['fails', socket => rig.end(socket, 1)],
    ])('and never passes off a part as complete if it %s', async (_, end) => {
      rig.onExec = socket => {
        rig.write(socket, 1, bytes.subarray(0, 100_000));
        end(socket);
      };
      await expect(
        save().then(({ body }) => whole(unsealed(body!))),
      ).rejects.toThrow();
    });

    it("or returns the server's error", async () => {
      rig.onExec = socket => {
        rig.write(socket, 2, 'Error saving snapshot: no leader\n');
        rig.end(socket, 1);
      };
      const response = await save();
      expect(response.headers.get('content-type')).toMatch(/json/);
      expect(await rig.errorOf(response)).toMatchObject({
        reason: 'invalid',
        message: 'Error saving snapshot: no leader',
      });
    });
  });

  describe('loads saved content into a server', () => {
    const bytes = Buffer.alloc(1_000_000, Buffer.of(0, 255, 1, 128, 10, 13));
    const load = async (content: Buffer) =>
      rig.stack.send('PUT', `${rig.container}/content/data?${rig.pins}`, {
        body: content,
        headers: { 'content-type': 'application/octet-stream' },
      });
    /**
     * Collects the command's stdin until it is closed or the connection ends.
     */
    const reading = () => {
      const input = { bytes: Buffer.alloc(0), hasEnded: false, isGone: false };
      rig.onExec = socket => {
        socket.on('message', (data: Buffer) => {
          if (data[0] === 0) {
            input.bytes = Buffer.concat([input.bytes, data.subarray(1)]);
          } else if (data.equals(Buffer.of(255, 0))) {
            input.hasEnded = true;
            rig.end(socket, 0);
          }
        });
        socket.on('close', () => {
          input.isGone = true;
        });
      };
      return input;
    };
    const sent = async () =>
      whole(
        sealed(
          (async function* once() {
            yield bytes;
          })(),
        ),
      );

    it('and closes stdin at the end', async () => {
      const input = reading();
      expect(await (await load(await sent())).json()).toEqual({});
      expect(input.bytes.equals(bytes)).toBe(true);
      expect(rig.upstream.seen.at(-1)!.url).toContain('stdin=true');
    });

    it('and does not close stdin if the input is truncated', async () => {
      const input = reading();
      const error = await rig.errorOf(
        await load((await sent()).subarray(0, -5)),
      );
      expect(error.message).toMatch(/closed before all data was received/);
      await eventually(() => input.isGone);
      expect(input.hasEnded).toBe(false);
    });

    it('unless the API server cannot close stdin', async () => {
      rig.protocol = 'v4.channel.k8s.io';
      const input = reading();
      const error = await rig.errorOf(await load(await sent()));
      expect(error.message).toMatch(/Kubernetes 1.30 or newer/);
      await eventually(() => input.isGone);
      expect(input.bytes).toHaveLength(0);
    });

    it("or returns the server's reason for refusing it", async () => {
      rig.onExec = socket => {
        rig.write(socket, 2, 'Raft data already exists in /consul/data.');
        rig.end(socket, 1);
      };
      expect(await rig.errorOf(await load(await sent()))).toMatchObject({
        reason: 'invalid',
        message: 'Raft data already exists in /consul/data.',
      });
    });
  });
});
