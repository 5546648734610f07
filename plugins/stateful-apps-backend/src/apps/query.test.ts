import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { countStates, matchesQuery, pageOfRows } from './query';

describe('the search', () => {
  const view = assessApp(loadFixture('consul-persistent-healthy'), 1);
  const { name: pod, volumes } = view.identities[1];
  const { claim } = volumes.find(it => it.claim);
  view.leftoverClaims = [
    { name: 'old-claim-7', phase: 'Bound', volume: 'pvc-41db07' },
    { name: 'archive', phase: 'Pending' },
  ];
  const finds = (search: string) =>
    matchesQuery({ view, summary: summarizeApp(view) }, { search }, 0);

  it.each([
    pod,
    `${view.ref.namespace}/${pod}`,
    ` ${claim.name.toUpperCase()} `,
    claim.volume,
    claim.volume.slice(0, 12),
    'old-claim-7',
    'pvc-41db07',
    'archive',
  ])('finds an app by its pod, PVC or PersistentVolume: %s', search => {
    expect(finds(search)).toBe(true);
  });

  it.each([`${pod}0`, `other/${pod}`, 'data', 'db', 'pvc', 'undefined'])(
    'does not find it by %s',
    search => expect(finds(search)).toBe(false),
  );
});

it('continues a list after an app that is filling up, which comes first', () => {
  const view = assessApp(loadFixture('web-two-identities'), 1);
  const healthy = { view, summary: summarizeApp(view) };
  const filling = { view, summary: { ...healthy.summary, isFilling: true } };
  const list = cursor => pageOfRows([healthy, filling], { limit: 1, cursor });
  expect(list().page).toEqual([filling]);
  expect(list(list().nextCursor).page).toEqual([healthy]);
});

it('counts the healthy apps that are filling up', () => {
  const row = summarizeApp(assessApp(loadFixture('web-two-identities'), 1));
  expect(countStates([row])).not.toHaveProperty('filling');
  expect(countStates([row, { ...row, isFilling: true }])).toMatchObject({
    counts: { healthy: 2 },
    filling: 1,
  });
});
