import { ManualClock } from '../../__testUtils__/ManualClock';
import { BackupSlots } from './BackupSlots';

const THIRTY = Array.from({ length: 30 }, (_, i) => `cluster-${i}`);

function open() {
  const clock = new ManualClock();
  const slots = new BackupSlots(clock);
  const start = (cluster, trigger = 'schedule') => {
    const end = new AbortController();
    return { ...slots.take(cluster, trigger, end.signal), end };
  };
  const fill = cluster => {
    const started = [];
    while (slots.isFree(cluster, 'schedule')) started.push(start(cluster));
    return started;
  };
  return { clock, slots, start, fill };
}

it('leaves a cluster all its slots while 30 others are silent', async () => {
  const { clock, fill } = open();
  for (const cluster of THIRTY) {
    expect(fill(cluster)).toHaveLength(3);
    await clock.advance(5_000);
  }
  expect(fill('healthy')).toHaveLength(3);
});

it('leaves a cluster a slot while the transfers of three others stall', async () => {
  const { fill } = open();
  for (const cluster of ['a', 'b', 'c'])
    await Promise.all(fill(cluster).map(it => it.transfer()));
  await expect(fill('healthy')[0].transfer()).resolves.toBeDefined();
});

it('requests 8 snapshots at once, and reaches a cluster behind 30 silent ones', async () => {
  const { clock, slots, fill } = open();
  expect(THIRTY.flatMap(fill)).toHaveLength(8);
  // The worst order: the silent clusters go first in every tick.
  for (let tick = 0; tick < 15; tick++) {
    await clock.advance(5_000);
    THIRTY.forEach(fill);
  }
  expect(slots.isFree('healthy', 'schedule')).toBe(true);
});

/** Starts a transfer for each cluster. The result lists those that may read, in order. */
function transferring(start, clusters, trigger, reading = []) {
  for (const cluster of clusters) {
    const backup = { ...start(cluster, trigger), cluster, trigger };
    backup.transfer([]).then(
      () => reading.push(backup),
      () => {},
    );
  }
  return reading;
}

it.each(['schedule', 'quorum-lost', 'manual'])(
  'transfers 8 snapshots at once if 30 clusters respond to a %s backup',
  async trigger => {
    const { clock, slots, start } = open();
    const reading = transferring(start, THIRTY, trigger);
    expect(slots.isFree('late', trigger)).toBe(trigger !== 'schedule');
    for (let left = THIRTY.length; left > 0; left--) {
      await clock.advance(1);
      expect(reading).toHaveLength(Math.min(left, 8));
      reading.shift().end.abort();
    }
  },
);

it("never queues a safety backup, and lets a survivor's backup go next", async () => {
  const { clock, start } = open();
  const first = transferring(start, THIRTY.slice(0, 8), 'schedule');
  const next = [];
  for (const trigger of ['schedule', 'manual', 'quorum-lost', 'safety'])
    transferring(start, [trigger], trigger, next);
  await clock.advance(1);
  expect(next.map(it => it.trigger)).toEqual(['safety']);
  first.pop().end.abort();
  await clock.advance(1);
  expect(next).toHaveLength(1);
  for (const { end } of first) end.abort();
  await clock.advance(1);
  expect(next.map(it => it.trigger)).toEqual([
    'safety',
    'quorum-lost',
    'manual',
    'schedule',
  ]);
});

it('leaves half of the slots to others while 30 apps of a slow cluster wait', async () => {
  const { clock, slots, start } = open();
  const slow = transferring(start, Array(30).fill('slow'), 'quorum-lost');
  const others = transferring(start, ['a', 'b', 'c'], 'quorum-lost');
  await clock.advance(1);
  expect([slow.length, others.length]).toEqual([4, 3]);
  expect(slots.isFree('d', 'schedule')).toBe(true);
});

it('frees the slot of a transfer that stalls, and queues it when it continues', async () => {
  const { clock, start } = open();
  let wake;
  const awake = new Promise(resolve => (wake = resolve));
  async function* snapshot() {
    yield 'first';
    await awake;
    yield 'second';
  }
  const received = [];
  for (const cluster of THIRTY.slice(0, 8)) {
    const bytes = await start(cluster, 'quorum-lost').transfer(snapshot());
    void (async () => {
      for await (const chunk of bytes) received.push(chunk);
    })();
  }
  const others = transferring(start, THIRTY.slice(8), 'quorum-lost');
  await clock.advance(4_999);
  expect(others).toHaveLength(0);
  await clock.advance(1);
  expect(others).toHaveLength(8);

  wake();
  await clock.advance(1);
  expect(received).not.toContain('second');
  others[0].end.abort();
  await clock.advance(1);
  expect(received.filter(it => it === 'second')).toHaveLength(1);
});

it("gives a free slot to a survivor's backup beside its cluster's scheduled ones", async () => {
  const { clock, start } = open();
  transferring(start, ['a', 'a', 'a', 'b'], 'schedule');
  const urgent = transferring(start, ['a'], 'quorum-lost');
  await clock.advance(1);
  expect(urgent).toHaveLength(1);
});

it('holds the buffers of at most 16 transfers if all stall', async () => {
  const { clock, start } = open();
  let started = 0;
  async function* snapshot() {
    started += 1;
    yield await new Promise(() => {});
  }
  for (const cluster of THIRTY) {
    void start(cluster, 'quorum-lost')
      .transfer(snapshot())
      .then(it => it.next());
  }
  for (let tick = 0; tick < 6; tick++) await clock.advance(5_000);
  expect(started).toBe(16);
});

it('ends a wait at shutdown', async () => {
  const { start } = open();
  await Promise.all(THIRTY.slice(0, 8).map(it => start(it).transfer()));
  const { transfer, end } = start('late');
  const waiting = transfer();
  end.abort(new Error('Stopped.'));
  await expect(waiting).rejects.toThrow('Stopped.');
});
