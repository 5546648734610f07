import { rmSync } from 'node:fs';
import { TestDatabases } from '@backstage/backend-test-utils';
import { APP, HOUR_MS, StorageHarness } from './__testUtils__/StorageHarness';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const keeping = (last: number, more = {}) => ({
  retention: { last, daily: 0, weekly: 0, ...more },
});

afterEach(() => StorageHarness.cleanUp());

describe.each(databases.eachSupportedId())('a shared store, %p', id => {
  let production: StorageHarness;
  let laptop: StorageHarness;
  beforeAll(async () => {
    production = await StorageHarness.create(await databases.init(id));
    laptop = await StorageHarness.create(await databases.init(id));
  });
  beforeEach(async () => {
    production = await StorageHarness.create(production.knex);
    laptop = await StorageHarness.create(laptop.knex);
    await production.loseDatabase();
    await laptop.loseDatabase();
  });

  const onLaptop = (settings = {}) =>
    laptop.start({
      ...settings,
      store: { directory: production.directory, copyLocation: 'remote' },
    });
  const pass = (ms: number) =>
    Promise.all([production.clock.advance(ms), laptop.clock.advance(ms)]);
  /** Saves backups an hour apart, and returns them newest first. */
  async function saveHourly(backend, count: number) {
    const saved = [];
    while (saved.length < count) {
      await pass(HOUR_MS);
      saved.unshift(await backend.save({ trigger: 'schedule' }));
    }
    return saved;
  }
  const idsOf = backups => backups.map(it => it.id);

  it("lists another installation's backups, but neither prunes nor counts them", async () => {
    const backend = await onLaptop(keeping(2));
    const own = await saveHourly(backend, 3);
    const others = await saveHourly(await production.start(), 3);
    await backend.maintain();
    await backend.repository.prune(APP);
    expect(await backend.ids()).toEqual(idsOf([...others, own[0], own[1]]));
    expect(await backend.storeWarnings()).toEqual([
      expect.stringContaining('no record of saving (3)'),
    ]);
  });

  it('reports no loss if the other installation prunes, but does if the store is emptied', async () => {
    const other = await production.start(keeping(1));
    const [newest] = await saveHourly(other, 2);
    const backend = await onLaptop();
    expect(await backend.ids()).toHaveLength(2);
    await other.repository.prune(APP);
    await pass(HOUR_MS);
    await backend.maintain();
    expect(await backend.ids()).toEqual([newest.id]);
    expect(await backend.warnings(APP)).toEqual([]);

    rmSync(production.directory, { recursive: true });
    await pass(HOUR_MS);
    await backend.maintain();
    expect(await backend.warnings(APP)).toEqual([
      expect.stringContaining('missing from the store'),
    ]);
  });

  it('adopts the backups from before a lost database, and no later ones', async () => {
    const old = await saveHourly(await production.start(), 3);
    await production.loseDatabase();
    const unaware = await production.start(keeping(1));
    await unaware.repository.prune(APP);
    expect(await unaware.ids()).toEqual(idsOf(old));
    const [warning] = await unaware.storeWarnings();
    const [, adoptBefore] = /adoptBefore to (.*)\.$/.exec(warning)!;

    const later = await saveHourly(await onLaptop(), 2);
    await (await production.start(keeping(1, { adoptBefore }))).maintain();
    // The adoption outlasts the setting.
    const backend = await production.start(keeping(1));
    await backend.repository.prune(APP);
    expect(await backend.ids()).toEqual(idsOf([...later, old[0]]));
  });

  it('adopts backups in the scan that finds them', async () => {
    const [newest] = await saveHourly(await production.start(), 2);
    await pass(HOUR_MS);
    const adoptBefore = new Date(laptop.clock.now()).toISOString();
    const backend = await onLaptop(keeping(1, { adoptBefore }));
    await backend.repository.prune(APP);
    expect(await backend.ids()).toEqual([newest.id]);
    expect(await backend.storeWarnings()).toEqual([]);
  });

  it('prunes the backups that an earlier release indexed', async () => {
    const [newest] = await saveHourly(await production.start(), 2);
    await (await onLaptop()).maintain();
    const directory = `${__dirname}/../../../migrations`;
    const name = '20270105_found_backups.js';
    await laptop.knex.migrate.down({ directory, name });
    await laptop.knex.migrate.up({ directory, name });
    const backend = await onLaptop(keeping(1));
    await backend.repository.prune(APP);
    expect(await backend.ids()).toEqual([newest.id]);
  });
});
