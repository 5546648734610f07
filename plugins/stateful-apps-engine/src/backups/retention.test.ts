import { expiredBackups } from './retention';
import {
  backup,
  DAY,
  HOUR,
  iso,
  kept,
  NOW,
  ONLY_ONE,
} from './__testUtils__/backupHistory';

describe('expiredBackups', () => {
  it('keeps the last backup of the healthy app', () => {
    const later = [1, 2].map(it =>
      backup(it * HOUR, { isOfUnhealthyApp: true }),
    );
    const [good, older] = [backup(30 * DAY), backup(31 * DAY)];
    expect(kept([...later, good, older], ONLY_ONE)).toEqual([later[0], good]);
  });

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

  it.each([5, 0])('keeps manual backups of %d keys apart', keys => {
    const counts = { keys };
    const manual = [8, 9].map(n =>
      backup(n * DAY, { trigger: 'manual', counts }),
    );
    const scheduled = [0, 1].map(n => backup(n * DAY, { counts }));
    expect(kept([...scheduled, ...manual], ONLY_ONE)).toEqual([
      scheduled[0],
      manual[0],
    ]);
  });

  describe('around an upgrade of Consul', () => {
    /** One backup a week, newest first, each as `<version> [<trigger>]`. Returns the positions that stay. */
    const keptOf = (...history: string[]) => {
      const backups = history.map((text, weeks) => {
        const [version, trigger = 'schedule'] = text.split(' ');
        const consul = version === '?' ? {} : { version };
        return backup(weeks * 7 * DAY, { consul, trigger });
      });
      const once = kept(backups, ONLY_ONE);
      expect(kept(once, ONLY_ONE)).toEqual(once);
      return once.map(it => backups.indexOf(it));
    };

    it.each([
      ['by the plugin', ['2', '2', '1 safety', '1'], [0, 2]],
      ['by another tool', ['2', '2', '1', '1'], [0, 2]],
      ['that was undone', ['1', '2', '2', '1 safety', '1'], [0, 1, 3]],
      ['with a backup of unknown version', ['2', '?', '1', '1'], [0, 2]],
      ['with a later upload', ['2', '1 upload', '1', '1'], [0, 1, 2]],
      ['that lost the quorum', ['2', '1 quorum-lost', '1 safety'], [0, 1, 2]],
    ])('keeps the last backup before one %s', (_, history, positions) => {
      expect(keptOf(...history)).toEqual(positions);
    });

    it('keeps one backup each of five versions', () => {
      expect(keptOf(...'87654321')).toEqual([0, 1, 2, 3, 4, 5]);
      expect(keptOf(...'3212121')).toEqual([0, 1, 2]);
    });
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
