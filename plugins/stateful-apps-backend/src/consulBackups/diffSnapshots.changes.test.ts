import { withoutNames } from '@stateful-apps/backstage-plugin-common/internal';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import {
  buildSnapshot,
  keyRecord,
  nodeRecords,
  sessionRecord,
  streamOf,
} from '../__testUtils__/snapshots';
import { diffSnapshots } from './diffSnapshots';

async function diffOf(backup, live, options?) {
  const [saved, current] = await Promise.all(
    [backup, live].map(records => buildSnapshot(records)),
  );
  const snapshots = {
    backup: () => streamOf(saved),
    live: () => streamOf(current),
  };
  return diffSnapshots(snapshots, options);
}

async function compare(backup, live, options?) {
  return (await diffOf(backup, live, options)).changes!;
}

const namesByCode = ({ warnings }) =>
  Object.fromEntries(warnings.map(({ code, names }) => [code, names]));

const token = (AccessorID, Description) => [
  17,
  { AccessorID, Description, SecretID: `secret-of-${AccessorID}` },
];

describe('the changes besides keys', () => {
  it("omits the servers' nodes, but not their other services or the clients", async () => {
    const node = (Node, ID, ...services) =>
      nodeRecords({ Node, ID, Address: '10.0.0.1' }, { services });
    const { records } = await compare(
      [...node('consul-0', 'a', 'consul'), ...node('consul-3', 'b', 'consul')],
      [
        ...node('consul-0', 'c', 'consul'),
        ...node('consul-1', 'd', 'consul', 'web'),
        ...node('client', 'e'),
      ],
    );
    expect(records.flatMap(it => it.items)).toEqual([
      { name: 'web on consul-1 at 10.0.0.1:80', change: 'removed' },
      { name: 'client at 10.0.0.1', change: 'removed' },
    ]);
  });

  it('names every type of a real snapshot, and none of its secrets', async () => {
    const file = join(__dirname, 'archive/__fixtures__/consul-1.14.11.tgz');
    const empty = await buildSnapshot([]);
    const { changes } = await diffSnapshots({
      backup: () => createReadStream(file),
      live: () => streamOf(empty),
    });
    const names = Object.fromEntries(
      changes!.records.map(it => [it.type, it.items!.map(({ name }) => name)]),
    );
    expect(names).toEqual({
      tokens: expect.arrayContaining([
        '77e82982-4645-b284-b3f0-8429745b26e2 "Initial Management Token"',
      ]),
      policies: ['builtin/global-read-only', 'global-management', 'read-app'],
      roles: ['reader'],
      authMethods: ['example'],
      bindingRules: ['example: role reader'],
      services: ['web on external at 192.0.2.1:80'],
      nodes: ['external at 192.0.2.1'],
      sessions: ['lock on server-0', 'lock2 on server-0'],
      configEntries: expect.arrayContaining(['service-defaults/web']),
      autopilot: [],
    });
    expect(changes!.warnings.map(({ code }) => code)).toEqual([
      'access-returns',
      'locks-change',
      'auth-methods',
    ]);
    // The tokens' secrets, the session IDs and the server management token.
    expect(JSON.stringify(changes)).not.toMatch(
      /1111-1111|5e4b4515|b2ec130a|c480eec7/,
    );
    expect(JSON.stringify(withoutNames(changes!))).not.toMatch(
      /77e82982|read-app|example|external|lock2|lock\/released/,
    );
  });

  it.each([
    ['other', ['ca-changes']],
    ['same', []],
  ])('warns of the %s CA root with %j', async (ID, codes) => {
    const { warnings } = await compare([[13, { ID: 'same' }]], [[13, { ID }]]);
    expect(warnings.map(({ code }) => code)).toEqual(codes);
  });

  it('names a revoked token that returns, although the count stays', async () => {
    const changes = await compare(
      [token('old', 'CI'), token('kept', '')],
      [token('kept', ''), token('new', 'is secret-of-new')],
    );
    expect(namesByCode(changes)).toEqual({
      'access-returns': ['token old "CI"'],
      'access-ends': ['token new'],
    });
  });

  it('counts records of an unknown type or layout, and unnamed queries', async () => {
    const { records } = await compare(
      [
        [60, { Secret: 'a' }],
        [23, { ID: 7 }],
        [7, { ID: 'capability' }],
      ],
      [[60, { Secret: 'b' }]],
    );
    expect(records.map(it => [it.type, it.totals, it.items])).toEqual([
      ['roles', { added: 1, changed: 0, removed: 0 }, []],
      ['preparedQueries', { added: 1, changed: 0, removed: 0 }, []],
      ['type60', { added: 1, changed: 0, removed: 1 }, []],
    ]);
  });

  it('lists a removal among many additions, and counts them all', async () => {
    const many = Array.from({ length: 150 }, (_, n) => token(`t${n}`, ''));
    const { warnings } = await compare(many, [token('z', '')]);
    expect(warnings).toMatchObject([
      { count: 150, names: { length: 100 } },
      { count: 1, names: ['token z'] },
    ]);
  });

  it('names the services that vanish, with and without an agent', async () => {
    const shop = { Node: 'shop', ID: 'a', Address: '10.0.0.1' };
    const db = { Node: 'db', ID: '', Address: '192.0.2.1' };
    const changes = await compare(nodeRecords(shop, { services: ['shop'] }), [
      ...nodeRecords(db, { services: ['db'], isExternal: true }),
      ...nodeRecords(shop, { services: ['cart', 'shop'] }),
    ]);
    expect(namesByCode(changes)).toEqual({
      'services-vanish': [
        'cart on shop at 10.0.0.1:80',
        'db on db at 192.0.2.1:80',
      ],
    });
  });

  describe('with locks', () => {
    const kept = keyRecord('jobs/kept', 'x', { Session: 'id-k' });
    const backup = [
      sessionRecord('id-a', 'A'),
      kept,
      keyRecord('jobs/leader', 'a', { Session: 'id-a' }),
    ];
    const live = [
      sessionRecord('id-b', 'B'),
      kept,
      keyRecord('jobs/leader', 'b', { Session: 'id-b' }),
      keyRecord('jobs/new', 'b', { Session: 'id-b' }),
    ];

    it('names those that change hands', async () => {
      expect(namesByCode(await compare(backup, live))).toEqual({
        'locks-change': [
          'jobs/leader (now: B on consul-0; in the backup: A on consul-0)',
          'jobs/new (now: B on consul-0; in the backup: nobody)',
        ],
      });
    });

    it('lists held keys as changes only for a whole restore', async () => {
      expect((await diffOf(backup, live)).items).toHaveLength(2);
      expect(await diffOf(backup, live, { prefix: 'jobs/' })).toMatchObject({
        items: [],
        totals: { added: 0, changed: 0, removed: 0, unchanged: 2 },
      });
    });

    it('names those that a restore of a prefix leaves alone', async () => {
      const changes = await compare(backup, live, { prefix: 'jobs/' });
      expect(changes.records).toEqual([]);
      expect(changes.keys).toEqual({ added: 0, changed: 0, removed: 0 });
      expect(namesByCode(changes)).toEqual({
        'held-keys': [
          'jobs/leader (B on consul-0)',
          'jobs/new (B on consul-0)',
        ],
      });
    });
  });

  it.each([
    ['vault/core/keyring', {}, ['vault/']],
    ['vault/core/keyring', { prefix: 'vault/' }, ['vault/']],
    ['vault/core/keyring', { prefix: 'vault/logical/' }, ['vault/']],
    ['vault/core/keyring', { keys: ['vault/sys/token'] }, ['vault/']],
    ['team/secrets/core/keyring', { prefix: 'team/' }, ['team/secrets/']],
    ['vault/core/keyring', { prefix: 'app/' }, undefined],
    ['vault/core/keyring', { keys: ['a', 'z'] }, undefined],
    ['vault/hardcore/keyring', {}, undefined],
  ])('with %s and %j, warns of Vault at %j', async (key, selection, paths) => {
    const changes = await compare(
      [keyRecord(key, '1')],
      [keyRecord(key, '2')],
      selection,
    );
    expect(namesByCode(changes).vault).toEqual(paths);
  });

  it('names the other folders that a prefix without a slash matches', async () => {
    const side = value =>
      ['app/a', 'app2/a', 'app2/b', 'apple'].map(key => keyRecord(key, value));
    const of = async prefix =>
      namesByCode(await compare(side('1'), side('2'), { prefix }));
    expect(await of('app')).toEqual({ 'prefix-siblings': ['app2/', 'apple'] });
    expect(await of('app/')).toEqual({});
    expect(await of('app2')).toEqual({});
  });
});
