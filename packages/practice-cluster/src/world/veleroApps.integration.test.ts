import { createWorld } from '../createWorld';

it('copies wiki and skips uploads, and lets old Backups expire', () => {
  const { store, clock } = createWorld({
    seed: 1,
    storage: true,
    velero: true,
    now: Date.parse('2027-01-05T10:00:00Z'),
    settled: true,
  });
  const copied = () =>
    store
      .list('podvolumebackups', 'velero')
      .map(it => it.metadata.annotations?.['velero.io/pvc-name']);
  expect(
    store.list('statefulsets', 'archive').map(it => it.status.readyReplicas),
  ).toEqual([1, 1]);
  expect(copied()).toEqual(['www-wiki-0']);

  store.update('backups', 'velero', 'hourly-20270105095000', draft => {
    draft.status.expiration = '2027-01-05T10:00:00Z';
  });
  clock.advance(3_600_000);
  expect(copied()).toEqual(['www-wiki-0']);
});
