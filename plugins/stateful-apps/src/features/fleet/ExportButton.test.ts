import { fleetCsv } from './ExportButton';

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
    lastRestore: { kind: 'copy', triedAt: 'tried' },
  };
  const items = [protection, {}].map(it => ({ id: 'c/n/a', protection: it }));
  const csv = await fleetCsv({ listApps: async () => ({ items }) }, {});
  expect(
    csv
      .trim()
      .split('\r\n')
      .map(it => it.replaceAll('"', '').split(',').slice(-8).join()),
  ).toEqual([
    'schedule,intervalSeconds,nextRun,newestCopy,lastRestore,lastRestoreKind,protectionCode,protectionIsStated',
    '5m,3600,next,newest,tried,copy,Covered,true',
    ',,,,never,,,',
  ]);
});
