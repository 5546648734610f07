import {
  BackupRun,
  TimelineEntry,
  TrendRange,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ConsulProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { addState, addValue, emptyHour, hourOf } from './hourSamples';
import { nextReadings, Readings } from './readings';
import { trendsView } from './trendsView';

const REF = { cluster: 'one', namespace: 'course', name: 'consul' };
const NOON = Date.parse('2026-11-22T12:00:00Z');
const MINUTE = 60_000;
const ago = (minutes: number) =>
  new Date(NOON - minutes * MINUTE).toISOString();

function view(range: TrendRange, recorded: object) {
  const none = { hours: new Map(), timeline: [], backups: [] };
  return trendsView(REF, range, NOON, { ...none, ...recorded });
}

describe('trendsView', () => {
  it('bounds a flapping lane without hiding a problem or a gap', () => {
    const hours = new Map();
    for (let age = 1; age <= 168; age++) {
      const lane = age > 100 ? 'hp'.repeat(180) : 'H'.repeat(360);
      hours.set(hourOf(NOON) - age, { lanes: { app: lane }, series: {} });
    }
    hours.get(hourOf(NOON) - 50).lanes.app = 'H'.repeat(359);
    const [{ spans }] = view('7d', { hours }).lanes;
    expect(spans.map(it => [it.state, it.isLeader])).toEqual([
      ['needs-person', undefined],
      ['healthy', true],
      ['healthy', true],
    ]);
    expect(spans[2].from).toBe(ago(49 * 60));
    expect(Date.parse(spans[1].to)).toBeLessThan(Date.parse(spans[2].from));
  });

  it('returns the peak of each step for the five highest series, and null in gaps', () => {
    const samples = emptyHour();
    for (let n = 0; n < 12; n++) {
      addValue(samples, `replicationLag/c-${n}`, NOON - 25 * MINUTE, n);
      addValue(samples, `replicationLag/c-${n}`, NOON - 24 * MINUTE, 0);
    }
    const hours = new Map([[hourOf(NOON) - 1, samples]]);
    const { series, total } = view('24h', { hours }).replicationLag;
    expect(total).toBe(12);
    expect(series.map(it => it.name).join()).toBe('c-7,c-8,c-9,c-10,c-11');
    expect(series[0].values.slice(-5)).toEqual([null, 7, null, null, null]);
  });

  it('marks replacements, repairs and backups in the range', () => {
    const entry = (minutes: number, lane: string, reason: string) =>
      ({ at: ago(minutes), lane, reason, sentence: reason }) as TimelineEntry;
    const timeline = [
      entry(5, 'action', 'RepairStarted'),
      entry(6, 'action', 'AppChanged'),
      { ...entry(30, 'identity', 'PodReplaced'), ordinal: 1 },
      entry(90, 'identity', 'PodReplaced'),
    ];
    const backups = [
      { startedAt: ago(1.25), state: 'succeeded', bytes: 10 },
      { startedAt: ago(1.5), state: 'succeeded', bytes: 20 },
      { startedAt: ago(2), state: 'failed' },
    ] as BackupRun[];
    const { events, backupSize } = view('1h', { timeline, backups });
    expect(events.map(it => [it.type, it.at, it.ordinal])).toEqual([
      ['replacement', ago(30), 1],
      ['repair', ago(5), undefined],
      ['backup-failed', ago(2), undefined],
      ['backup', ago(1.25), undefined],
    ]);
    expect(backupSize.series[0].values.slice(-4)).toEqual([
      null,
      20,
      null,
      null,
    ]);
  });

  it('keeps at most 101 lanes and 201 series an hour', () => {
    const samples = emptyHour();
    for (let n = 0; n < 300; n++) {
      addState(samples, String(n), NOON, 'h');
      addValue(samples, `volumeUsage/${n}`, NOON, 1);
    }
    expect(Object.keys(samples.lanes)).toHaveLength(101);
    expect(Object.keys(samples.series)).toHaveLength(201);
  });
});

describe('nextReadings', () => {
  function read(
    previous?: Readings,
    change?: (leader: ConsulProbe, inputs: AppInputs) => void,
  ) {
    const inputs = loadFixture('consul-persistent-healthy');
    const assessed = assessApp(inputs, 1);
    const probes = [...inputs.probes.values()] as ConsulProbe[];
    change?.(
      probes.find(it => it.raft?.state === 'Leader')!,
      inputs,
    );
    return nextReadings(previous, inputs, assessed);
  }
  const valuesOf = ({ items }: Readings, metric: string) =>
    items.filter(it => it.key.startsWith(metric)).map(it => it.value);
  const later = (seconds: number, entries: number) => (leader: ConsulProbe) => {
    leader.at = new Date(Date.parse(leader.at) + seconds * 1000).toISOString();
    leader.raft!.commitIndex! += entries;
  };

  it('takes the lag from the leader, not from probes of different moments', () => {
    const readings = read(undefined, leader => {
      leader.raft!.lastLogIndex = 9_000;
      const followers = leader.autopilot!.servers.filter(it => !it.leader);
      leader.autopilot!.servers.find(it => it.leader)!.lastIndex = 500;
      followers[0].lastIndex = 460;
      followers[1].lastIndex = 0;
    });
    expect(valuesOf(readings, 'replicationLag').sort()).toEqual([0, 40]);
  });

  it.each([
    ['a minute later', 60, 150, [2.5]],
    ['too soon', 1, 150, []],
    ['after unobserved time', 600, 150, []],
    ['of a new log', 60, -5, []],
  ])('derives the write rate from a probe %s', (_, seconds, entries, rates) => {
    const readings = read(read(), later(seconds, entries));
    expect(valuesOf(readings, 'writeRate')).toEqual(rates);
  });

  it('has no Raft readings without a leader', () => {
    const inputs = loadFixture('consul-quorum-lost');
    const previous = read(read(), later(60, 150));
    expect(nextReadings(previous, inputs, assessApp(inputs, 1))).toEqual({
      items: [],
    });
  });

  it('names usage by PVC, and expires it by the time of the measurement', () => {
    const { items } = read(undefined, (_leader, inputs) => {
      const [pod] = inputs.pods;
      const volume = pod.volumes.find(it => it.claimName)!.name;
      inputs.usage = [
        { podUid: pod.uid, volume, at: ago(0), usedBytes: 7, capacityBytes: 9 },
      ];
    });
    expect(items.at(-1)).toEqual({
      key: 'volumeUsage/data-consul-persistent-0',
      value: 7,
      expiresAt: NOON + 4 * MINUTE,
    });
  });
});
