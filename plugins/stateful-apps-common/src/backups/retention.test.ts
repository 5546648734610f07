import fc from 'fast-check';
import { expiredBackups } from './retention';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
// A Wednesday.
const NOW = Date.parse('2026-03-04T12:00:00Z');
const ONLY_ONE = { last: 1, daily: 0, weekly: 0, safetyDays: 7 };
const iso = ms => new Date(ms).toISOString();

function backup(ago: number, changes = {}) {
  return {
    id: iso(NOW - ago),
    createdAt: iso(NOW - ago),
    setUid: 'first',
    owners: ['group:default/a'],
    trigger: 'schedule',
    counts: { keys: 5 },
    ...changes,
  };
}

function kept(backups, policy, now = NOW) {
  const expired = expiredBackups(backups, policy, now);
  return backups.filter(each => !expired.includes(each));
}

describe('expiredBackups', () => {
  it('keeps the newest, and the newest of each day and week', () => {
    const hourly = Array.from({ length: 24 * 30 }, (_, i) => backup(i * HOUR));
    const policy = { ...ONLY_ONE, last: 2, daily: 3, weekly: 3 };
    expect(kept(hourly, policy).map(each => each.id.slice(5, 13))).toEqual([
      '03-04T12',
      '03-04T11',
      '03-03T23',
      '03-02T23',
      '03-01T23',
      '02-22T23',
    ]);
  });

  it('lets no pipeline displace the backups of others', () => {
    const [ci, older, other] = ['ci', 'ci', 'cd'].map((subject, i) =>
      backup(i * HOUR, { trigger: 'manual', createdBy: `service:${subject}` }),
    );
    const scheduled = backup(DAY);
    expect(kept([ci, older, other, scheduled], ONLY_ONE)).toEqual([
      ci,
      other,
      scheduled,
    ]);
  });

  it("keeps one token's backup before a drop, whatever drops another sees", () => {
    const by = (subject, hours, keys) =>
      backup(hours * HOUR, {
        createdBy: `service:${subject}`,
        counts: { keys },
      });
    const own = [by('ci', 50, 10), by('ci', 51, 100)];
    const others = Array.from({ length: 30 }, (_, i) =>
      by('cd', i, i % 2 ? 900 : 10),
    );
    expect(kept([...others, ...own], ONLY_ONE)).toContain(own[1]);
  });

  it('does not count days without a backup', () => {
    const rare = [100, 200, 300].map(days => backup(days * DAY));
    expect(kept(rare, { ...ONLY_ONE, daily: 2 })).toEqual(rare.slice(0, 2));
  });

  it('expires an old safety backup once a regular backup follows it', () => {
    const safety = [8, 9].map(n => backup(n * DAY, { trigger: 'safety' }));
    expect(kept(safety, ONLY_ONE)).toEqual([safety[0]]);
    expect(kept([backup(0), ...safety], ONLY_ONE)).toEqual([backup(0)]);
  });

  it('keeps the last backup before a loss after the restore', () => {
    const empty = backup(5 * DAY, { afterLossAt: iso(NOW - 6 * DAY) });
    const [a, b, c, d] = [0, 1, 7, 8].map(days => backup(days * DAY));
    expect(kept([a, b, empty, c, d], ONLY_ONE)).toEqual([a, empty, c]);
  });

  it('does not let a backup from the future displace new ones', () => {
    const backups = [backup(-400 * DAY), backup(0), backup(HOUR)];
    expect(kept(backups, ONLY_ONE)).toEqual(backups.slice(0, 2));
  });

  it('ignores the order of the owners', () => {
    const backups = [
      backup(0, { owners: ['a', 'b'] }),
      backup(1, { owners: ['b', 'a'] }),
    ];
    expect(kept(backups, ONLY_ONE)).toEqual([backups[0]]);
  });
});

describe('expiredBackups, for any history', () => {
  const policies = fc.record({
    last: fc.integer({ min: 1, max: 4 }),
    daily: fc.nat(4),
    weekly: fc.nat(3),
    safetyDays: fc.integer({ min: 1, max: 10 }),
  });
  const mostly = (usual, ...others) =>
    fc.constantFrom(usual, usual, usual, usual, ...others);
  const histories = fc
    .array(
      fc.record({
        hours: fc.nat(24 * 40),
        trigger: mostly('schedule', 'safety', 'upload', 'quorum-lost'),
        setUid: mostly('first', 'second'),
        afterLossAt: mostly(undefined, iso(NOW - 50 * DAY)),
        counts: mostly({ keys: 5 }, { keys: 0 }, undefined),
      }),
      { minLength: 1, maxLength: 60, size: 'max' },
    )
    .map(items =>
      items.map(({ hours, ...rest }, i) =>
        backup(hours * HOUR + i, { ...rest, id: `old-${i}` }),
      ),
    );
  const forAll = check => fc.assert(fc.property(histories, policies, check));

  it('keeps the newest backup, and the newest regular one', () =>
    forAll((backups, policy) => {
      const newestFirst = [...backups].sort((a, b) =>
        b.createdAt.localeCompare(a.createdAt),
      );
      const regular = newestFirst.find(each => each.trigger === 'schedule');
      const expired = expiredBackups(backups, policy, NOW);
      expect(expired).not.toContain(newestFirst[0]);
      expect(expired).not.toContain(regular);
    }));

  it('keeps every recent safety backup', () =>
    forAll((backups, policy) => {
      const recent = expiredBackups(backups, policy, NOW).filter(
        ({ trigger, createdAt }) =>
          trigger === 'safety' &&
          NOW - Date.parse(createdAt) <= policy.safetyDays * DAY,
      );
      expect(recent).toEqual([]);
    }));

  it('does not depend on the order, and expires nothing the second time', () =>
    forAll((backups, policy) => {
      const once = kept(backups, policy);
      expect(kept([...backups].reverse(), policy).reverse()).toEqual(once);
      expect(kept(once, policy)).toEqual(once);
    }));

  it('keeps no more of a series than the rules add up to', () =>
    forAll((backups, policy) => {
      const series = backups.map(each =>
        backup(0, { id: each.id, createdAt: each.createdAt }),
      );
      const { length } = kept(series, policy);
      const { last, daily, weekly } = policy;
      expect(length).toBeLessThanOrEqual(last + daily + weekly);
      expect(length).toBeGreaterThanOrEqual(Math.min(last, series.length));
    }));

  it.each([
    ['after a loss', { afterLossAt: iso(NOW + 1) }],
    ['of a recreated StatefulSet', { setUid: 'third' }],
    ['of another owner', { owners: ['group:default/b'] }],
    ['without keys', { counts: { keys: 0 } }],
    ['that were uploaded', { trigger: 'upload' }],
    ['taken for safety', { trigger: 'safety' }],
    ['taken without a quorum', { trigger: 'quorum-lost' }],
  ])('never displaces regular backups by backups %s', (_, changes) =>
    forAll((backups, policy) => {
      const before = kept(backups, policy);
      const regular = before.filter(
        each => each.trigger === 'schedule' && each.counts?.keys !== 0,
      );
      let all = before;
      for (let day = 1; day < 60; day += 2) {
        const added = backup(-day * DAY, changes);
        all = kept([...all, added], policy, NOW + day * DAY);
      }
      expect(all).toEqual(expect.arrayContaining(regular));
    }),
  );
});
