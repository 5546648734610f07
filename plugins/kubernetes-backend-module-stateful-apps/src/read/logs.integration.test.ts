import { eventually } from '../__testUtils__/eventually';
import { GatewayHarness } from '../__testUtils__/GatewayHarness';

jest.setTimeout(60_000);

const LINE = '2026-11-22T10:00:00.000000001Z agent: started\n';

describe('logs', () => {
  let rig: GatewayHarness;

  beforeAll(async () => {
    rig = await GatewayHarness.start();
  });
  beforeEach(() => {
    rig.upstream.seen.length = 0;
  });
  afterAll(() => rig.stop());

  it('are streamed line by line with the probe credential', async () => {
    let write: (text: string) => void = () => {};
    rig.upstream.answer = (_request, response) => {
      response.writeHead(200).flushHeaders();
      write = text => response.write(text);
    };
    const response = await rig.stack.get(
      `${rig.log}&sinceTime=2026-11-22T10:00:00.5Z`,
    );
    expect(response.headers.get('cache-control')).toContain('no-transform');
    const reader = response.body!.getReader();
    for (const line of [LINE, LINE]) {
      write(line);
      const { value } = await reader.read();
      expect(Buffer.from(value!).toString()).toBe(line);
    }
    await reader.cancel();
    const [{ url, headers }] = rig.upstream.seen;
    expect(url).toBe(
      '/prefix/api/v1/namespaces/course/pods/consul-0/log?container=consul&timestamps=true&tailLines=10&sinceTime=2026-11-22T10%3A00%3A00.5Z&follow=true',
    );
    expect(headers.authorization).toBe('Bearer probing');
    expect(headers['accept-encoding']).toBe('identity');
    expect(rig.stack.audit.createEvent).toHaveBeenCalledWith(
      expect.objectContaining({
        eventId: 'stateful-apps-log-read',
        meta: {
          cluster: 'one',
          namespace: 'course',
          pod: 'consul-0',
          container: 'consul',
          follow: true,
          previous: false,
        },
      }),
    );
  });

  it('end with the container', async () => {
    rig.upstream.answer = (_request, response) => response.end(LINE);
    const path = rig.log.replace('previous=false', 'previous=true');
    const response = await rig.stack.get(path);
    expect(await response.text()).toBe(LINE);
    expect(rig.upstream.seen[0].url).toContain('previous=true');
  });

  it('leave nothing open at the API server when 100 followers leave', async () => {
    rig.upstream.answer = (_request, response) => {
      // Kubelets before 1.33 send no headers until there is a line.
      if (rig.upstream.seen.length % 2) response.writeHead(200).write(LINE);
    };
    const leave = new AbortController();
    const followers = Array.from({ length: 100 }, async () => {
      const response = await rig.stack.get(rig.log, undefined, leave.signal);
      await response.text();
    });
    const outcome = Promise.allSettled(followers);
    await eventually(() => rig.upstream.openStreams === 100);
    leave.abort();
    await outcome;
    await eventually(() => rig.upstream.openStreams === 0);
    expect(rig.upstream.seen).toHaveLength(100);
  });

  it("fail with the API server's message", async () => {
    rig.fail(403, 'cannot get resource "pods/log"');
    expect(await rig.failure(await rig.stack.get(rig.log))).toMatchObject({
      reason: 'forbidden',
      status: 403,
      message: 'cannot get resource "pods/log"',
    });
    const words = 'container "consul" in pod "consul-0" is waiting to start';
    rig.fail(400, words);
    expect(await rig.failure(await rig.stack.get(rig.log))).toMatchObject({
      reason: 'malformed',
      message: words,
    });
  });
});
