import { TestDatabases } from '@backstage/backend-test-utils';
import { CommitGroup } from './CommitGroup';

describe('a group of writes', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

  async function prepare() {
    const knex = await databases.init('SQLITE_3');
    await knex.schema.createTable('notes', table =>
      table.string('text').primary(),
    );
    let commits = 0;
    knex.on('query', ({ sql }: { sql: string }) => {
      if (sql.startsWith('COMMIT')) commits += 1;
    });
    const group = new CommitGroup<string, string>(knex, async (tx, texts) => {
      await tx('notes').insert(texts.map(text => ({ text })));
      return [...texts];
    });
    const write = (text: string) => group.write(text);
    const notes = () => knex('notes').orderBy('text').pluck('text');
    return { write, notes, commits: () => commits };
  }

  it("uses few commits, and returns each write's result", async () => {
    const { write, notes, commits } = await prepare();
    const texts = Array.from({ length: 300 }, (_, n) => String(n + 100));
    expect(await Promise.all(texts.map(write))).toEqual(texts);
    expect(await notes()).toEqual(texts);
    expect(commits()).toBe(3);
  });

  it('yields to the event loop between commits', async () => {
    const { write, commits } = await prepare();
    const writes = Array.from({ length: 300 }, (_, n) => write(String(n)));
    await writes[0];
    await new Promise(resolve => setImmediate(resolve));
    expect(commits()).toBeLessThan(3);
    await Promise.all(writes);
  });

  it('keeps the other writes when one fails', async () => {
    const { write, notes } = await prepare();
    const ends = await Promise.allSettled(['a', 'b', 'a', 'c'].map(write));
    expect(ends.map(({ status }) => status)).toEqual([
      'fulfilled',
      'fulfilled',
      'rejected',
      'fulfilled',
    ]);
    expect(await notes()).toEqual(['a', 'b', 'c']);
  });
});
