import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  MemberProbe,
  ProbeErrorKind,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ManualClock } from '../__testUtils__/ManualClock';
import { MemberProber } from './MemberProber';
import { ProbeTarget } from './probeTargets';
import { ViewerTracker } from './ViewerTracker';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };

function target(ordinal: number): ProbeTarget {
  return {
    ref: REF,
    kind: 'consul',
    pod: `consul-${ordinal}`,
    podUid: `uid-${ordinal}`,
    endpoint: { container: 'consul', scheme: 'http', port: 8500 },
  };
}

function answer({ podUid }: ProbeTarget, error?: ProbeErrorKind): MemberProbe {
  const errors = error
    ? [{ kind: error, endpoint: 'GET /v1/status/leader', message: 'No.' }]
    : [];
  return { kind: 'consul', podUid, at: '2026-11-22T10:00:00Z', errors };
}

describe('MemberProber', () => {
  let clock: ManualClock;
  let viewers: ViewerTracker;
  let asked: string[];
  let probed: AppRef[];
  let ask: (target: ProbeTarget) => Promise<MemberProbe>;
  let prober: MemberProber;

  /** Counts each pod's probes during this time. */
  async function count(ms: number): Promise<Record<string, number>> {
    asked = [];
    await clock.advance(ms);
    const counts: Record<string, number> = {};
    for (const pod of asked) counts[pod] = (counts[pod] ?? 0) + 1;
    return counts;
  }

  beforeEach(() => {
    clock = new ManualClock();
    viewers = new ViewerTracker(clock);
    asked = [];
    probed = [];
    ask = async it => answer(it);
    prober = new MemberProber({
      clock,
      viewers,
      ask: it => {
        asked.push(it.pod);
        return ask(it);
      },
      onProbe: ref => probed.push(ref),
      onError: error => {
        throw error;
      },
    });
    prober.setTargets(REF, [target(0), target(1)]);
  });

  afterEach(() => prober.stop());

  it('probes each server immediately, and reports each result', async () => {
    await clock.advance(0);
    expect(asked).toEqual(['consul-0', 'consul-1']);
    expect(probed).toEqual([REF, REF]);
    expect([...prober.probes(REF).keys()]).toEqual(['uid-0', 'uid-1']);
  });

  it('probes unhealthy apps every 10 s and healthy apps every 60 s', async () => {
    await clock.advance(0);
    expect(await count(60_000)).toEqual({ 'consul-0': 6, 'consul-1': 6 });
    prober.setHealthy(REF, true);
    expect(await count(120_000)).toEqual({ 'consul-0': 2, 'consul-1': 2 });
  });

  it('probes as often for fifty viewers as for one', async () => {
    prober.setHealthy(REF, true);
    const first = viewers.open(REF);
    await clock.advance(0);
    expect(await count(60_000)).toEqual({ 'consul-0': 6, 'consul-1': 6 });
    const others = Array.from({ length: 49 }, () => viewers.open(REF));
    expect(await count(60_000)).toEqual({ 'consul-0': 6, 'consul-1': 6 });
    for (const close of [first, ...others]) close();
    await clock.advance(60_000);
    expect(await count(120_000)).toEqual({ 'consul-0': 2, 'consul-1': 2 });
  });

  it('probes apps that started at nearly the same time together', async () => {
    const other = { ...REF, namespace: 'other' };
    await clock.advance(200);
    prober.setTargets(other, [{ ...target(0), ref: other }]);
    await clock.advance(6_000);
    const times: number[] = [];
    ask = async it => {
      times.push(clock.elapsed());
      return answer(it);
    };
    await clock.advance(5_000);
    expect(times).toEqual([10_000, 10_000]);
  });

  it('probes immediately when an app gets a viewer', async () => {
    prober.setHealthy(REF, true);
    await clock.advance(20_000);
    asked = [];
    viewers.touch(REF);
    await clock.advance(0);
    expect(asked).toEqual(['consul-0', 'consul-1']);
  });

  it('probes every second for 20 s after an event', async () => {
    prober.setHealthy(REF, true);
    await clock.advance(20_000);
    asked = [];
    prober.speedUp(REF);
    await clock.advance(0);
    expect(asked).toEqual(['consul-0', 'consul-1']);
    expect(await count(20_000)).toEqual({ 'consul-0': 20, 'consul-1': 20 });
    expect(await count(60_000)).toEqual({ 'consul-0': 1, 'consul-1': 1 });
  });

  it('does not wait for a clock that is set back', async () => {
    await clock.advance(0);
    clock.setBack(3_600_000);
    prober.speedUp(REF);
    expect(await count(10_000)).toEqual({ 'consul-0': 10, 'consul-1': 10 });
  });

  it('staggers the servers, so a change to all of them is seen soon', async () => {
    prober.setTargets(REF, [target(0), target(1), target(2)]);
    const times: number[] = [];
    ask = async it => {
      times.push(clock.now());
      return answer(it);
    };
    await clock.advance(60_000);
    const gaps = times.slice(1).map((time, at) => time - times[at]);
    expect(Math.max(...gaps)).toBeLessThan(3_400);
    prober.speedUp(REF);
    await clock.advance(30_000);
    times.length = 0;
    expect(await count(30_000)).toEqual({
      'consul-0': 3,
      'consul-1': 3,
      'consul-2': 3,
    });
    expect(new Set(times).size).toBe(9);
  });

  it('probes the next server early if one is silent, without extra probes', async () => {
    prober.setTargets(REF, [target(0), target(1), target(2)]);
    await clock.advance(9_000);
    const turns: string[] = [];
    ask = it => {
      turns.push(`${it.pod} after ${Math.floor(clock.elapsed() / 1000)} s`);
      return it.pod === 'consul-0'
        ? new Promise(() => {})
        : Promise.resolve(answer(it));
    };
    await clock.advance(20_000);
    expect(turns).toEqual([
      'consul-0 after 10 s',
      'consul-1 after 11 s',
      'consul-2 after 16 s',
      'consul-1 after 23 s',
      'consul-2 after 26 s',
    ]);
  });

  it('skips only the turn that a server had early', async () => {
    prober.setTargets(REF, [target(0), target(1), target(2)]);
    prober.setHealthy(REF, true);
    await clock.advance(99_000);
    const turns: number[] = [];
    ask = it => {
      if (it.pod === 'consul-2') return new Promise(() => {});
      if (it.pod === 'consul-0') turns.push(Math.floor(clock.elapsed() / 1000));
      return Promise.resolve(answer(it));
    };
    await clock.advance(6_000);
    // It had its 120 s turn early, and is probed every 10 s from now on.
    expect(turns).toEqual([101]);
    prober.setHealthy(REF, false);
    await clock.advance(30_000);
    expect(turns).toEqual([101, 110, 120, 130]);
  });

  it('does not probe more often if no server responds', async () => {
    prober.setTargets(REF, [target(0), target(1), target(2)]);
    ask = it =>
      new Promise(resolve => {
        clock.after(3_000, () => resolve(answer(it, 'timeout')));
      });
    await clock.advance(0);
    expect(await count(60_000)).toEqual({
      'consul-0': 6,
      'consul-1': 6,
      'consul-2': 6,
    });
  });

  it('never probes a silent server concurrently, and does not delay the others', async () => {
    ask = it =>
      it.pod === 'consul-0'
        ? new Promise(() => {})
        : Promise.resolve(answer(it));
    await clock.advance(0);
    expect(await count(60_000)).toEqual({ 'consul-1': 6 });
  });

  it('forgets the probe of a removed pod, and drops its late result', async () => {
    let late: (probe: MemberProbe) => void = () => {};
    ask = it =>
      it.pod === 'consul-0'
        ? new Promise(resolve => {
            late = resolve;
          })
        : Promise.resolve(answer(it));
    await clock.advance(0);
    prober.setTargets(REF, [{ ...target(1), podUid: 'uid-1-new' }]);
    late(answer(target(0)));
    await clock.advance(0);
    expect([...prober.probes(REF).keys()]).toEqual(['uid-1-new']);
  });

  it('probes the new endpoint if the StatefulSet changes it for an existing pod', async () => {
    const ports: number[] = [];
    ask = async it => {
      ports.push(it.endpoint.port);
      return answer(it);
    };
    await clock.advance(0);
    ports.length = 0;
    const { endpoint } = target(0);
    prober.setTargets(REF, [
      { ...target(0), endpoint: { ...endpoint, port: 8501 } },
      target(1),
    ]);
    expect([...prober.probes(REF).keys()]).toEqual(['uid-1']);
    await clock.advance(0);
    expect(ports).toEqual([8501]);
    await clock.advance(10_000);
    expect(ports.sort()).toEqual([8500, 8501, 8501]);
  });

  it('reports why probing is disabled, slows down, and recovers', async () => {
    const kinds: ProbeErrorKind[] = ['forbidden', 'unauthorized'];
    ask = async it => answer(it, it.pod === 'consul-0' ? kinds[0] : kinds[1]);
    await clock.advance(0);
    expect(prober.probingOff(REF)).toBe('No.');
    expect(await count(60_000)).toEqual({ 'consul-0': 1, 'consul-1': 1 });
    ask = async it => answer(it);
    await clock.advance(60_000);
    expect(prober.probingOff(REF)).toBeUndefined();
  });
});
