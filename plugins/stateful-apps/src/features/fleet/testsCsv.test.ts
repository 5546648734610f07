import { testsCsv } from './testsCsv';

it('exports every page of a year, with text as text and files as readable', async () => {
  const record = (test: object) => ({
    cluster: 'a',
    namespace: 'b',
    name: 'c',
    test,
  });
  const listAll = jest
    .fn()
    .mockResolvedValueOnce({
      items: [record({ state: 'passed', engine: 'files', copy: '=1+1' })],
      nextCursor: 'second',
    })
    .mockResolvedValueOnce({ items: [], nextCursor: 'third' })
    .mockResolvedValueOnce({
      items: [record({ state: 'passed', engine: 'redis', reason: 'A "b"' })],
    });
  const csv = await testsCsv({ listAll }, Date.UTC(2027, 0, 10));
  expect(csv.split('\r\n').slice(1)).toEqual([
    expect.stringContaining(`"c","","readable","","","files","","'=1+1"`),
    expect.stringContaining('"passed","","A ""b""","redis"'),
    '',
  ]);
  expect(listAll).toHaveBeenLastCalledWith({
    since: '2026-01-09T00:00:00.000Z',
    limit: 500,
    cursor: 'third',
  });
});
