import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { FakeGateway } from '../../__testUtils__/FakeGateway';
import { expectDescribed } from '../../__testUtils__/openApi';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';
import { rawStatefulSet } from '../../__testUtils__/rawObjects';
import { startPlugin } from '../../__testUtils__/startPlugin';
import { systemClock } from '../../lib/clock';
import { TestTable } from './TestTable';

jest.setTimeout(60_000);

const APP = '/apps/one/course/db/restore-tests';
const OWNER = 'group:default/shop';
const WEEKS = 53;
const now = Date.now();
const weeksAgo = (weeks: number) =>
  new Date(now - weeks * 7 * 86_400_000).toISOString();

let plugin: Awaited<ReturnType<typeof startPlugin>>;
let database: Awaited<ReturnType<typeof openFileDatabase>>;
let isOwnerOnly = false;

beforeAll(async () => {
  database = await openFileDatabase();
  const { knex } = database;
  const gateway = new FakeGateway();
  const set = rawStatefulSet('db');
  set.metadata.annotations = {
    'stateful-apps.io/entity': 'component:default/db',
  };
  gateway.put('statefulsets', set);
  const clusters = [{ name: 'one', namespaces: ['course'] }];
  const backupKey = 'a key of 32 or more characters for tests';
  plugin = await startPlugin({
    gateway,
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: { name: 'db', namespace: 'default' },
        relations: [{ type: 'ownedBy', targetRef: OWNER }],
      },
    ],
    config: {
      permission: { enabled: true },
      statefulApps: {
        access: { adminGroups: ['user:default/mock'] },
        repair: { enabled: true, clusters, backupKey },
      },
    },
    features: [mockServices.database.factory({ knex, migrations: {} })],
    permissions: mockServices.permissions.mock({
      authorizeConditional: async asked =>
        asked.map(({ permission }) =>
          isOwnerOnly
            ? createStatefulAppsConditionalDecision(
                permission,
                statefulAppsConditions.isEntityOwner({ claims: [OWNER] }),
              )
            : { result: AuthorizeResult.ALLOW },
        ),
    }),
  });
  await plugin.ready('/apps/one/course/db');
  const table = new TestTable({ knex, clock: systemClock });
  const add = (name: string, id: string, weeks: number, more = {}) =>
    table.add(
      { cluster: 'one', namespace: 'course', name },
      {
        ...{ id, appUid: set.metadata.uid, copy: 'set', ordinal: 0 },
        ...{ state: 'passed', reason: 'Why.', engine: 'postgresql' },
        ...{ trigger: 'schedule', startedAt: weeksAgo(weeks), ...more },
      },
    );
  for (let week = 1; week <= WEEKS; week++) {
    await add('db', `db-${week}`, week);
    await add('gone', `gone-${week}`, week, { appUid: 'gone' });
  }
  const failed = { state: 'failed', code: 'Emptied' };
  await add('db', 'emptied', 54, failed);
  await add('db', 'earlier', 55, { ...failed, appUid: 'earlier' });
});

afterEach(() => {
  isOwnerOnly = false;
});

afterAll(async () => {
  await plugin.stop();
  await database.close();
});

/** The IDs of all pages. */
async function listed(path: string, query = {}): Promise<string[]> {
  const ids = [];
  let cursor;
  do {
    const { status, body } = await request(plugin.url)
      .get(path)
      .query({ ...query, limit: 25, cursor });
    expectDescribed('GET /restore-tests', status, body);
    ids.push(...body.items.map(it => it.test.id));
    cursor = body.nextCursor;
  } while (cursor);
  return ids;
}

const weekly = (weeks: number, ...names: string[]) =>
  Array.from({ length: weeks }, (_, week) =>
    names.map(name => `${name}-${week + 1}`),
  ).flat();

it('pages through a year, also of a deleted app', async () => {
  expect(await listed('/restore-tests', { since: weeksAgo(52) })).toEqual(
    weekly(52, 'gone', 'db'),
  );
});

it('shows an owner nothing of another app, or of an earlier one of the name', async () => {
  isOwnerOnly = true;
  for (const path of ['/restore-tests', APP])
    expect(await listed(path)).toEqual([...weekly(WEEKS, 'db'), 'emptied']);
  const statusesOf = async (id: string) => [
    (await request(plugin.url).get(`${APP}/${id}`)).status,
    (await request(plugin.url).get(`${APP}/${id}/log`)).status,
    (await request(plugin.url).post(`${APP}/${id}/accept`)).status,
  ];
  expect(await statusesOf('earlier')).toEqual([403, 403, 403]);
  expect(await statusesOf('db-1')).toEqual([200, 200, 409]);
  expect(await statusesOf('none')).toEqual([404, 404, 404]);
});

it('records who accepted that the data is gone', async () => {
  const { status, body } = await request(plugin.url).post(
    `${APP}/emptied/accept`,
  );
  expectDescribed(`POST ${APP_PATH}/restore-tests/{id}/accept`, status, body);
  expect(body.acceptedBy).toBe('user:default/mock');
});

it.each([
  ['since=last-year', 'since: must be a date'],
  ['cursor=x', 'The cursor is not valid'],
  ['limit=501', 'limit'],
])('refuses %s', async (query, message) => {
  const { status, body } = await request(plugin.url).get(`${APP}?${query}`);
  expect([status, body.error.message]).toEqual([
    400,
    expect.stringContaining(message),
  ]);
});

it('says why an app without a snapshot cannot be tested', async () => {
  const { status, body } = await request(plugin.url).post(APP);
  expect([status, body.error.message]).toEqual([
    409,
    expect.stringMatching(/snapshot/i),
  ]);
});
