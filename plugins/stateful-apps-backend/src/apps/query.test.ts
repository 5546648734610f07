import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { makeView } from '../__testUtils__/makeView';
import { countFacets, matchesFacets, matchesQuery, pageOfRows } from './query';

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

it('lists a healthy app first if its protection fails', () => {
  const [a, b] = ['protected', 'failing'].map((state, at) => {
    const view = makeView({ name: `app-${at}`, protection: { state } });
    return { view, summary: { ...summarizeApp(view), state: 'healthy' } };
  });
  expect(pageOfRows([a, b], { limit: 1 }).page).toEqual([b]);
});

it('counts the healthy apps that are filling up', () => {
  const row = summarizeApp(assessApp(loadFixture('web-two-identities'), 1));
  expect(countFacets([row], {})).not.toHaveProperty('filling');
  expect(countFacets([row, { ...row, isFilling: true }], {})).toMatchObject({
    counts: { healthy: 2 },
    filling: 1,
  });
});

describe('restore tests', () => {
  const records = Object.entries({
    passed: { state: 'protected', test: { state: 'passed' } },
    readable: { state: 'protected', test: { state: 'readable' } },
    local: { state: 'local', test: { state: 'passed' } },
    untried: { state: 'protected', test: { state: 'not-tested' } },
    velero: { state: 'protected' },
    cache: { state: 'no-data' },
  }).map(([name, protection]) => {
    const view = makeView({ name, protection });
    return { view, summary: summarizeApp(view) };
  });

  it.each([
    [{ unproven: true }, ['local', 'untried', 'velero']],
    [{ restoreTest: ['never'] }, ['velero']],
    [{ restoreTest: ['passed'] }, ['passed', 'local']],
  ])('select for %j the apps %j', (query, names) => {
    const matching = records.filter(
      it => matchesQuery(it, query, 0) && matchesFacets(it.summary, query),
    );
    expect(matching.map(it => it.view.ref.name)).toEqual(names);
  });

  const rows = records.map(it => it.summary);

  it('and protection are each counted with the filter of the other', () => {
    const facets = { protection: ['local'], restoreTest: ['passed'] };
    expect(countFacets(rows, facets)).toMatchObject({
      protection: { protected: 1, local: 1, 'no-data': 0 },
      restoreTests: { passed: 1, never: 0 },
    });
  });

  it('are counted for the apps with data', () => {
    expect(countFacets(rows, {})).toMatchObject({
      restoreTests: {
        failed: 0,
        never: 1,
        'not-tested': 1,
        readable: 1,
        passed: 2,
      },
    });
  });

  it('have no details in a summary', () => {
    const brief = { state: 'passed', reason: 'Why', testedAt: 'then' };
    const test = { ...brief, last: { id: 'a' }, nextAt: 'soon' };
    const view = makeView({ protection: { state: 'protected', test } });
    expect(summarizeApp(view).protection.test).toEqual(brief);
  });
});
