import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { openDatabase } from '../lib/database/openDatabase';
import { Lineages } from './Lineages';

jest.setTimeout(60_000);

const refOf = (name: string) => ({ cluster: 'one', namespace: 'course', name });

/** An app that runs the servers `own`, in a Raft configuration of `members`. One letter is one node ID. */
function observation(
  name: string,
  own: string,
  members = own,
  annotations = {},
): AppInputs {
  return {
    ref: refOf(name),
    now: '2026-11-22T10:00:00.000Z',
    statefulSet: { annotations },
    incarnations: { ...[...own].map(nodeId => ({ nodeId })) },
    raft: { servers: [...members].map(nodeId => ({ nodeId })) },
  } as unknown as AppInputs;
}

describe('Lineages', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  const logger = mockServices.logger.mock();
  let knex: Knex;
  let lineages: Lineages;

  const mergeOf = (...args: Parameters<typeof observation>) =>
    lineages.observe(observation(...args))?.merge?.with.name;

  async function restart(rows: number) {
    await eventually(
      async () => (await knex('lineages')).length === rows,
      'the lineages in the database',
    );
    lineages = await Lineages.load({ knex, logger });
  }

  beforeEach(async () => {
    knex = await openDatabase(
      mockServices.database({
        knex: await databases.init('SQLITE_3'),
        migrations: { skip: false },
      }),
    );
    lineages = await Lineages.load({ knex, logger });
  });

  it('see a merge that happened while the backend was down', async () => {
    mergeOf('blue', 'abc');
    mergeOf('green', 'xyz');
    await restart(2);
    expect(mergeOf('blue', 'abc', 'abcxyz')).toBe('green');
    expect(mergeOf('green', 'xyz', 'abcxyz')).toBe('blue');
  });

  it('keep a merge until it is accepted, or all servers are new', () => {
    mergeOf('blue', 'abc');
    mergeOf('green', 'xyz');
    mergeOf('blue', 'abc', 'abcxyz');
    mergeOf('green', 'xyz', 'abcxyz');
    expect(mergeOf('green', 'xyz')).toBe('blue');
    const accepted = {
      'stateful-apps.io/accepted-loss': '2026-11-22T10:00:00Z',
    };
    expect(mergeOf('blue', 'abc', 'abcxyz', accepted)).toBeUndefined();
    expect(mergeOf('blue', 'abc', 'abcxyz')).toBeUndefined();
    expect(mergeOf('green', 'uvw')).toBeUndefined();
  });

  it.each<[string, Array<Parameters<typeof observation>>]>([
    [
      'one StatefulSet per server',
      [
        ['one', 'a', 'abc'],
        ['two', 'b', 'abc'],
        ['one', 'd', 'bcd'],
        ['two', 'e', 'cde'],
      ],
    ],
    [
      'a migration to empty servers',
      [
        ['old', 'abc'],
        ['old', 'def', 'adef'],
        ['new', 'xyz', 'defxyz'],
        ['old', 'def', 'defxyz'],
      ],
    ],
    [
      'a cluster that was wiped before it joined',
      [
        ['blue', 'abc'],
        ['green', 'xyz'],
        ['green', 'uvw', 'abcuvw'],
        ['blue', 'abc', 'abcuvw'],
      ],
    ],
  ])('see no merge in %s', (_, steps) => {
    expect(steps.flatMap(step => mergeOf(...step) ?? [])).toEqual([]);
  });

  it('skip a damaged row', async () => {
    mergeOf('blue', 'abc');
    mergeOf('green', 'xyz');
    await restart(2);
    await knex('lineages').where({ name: 'blue' }).update({ lineage: '{' });
    await restart(2);
    expect(lineages.of(refOf('blue'))).toBeUndefined();
    expect(lineages.of(refOf('green'))?.members).toEqual(['x', 'y', 'z']);
  });
});
