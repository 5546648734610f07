import { LogEntry } from '@stateful-apps/backstage-plugin-common';
import { LogRing } from './LogRing';

function entries(count: number, text = 'x'): LogEntry[] {
  return Array.from({ length: count }, () => ({
    time: '2026-11-22T10:00:00.000000000Z',
    pod: 'web-0',
    container: 'nginx',
    text,
  }));
}

describe('LogRing', () => {
  it('returns the entries after a position, in parts', () => {
    const ring = new LogRing(100);
    ring.push(entries(700));
    const first = ring.read(100);
    expect(first).toMatchObject({ leftOut: 0, next: 600 });
    expect(ring.read(first.next).entries).toHaveLength(200);
    expect(ring.read(ring.end)).toEqual({ entries: [], leftOut: 0, next: 800 });
  });

  it('evicts old entries, and reports how many a slow reader missed', () => {
    const ring = new LogRing(0);
    for (let turn = 0; turn < 20; turn += 1) ring.push(entries(1_000));
    expect(ring.all()).toHaveLength(5_000);
    expect(ring.read(10)).toMatchObject({ leftOut: 14_990, next: 15_500 });
  });

  it('is bounded by characters, too, and so is each part', () => {
    const ring = new LogRing(0);
    for (let turn = 0; turn < 20; turn += 1) {
      ring.push(entries(500, 'x'.repeat(4_000)));
    }
    expect(ring.all()).toHaveLength(1_000);
    expect(ring.read(ring.start).entries).toHaveLength(50);
    // An oversized entry must not block a reader.
    ring.push(entries(1, 'x'.repeat(300_000)));
    expect(ring.read(ring.end - 1).entries).toHaveLength(1);
  });
});
