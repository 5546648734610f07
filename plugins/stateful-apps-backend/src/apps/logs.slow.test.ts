import {
  AuditorService,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  ServiceMock,
} from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { LogEntry, LogsView } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { FakeGateway, RawObject } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { SseReader } from '../__testUtils__/SseReader';
import { startPlugin } from '../__testUtils__/startPlugin';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

const APP = '/apps/one/course/web';
const LOGS = '/apps/{cluster}/{namespace}/{name}/logs';
const ENFORCED = { permission: { enabled: true } };

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

/** A timestamp with these seconds. */
const at = (seconds: string) => `2026-11-22T10:00:${seconds}`;

/** The pod with another container status. */
function withStatus(pod: RawObject, status: object): RawObject {
  const { containerStatuses } = pod.status as { containerStatuses: object[] };
  Object.assign(containerStatuses[0], status);
  return pod;
}

/** An entry as displayed: its pod and its text. */
const shown = ({ pod, note, text }: LogEntry) =>
  [pod, note, text].filter(Boolean).join(' ');

describe('the logs of an app', () => {
  const readers: SseReader[] = [];
  const audited: Array<{ meta: any; outcome: string }> = [];
  let decision: PolicyDecision;
  let asked: string[];
  let clock: ManualClock;
  let gateway: FakeGateway;
  let plugin: Awaited<ReturnType<typeof startPlugin>>;

  function read(query = '', app = APP, user = 'user:default/one'): SseReader {
    const url = `${plugin.url}${app}/logs/events${query}`;
    const reader = new SseReader(url, {
      authorization: mockCredentials.user.header(user),
    });
    readers.push(reader);
    return reader;
  }

  const until = found => clock.advanceUntil(found);
  const streamsOpen = count =>
    until(eventually(() => gateway.logs.open === count));

  async function logs(query = ''): Promise<LogsView> {
    const answer = fetch(`${plugin.url}${APP}/logs${query}`);
    const response = await until(answer);
    const body = await response.json();
    expectDescribed(LOGS, response.status, body);
    return body as LogsView;
  }

  /**
   * Waits for a matching entry, and returns all entries that the reader has
   * received.
   */
  async function entriesUntil(
    reader: SseReader,
    text: string | RegExp,
  ): Promise<string[]> {
    await until(
      reader.next(({ entries = [] }) =>
        entries.some((entry: LogEntry) => shown(entry).match(text)),
      ),
    );
    return reader.messages.flatMap(({ entries = [] }) => entries.map(shown));
  }

  beforeEach(async () => {
    decision = { result: AuthorizeResult.ALLOW };
    asked = [];
    audited.length = 0;
    clock = new ManualClock();
    gateway = new FakeGateway();
    gateway.put('statefulsets', rawStatefulSet('web', { replicas: 2 }));
    gateway.put('pods', rawPod('web', 0));
    gateway.put('pods', rawPod('web', 1));
    gateway.logs.write('web-0', at('01.000000002Z'), 'second');
    gateway.logs.write('web-0', at('03.000000000Z'), 'fourth');
    gateway.logs.write('web-1', at('01.000000001Z'), 'first');
    gateway.logs.write('web-1', at('02.000000000Z'), 'third');
    plugin = await startPlugin({
      gateway,
      clock,
      config: ENFORCED,
      permissions: mockServices.permissions.mock({
        authorizeConditional: async ([{ permission }]) => {
          asked.push(permission.name);
          return [decision];
        },
      }) as ServiceMock<PermissionsService>,
      auditor: mockServices.auditor.mock({
        createEvent: async ({ meta, severityLevel }) => ({
          success: async () => {
            audited.push({ meta, outcome: `${severityLevel} success` });
          },
          fail: async ({ error }) => {
            audited.push({ meta, outcome: error.name });
          },
        }),
      }) as ServiceMock<AuditorService>,
    });
    await plugin.ready(APP);
  });

  afterEach(async () => {
    for (const reader of readers.splice(0)) reader.close();
    await plugin.stop();
  });

  it('are merged in chronological order', async () => {
    const { entries, sources } = await logs();
    expect(entries.map(shown)).toEqual([
      'web-1 first',
      'web-0 second',
      'web-1 third',
      'web-0 fourth',
    ]);
    expect(sources).toEqual([
      { pod: 'web-0', container: 'main', state: 'open' },
      { pod: 'web-1', container: 'main', state: 'open' },
    ]);
  });

  it("stream new lines, and resume from a client's revision", async () => {
    const { revision } = await logs();
    const reader = read(`?after=${revision}`);
    await until(reader.next());
    gateway.logs.write('web-1', at('05Z'), 'sixth');
    gateway.logs.write('web-0', at('04Z'), 'fifth');
    expect(await entriesUntil(reader, 'sixth')).toEqual([
      'web-0 fifth',
      'web-1 sixth',
    ]);
    for (const message of reader.messages) {
      expectDescribed(`${LOGS}/events`, 200, message);
    }
    reader.close();
    gateway.logs.write('web-0', at('06Z'), 'meanwhile');
    const back = read(`?after=${reader.ids.at(-1)}`);
    expect(await entriesUntil(back, 'meanwhile')).toEqual(['web-0 meanwhile']);
  });

  it('send resync for a revision of another backend', async () => {
    const message = await until(read('?after=1').next());
    expect(message).toMatchObject({ type: 'resync' });
    expectDescribed(`${LOGS}/events`, 200, message);
  });

  it('send heartbeats while nothing is written', async () => {
    const message = await until(read().next(it => it.type === 'heartbeat'));
    expect(message.revision).toBeGreaterThan(0);
    expectDescribed(`${LOGS}/events`, 200, message);
  });

  it('are read once per container for all viewers, and only while viewed', async () => {
    const many = Array.from({ length: 20 }, () => read());
    for (const reader of many) await entriesUntil(reader, 'fourth');
    expect(gateway.logs.asked).toHaveLength(2);
    for (const reader of many) reader.close();
    await streamsOpen(0);
    expect(gateway.logs.asked).toHaveLength(2);
  });

  it('include new pods, and report which container ended and why', async () => {
    const reader = read();
    await entriesUntil(reader, 'fourth');
    gateway.logs.end('web-1');
    const terminated = { reason: 'OOMKilled', exitCode: 137 };
    gateway.put(
      'pods',
      withStatus(rawPod('web', 1), { state: { terminated } }),
    );
    await entriesUntil(reader, 'web-1 ended OOMKilled, exit code 137');

    gateway.remove('pods', 'course-web-1');
    gateway.logs.write('web-1', at('20.5Z'), 'I am new');
    const running = { startedAt: at('20Z') };
    gateway.put(
      'pods',
      withStatus(rawPod('web', 1, { uid: 'another' }), { state: { running } }),
    );
    const all = await entriesUntil(reader, 'I am new');
    expect(all.slice(-2)).toEqual(['web-1 started', 'web-1 I am new']);
  });

  it('lose and repeat nothing when connections break', async () => {
    const reader = read();
    await entriesUntil(reader, 'fourth');
    gateway.logs.cut();
    await streamsOpen(0);
    // In the same second as the last line, which the API server sends again.
    gateway.logs.write('web-0', at('03.000000000Z'), 'written meanwhile');
    gateway.logs.write('web-1', at('02.000000001Z'), 'so was this');
    await streamsOpen(2);
    gateway.logs.write('web-0', at('09Z'), 'last');
    const all = await entriesUntil(reader, 'last');
    expect([...all].sort()).toEqual(
      [
        'web-0 fourth',
        'web-0 last',
        'web-0 second',
        'web-0 written meanwhile',
        'web-1 first',
        'web-1 so was this',
        'web-1 third',
      ].sort(),
    );
  });

  it('show what was written before the last restart', async () => {
    gateway.logs.end('web-0');
    gateway.logs.write('web-0', at('30Z'), 'begun again');
    gateway.put(
      'pods',
      withStatus(rawPod('web', 0, { restarts: 1 }), {
        containerID: 'containerd://second',
        lastState: { terminated: { reason: 'Error', exitCode: 1 } },
      }),
    );
    let view = await logs('?previous=true');
    while (view.entries.length === 0) view = await logs('?previous=true');
    expect(view.entries.map(shown)).toEqual(['web-0 second', 'web-0 fourth']);
    expect(view.sources).toEqual([
      { pod: 'web-0', container: 'main', state: 'ended' },
    ]);
  });

  it('report unreadable containers with the cause, alongside the readable logs', async () => {
    gateway.logs.failures.set(
      'web-1',
      new GatewayError('forbidden', 'User "x" cannot get resource "pods/log"'),
    );
    const { entries, sources } = await logs();
    expect(entries.map(shown)).toEqual(['web-0 second', 'web-0 fourth']);
    expect(sources[1]).toEqual({
      pod: 'web-1',
      container: 'main',
      state: 'failed',
      message: expect.stringMatching(
        /cannot get pods\/log in namespace course.*connect.mjs --cluster one --add --health-namespaces course/,
      ),
    });
  });

  it('strip terminal control sequences', async () => {
    const escape = String.fromCharCode(27);
    gateway.logs.write(
      'web-0',
      at('10Z'),
      `${escape}[2J${escape}]0;x\u0007<script>alert(1)</script>\u0000 \u202edne`,
    );
    const { entries } = await logs();
    expect(entries.at(-1)?.text).toBe('<script>alert(1)</script> [U+202E]dne');
  });

  it('are limited to 50 apps, and evict logs without readers', async () => {
    const apps = Array.from({ length: 51 }, (_, i) => `app-${i}`);
    for (const app of apps) {
      gateway.put('statefulsets', rawStatefulSet(app, { replicas: 1 }));
      gateway.put('pods', rawPod(app, 0));
    }
    const paths = apps.map(app => `/apps/one/course/${app}`);
    for (const path of paths) await plugin.ready(path);
    const last = paths.pop();
    const open = paths.map((path, index) =>
      read('', path, `user:default/reader-${index % 5}`),
    );
    for (const reader of open) await until(reader.next());
    await streamsOpen(50);

    const refused = await until(fetch(`${plugin.url}${last}/logs`));
    const body = await refused.json();
    expectDescribed(LOGS, 429, body);
    expect(refused.status).toBe(429);
    expect(body.error.message).toMatch(/logs of 50 other apps.*try again/);
    // A log that is already open takes no further slot.
    await until(read('', paths[1]).next());

    open[0].close();
    // The clock is stopped, so the idle log is still lingering.
    let status = 429;
    while (status === 429) {
      const retry = read('', last);
      await retry.answered();
      status = retry.status;
    }
    expect(status).toBe(200);
    await streamsOpen(50);
  });

  it('are limited to 10 apps per user', async () => {
    const apps = Array.from({ length: 11 }, (_, i) => `app-${i}`);
    for (const app of apps) {
      gateway.put('statefulsets', rawStatefulSet(app, { replicas: 1 }));
      gateway.put('pods', rawPod(app, 0));
    }
    const paths = apps.map(app => `/apps/one/course/${app}`);
    for (const path of paths) await plugin.ready(path);
    const [last, ...others] = paths;
    for (const path of others) await until(read('', path).next());
    // Opening the same log twice counts once.
    await until(read('', others[0]).next());

    const refused = read('', last);
    await refused.answered();
    expect(refused.status).toBe(429);
    await refused.end();
    expect(refused.body).toMatch(/logs of 10 other apps.*limit per user/);
    await until(read('', last, 'user:default/other').next());
  });

  it('require their own permission, and are audited', async () => {
    asked.length = 0;
    audited.length = 0;
    await logs();
    decision = { result: AuthorizeResult.DENY };
    for (const path of ['/logs', '/logs/events']) {
      const response = await fetch(`${plugin.url}${APP}${path}`);
      expect(response.status).toBe(403);
      expect((await response.json()).error.message).toMatch(
        /stateful-apps\.diagnostics\.read on this app/,
      );
    }
    expect(new Set(asked)).toEqual(new Set(['stateful-apps.diagnostics.read']));
    const about = {
      app: { cluster: 'one', namespace: 'course', name: 'web' },
      previous: false,
    };
    expect(audited).toEqual([
      { meta: { queryType: 'logs', ...about }, outcome: 'medium success' },
      { meta: { queryType: 'logs', ...about }, outcome: 'NotAllowedError' },
      {
        meta: { queryType: 'stream-logs', ...about },
        outcome: 'NotAllowedError',
      },
    ]);
  });

  it('end when the permission is revoked', async () => {
    const reader = read();
    await entriesUntil(reader, 'fourth');
    decision = { result: AuthorizeResult.DENY };
    const { message } = await until(reader.next(it => it.type === 'error'));
    expect(message).toMatch(/stateful-apps\.diagnostics\.read/);
    await until(reader.end());
  });

  it('are refused if the permission framework is disabled', async () => {
    const open = await startPlugin({ gateway, clock });
    await open.ready(APP);
    const response = await fetch(`${open.url}${APP}/logs`);
    const body = await response.json();
    expectDescribed(LOGS, 403, body);
    expect(body.error.message).toMatch(/Set permission\.enabled to true/);
    await open.stop();
  });
});
