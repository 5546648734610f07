import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { ManualClock } from '../__testUtils__/ManualClock';
import { MemberProber } from './MemberProber';
import { LANE_LIMIT } from './ProbeLimiter';
import { ViewerTracker } from './ViewerTracker';

const TIMEOUT_MS = 3_000;

describe('MemberProber under load', () => {
  let clock: ManualClock;
  let viewers: ViewerTracker;
  let prober: MemberProber;
  /** How long the servers of each app take to respond. */
  let latency: Record<string, number>;
  let starts: Array<{ app: string; at: number }>;
  let inFlight: number;
  let mostInFlight: number;

  const startsOf = (name: string) =>
    starts.filter(({ app }) => app === name).map(({ at }) => at);

  function add(name: string, servers: number, latencyMs: number): AppRef {
    const ref = { cluster: 'one', namespace: 'course', name };
    latency[name] = latencyMs;
    prober.setTargets(
      ref,
      Array.from({ length: servers }, (_, ordinal) => ({
        ref,
        kind: 'consul',
        pod: `${name}-${ordinal}`,
        podUid: `${name}-${ordinal}`,
        endpoint: { container: 'consul', scheme: 'http', port: 8500 },
      })),
    );
    return ref;
  }

  beforeEach(() => {
    clock = new ManualClock();
    viewers = new ViewerTracker(clock);
    latency = {};
    starts = [];
    inFlight = 0;
    mostInFlight = 0;
    prober = new MemberProber({
      clock,
      viewers,
      ask: async ({ ref, podUid }) => {
        starts.push({ app: ref.name, at: clock.elapsed() });
        mostInFlight = Math.max(mostInFlight, ++inFlight);
        await new Promise<void>(done => clock.after(latency[ref.name], done));
        inFlight -= 1;
        return { kind: 'consul', podUid, at: '', errors: [] };
      },
      onProbe: () => {},
      onError: error => {
        throw error;
      },
    });
  });

  afterEach(() => prober.stop());

  it('limits the probes in flight, and reaches every server', async () => {
    const ref = add('large', 200, 100);
    await clock.advance(700);
    expect(mostInFlight).toBe(LANE_LIMIT);
    expect(prober.probes(ref).size).toBe(200);
  });

  it('keeps the interval of a responsive app while 200 servers hang', async () => {
    const hung = add('hung', 200, TIMEOUT_MS);
    await clock.advance(10_000);
    expect(mostInFlight).toBeLessThanOrEqual(4 * LANE_LIMIT);
    mostInFlight = 0;
    prober.speedUp(hung);
    add('responsive', 1, 10);
    await clock.advance(30_000);
    expect(startsOf('responsive')).toEqual([10_000, 20_000, 30_000, 40_000]);
    expect(mostInFlight).toBe(LANE_LIMIT + 1);
    expect(prober.probes(hung).size).toBe(200);
  });

  it('does not delay a viewed app behind unviewed ones, even if its server hangs', async () => {
    add('hung', 200, TIMEOUT_MS);
    const viewed = add('viewed', 1, TIMEOUT_MS);
    viewers.open(viewed);
    prober.speedUp(viewed);
    await clock.advance(10_000);
    expect(startsOf('viewed')).toEqual([0, 3_000, 6_000, 9_000]);
  });

  it('starts a waiting probe as soon as its app gets a viewer', async () => {
    add('hung', 200, TIMEOUT_MS);
    const last = add('last', 1, 10);
    await clock.advance(500);
    expect(startsOf('last')).toEqual([]);
    viewers.touch(last);
    expect(startsOf('last')).toEqual([500]);
  });

  it('frees the slots of a deleted app', async () => {
    const gone = add('gone', 200, TIMEOUT_MS);
    add('last', 1, 10);
    await clock.advance(500);
    prober.forget(gone);
    expect(startsOf('last')).toEqual([500]);
    starts = [];
    await clock.advance(20_000);
    expect(startsOf('gone')).toEqual([]);
  });

  it('aligns the fast probes of all apps, without a longer gap', async () => {
    const [one, two] = [add('one', 1, 10), add('two', 1, 10)];
    await clock.advance(5_300);
    starts = [];
    prober.speedUp(one);
    await clock.advance(400);
    prober.speedUp(two);
    await clock.advance(2_000);
    expect(startsOf('one')).toEqual([5_300, 6_000, 7_000]);
    expect(startsOf('two')).toEqual([5_700, 6_000, 7_000]);
  });
});
