import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ManualClock } from '../__testUtils__/ManualClock';
import { sleep } from '../lib/clock';
import { ApiServerLatency } from './ApiServerLatency';
import { MemberProber } from './MemberProber';
import { PacedGateway } from './PacedGateway';
import { probeMember } from './probeMember';
import { ViewerTracker } from './ViewerTracker';

const REF = { cluster: 'one', namespace: 'course', name: 'web' };
const NEVER = new AbortController().signal;

/** One web server behind an API server whose delay and throttling a test sets. */
function start() {
  const clock = new ManualClock();
  const api = { delayMs: 0, isHung: false, throttle: () => false };
  const seen = { pings: 0, requests: [], probes: [], speeds: [] };
  const throttled = new GatewayError('throttled', '', { retryAfterMs: 2000 });
  const gateway = {
    async list(_cluster, _resource, { signal }) {
      seen.pings += 1;
      await sleep(clock, api.delayMs, signal);
      if (api.throttle('ping')) throw throttled;
    },
    async askMember({ timeoutMs }) {
      seen.requests.push(clock.elapsed());
      if (api.throttle('member')) return [throttled];
      const isLate = api.isHung || api.delayMs > timeoutMs;
      await sleep(clock, isLate ? timeoutMs : api.delayMs, NEVER);
      if (isLate) return [new GatewayError('timeout', 'No response.')];
      return [{ status: 200, body: Buffer.from('hello') }];
    },
  };
  let prober = undefined;
  const latency = new ApiServerLatency({
    gateway,
    cluster: 'one',
    clock,
    onChange() {
      seen.speeds.push(latency.speed);
      prober.reschedule();
    },
  });
  const paced = new PacedGateway(gateway, latency, clock);
  prober = new MemberProber({
    clock,
    latency,
    viewers: new ViewerTracker(clock),
    ask: (target, signal) => probeMember(paced, clock, target, signal),
    onProbe: () => seen.probes.push(prober.probes(REF).get('uid')),
    onError: error => {
      throw error;
    },
  });
  const endpoint = { scheme: 'http', port: 80 };
  prober.setTargets(REF, [
    { ref: REF, kind: 'web', pod: 'web-0', podUid: 'uid', endpoint },
  ]);
  const errors = () => seen.probes.flatMap(probe => probe.errors);
  return { clock, api, seen, prober, errors };
}

describe('probes through a struggling API server', () => {
  it('cost no further request at normal speed', async () => {
    const { clock, seen } = start();
    await clock.advance(120_000);
    expect(seen).toMatchObject({ pings: 0, speeds: [] });
  });

  it.each([
    [2_000, ['slow']],
    [4_000, ['slow']],
    [9_000, ['too-slow']],
    [25_000, ['too-slow']],
  ])(
    'never fail at a sudden delay of %d ms, and recover',
    async (delayMs, speeds) => {
      const { clock, api, seen, errors } = start();
      await clock.advance(15_000);
      api.delayMs = delayMs;
      await clock.advance(300_000);
      expect(seen.speeds).toEqual(speeds);
      api.delayMs = 0;
      await clock.advance(45_000);
      expect(seen.speeds).toEqual([...speeds, undefined]);
      expect(errors()).toEqual([]);
      const { pings } = seen;
      await clock.advance(60_000);
      expect(seen.pings).toBe(pings);
    },
  );

  it('keep one speed while the delay wavers around the limit', async () => {
    const { clock, api, seen } = start();
    for (let i = 0; i < 10; i++) {
      api.delayMs = i % 2 ? 4_000 : 6_000;
      await clock.advance(40_000);
    }
    expect(seen.speeds).toEqual(['too-slow']);
  });

  it('are not sent every second after a change', async () => {
    const { clock, api, seen, prober } = start();
    api.delayMs = 2_000;
    await clock.advance(30_000);
    seen.requests.length = 0;
    prober.speedUp(REF);
    await clock.advance(20_000);
    expect(seen.requests).toHaveLength(2);
  });

  it('report a hung member after the usual timeout', async () => {
    const { clock, api, seen, errors } = start();
    api.isHung = true;
    await clock.advance(3_000);
    expect(errors()).toMatchObject([{ kind: 'timeout' }]);
    expect(seen.speeds).toEqual([]);
  });

  it('are repeated after Retry-After', async () => {
    const { clock, api, seen, errors } = start();
    api.throttle = what => what === 'member' && seen.requests.length < 3;
    await clock.advance(5_000);
    expect(seen.requests).toEqual([0, 2_000, 4_000]);
    expect(seen.probes).toHaveLength(1);
    expect(errors()).toEqual([]);
  });

  it('name the API server if it keeps throttling', async () => {
    const { clock, api, seen, errors } = start();
    api.throttle = () => true;
    await clock.advance(60_000);
    expect(seen.speeds).toEqual(['too-slow']);
    expect(errors()[0].message).toContain('is throttling requests (429)');
    const gaps = seen.requests.slice(1).map((at, i) => at - seen.requests[i]);
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(2_000);
  });
});
