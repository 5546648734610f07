import * as fc from 'fast-check';
import { expiredBackups } from './retention';
import {
  backup,
  DAY,
  HOUR,
  iso,
  kept,
  NOW,
} from './__testUtils__/backupHistory';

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
    ['taken manually', { trigger: 'manual' }],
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
