import { TestDatabases } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';

/** Like `TestDatabases`, but with SQLite in a file: a database in memory disables repairs. */
export function emptyDatabases() {
  const databases = TestDatabases.create({ disableDocker: true });
  const files = [];
  afterAll(() => Promise.all(files.map(({ close }) => close())));
  return {
    eachSupportedId: () => databases.eachSupportedId(),
    async init(id): Promise<Knex> {
      if (id !== 'SQLITE_3') return databases.init(id);
      const file = await openFileDatabase();
      files.push(file);
      return file.knex;
    },
  };
}
