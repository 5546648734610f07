import { fleetCsv } from './fleetCsv';

it('exports every page of the filter, and no formula', async () => {
  const sentences = ['=1+1', ' @a', 'b;-c', 'a "quote", too'];
  const listApps = async ({ cluster, cursor = '0' }) => ({
    items: [{ id: `${cluster}/n/app`, sentence: sentences[cursor] }],
    nextCursor: cursor < 3 ? String(Number(cursor) + 1) : undefined,
  });
  const lines = (await fleetCsv({ listApps }, { cluster: 'prod' }))
    .trim()
    .split('\r\n')
    .slice(1);
  expect(lines).toEqual(
    [`"'=1+1"`, `"' @a"`, `"b;'-c"`, '"a ""quote"", too"'].map(it =>
      expect.stringContaining(`"prod","n","app","","","",${it},`),
    ),
  );
});

it('exports the schedule, the newest copy and the last restore', async () => {
  const protection = {
    code: 'Covered',
    isStated: true,
    schedule: { text: '5m', intervalSeconds: 3600, nextAt: 'next' },
    newestAt: 'newest',
    lastRestore: { kind: 'restore', triedAt: 'tried' },
  };
  const items = [protection, {}].map(it => ({ id: 'c/n/a', protection: it }));
  const csv = await fleetCsv({ listApps: async () => ({ items }) }, {});
  expect(
    csv
      .trim()
      .split('\r\n')
      .map(it => it.replaceAll('"', '').split(',').slice(-11, -3).join()),
  ).toEqual([
    'schedule,intervalSeconds,nextRun,newestCopy,lastRestore,lastRestoreKind,protectionCode,protectionIsStated',
    '5m,3600,next,newest,tried,restore,Covered,true',
    ',,,,never,,,',
  ]);
});

/** Some columns of each app's line. */
async function exported(apps: object[], columns: string[]) {
  const items = apps.map(it => ({ id: 'c/n/a', ...it }));
  const csv = await fleetCsv({ listApps: async () => ({ items }) }, {});
  const [header, ...rows] = csv
    .trim()
    .split('\r\n')
    .map(it => it.replaceAll('"', '').split(','));
  return rows.map(row => columns.map(it => row[header.indexOf(it)]).join());
}

it('calls an app healthy only if the page does', async () => {
  const app = {
    state: 'healthy',
    identities: 'h',
    details: { reason: 'Healthy' },
  };
  const apps = [
    app,
    { ...app, checked: 'pods' },
    { ...app, identities: '', details: { reason: 'ScaledToZero' } },
    { ...app, isFilling: true, details: { reason: 'VolumeFilling' } },
  ];
  expect(await exported(apps, ['state', 'reason'])).toEqual([
    'healthy,',
    'pods-ready,',
    'stopped,ScaledToZero',
    'filling-up,VolumeFilling',
  ]);
});

it('exports the restore test, and readable files as no pass', async () => {
  const test = { state: 'readable', reason: 'Why', testedAt: 'then' };
  const apps = [{ test }, { state: 'unprotected' }, { state: 'no-data' }];
  expect(
    await exported(
      apps.map(protection => ({ protection })),
      ['restoreTest', 'restoreTestReason', 'restoreTestedAt'],
    ),
  ).toEqual(['readable,Why,then', 'never,,', ',,']);
});
