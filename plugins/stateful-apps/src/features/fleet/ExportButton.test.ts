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
