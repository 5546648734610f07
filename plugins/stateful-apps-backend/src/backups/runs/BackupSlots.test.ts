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
  await expect(fill('healthy')[0].transfer()).resolves.toBeUndefined();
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

it('transfers 8 snapshots at once if 30 clusters respond together', async () => {
  const { clock, start } = open();
  const started = THIRTY.map(it => start(it));
  const reading = [];
  for (const backup of started)
    void backup.transfer().then(() => reading.push(backup));
  for (let left = started.length; left > 0; left--) {
    await clock.advance(1);
    expect(reading).toHaveLength(Math.min(left, 8));
    reading.shift().end.abort();
  }
});

it("lets a survivor's backup pass the queue, and ends a wait at shutdown", async () => {
  const { slots, start } = open();
  await Promise.all(THIRTY.slice(0, 8).map(it => start(it).transfer()));
  expect(slots.isFree('late', 'schedule')).toBe(false);
  expect(slots.isFree('late', 'quorum-lost')).toBe(true);
  await start('late', 'quorum-lost').transfer();
  const { transfer, end } = start('late');
  const waiting = transfer();
  end.abort(new Error('Stopped.'));
  await expect(waiting).rejects.toThrow('Stopped.');
});
