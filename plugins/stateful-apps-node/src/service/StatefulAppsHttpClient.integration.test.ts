import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { NotFoundError } from '@backstage/errors';
import { statefulAppsServiceRef } from './StatefulAppsHttpClient';
import { StatefulAppsService } from './StatefulAppsService';

// Starting a backend takes seconds.
jest.setTimeout(60_000);

describe('statefulAppsServiceRef', () => {
  const requests: Array<{ url: string; user: unknown }> = [];
  let refusals = 0;
  let apps: StatefulAppsService;
  let stop: () => Promise<void>;

  beforeAll(async () => {
    const backend = await startTestBackend({
      features: [
        createBackendPlugin({
          pluginId: 'stateful-apps',
          register(env) {
            env.registerInit({
              deps: {
                httpAuth: coreServices.httpAuth,
                httpRouter: coreServices.httpRouter,
              },
              async init({ httpAuth, httpRouter }) {
                httpRouter.use(async (request, response, next) => {
                  const { principal } = await httpAuth.credentials(request);
                  requests.push({ url: request.url, user: principal });
                  if (request.url.endsWith('/none')) {
                    next(new NotFoundError('There is no StatefulSet none.'));
                  } else if (refusals-- > 0) {
                    response.status(429).set('Retry-After', '0').end();
                  } else {
                    response.json({ items: [], set: {}, identities: [] });
                  }
                });
              },
            });
          },
        }),
        createBackendPlugin({
          pluginId: 'other',
          register(env) {
            env.registerInit({
              deps: { service: statefulAppsServiceRef },
              async init({ service }) {
                apps = service;
              },
            });
          },
        }),
      ],
    });
    stop = () => backend.stop();
  });

  afterAll(() => stop());

  const credentials = mockCredentials.user('user:default/anna');

  it('sends every query value on behalf of the user', async () => {
    await apps.listApps(
      { state: ['healing', 'unknown'], search: 'a&b', limit: 5 },
      { credentials },
    );
    await apps.getApp(
      { cluster: 'a/b', namespace: 'course', name: 'consul' },
      { credentials },
    );
    const ref = { cluster: 'one', namespace: 'course', name: 'consul' };
    await apps.getRepairPlan(
      ref,
      { repair: 'restart-pod', ordinal: 1 },
      { credentials },
    );
    await apps.cancelRepair(ref, 'a/b', { credentials });
    expect(requests.map(it => it.url)).toEqual([
      '/apps?state=healing&state=unknown&search=a%26b&limit=5',
      '/apps/a%2Fb/course/consul',
      '/apps/one/course/consul/repair-plan?repair=restart-pod&ordinal=1',
      '/apps/one/course/consul/repairs/a%2Fb/cancel',
    ]);
    for (const { user } of requests) {
      expect(user).toMatchObject({ userEntityRef: 'user:default/anna' });
    }
  });

  it('calls the backup routes, and names each key of a restore separately', async () => {
    const ref = { cluster: 'one', namespace: 'course', name: 'consul' };
    const before = requests.length;
    await apps.backups.list(ref, { credentials });
    await apps.backups.create(ref, { credentials });
    await apps.backups.getRun(ref, 'a/b', { credentials });
    await apps.backups.rehearse(ref, 'a/b', { credentials });
    await apps.getRepairPlan(
      ref,
      {
        repair: 'restore',
        backup: 'b1',
        keys: ['a,b', 'c&d'],
        prefix: undefined,
      },
      { credentials },
    );
    expect(requests.slice(before).map(it => it.url)).toEqual([
      '/apps/one/course/consul/backups',
      '/apps/one/course/consul/backups',
      '/apps/one/course/consul/backups/runs/a%2Fb',
      '/apps/one/course/consul/backups/a%2Fb/rehearsals',
      '/apps/one/course/consul/repair-plan?repair=restore&backup=b1&key=a%2Cb&key=c%26d',
    ]);
  });

  it('calls the routes of restore tests', async () => {
    const ref = { cluster: 'one', namespace: 'course', name: 'db' };
    const before = requests.length;
    await apps.restoreTests.start(ref, { ordinal: 1 }, { credentials });
    await apps.restoreTests.get(ref, 't1', { credentials });
    await apps.restoreTests.list({ ref, limit: 5 }, { credentials });
    await apps.restoreTests.list({ since: '2026-01-01' }, { credentials });
    expect(requests.slice(before).map(it => it.url)).toEqual([
      '/apps/one/course/db/restore-tests',
      '/apps/one/course/db/restore-tests/t1',
      '/apps/one/course/db/restore-tests?limit=5',
      '/restore-tests?since=2026-01-01',
    ]);
  });

  it('rejects with the error from the plugin', async () => {
    const ref = { cluster: 'one', namespace: 'course', name: 'none' };
    await expect(apps.getApp(ref, { credentials })).rejects.toMatchObject({
      name: 'ResponseError',
      statusCode: 404,
      cause: { message: 'There is no StatefulSet none.' },
    });
  });

  it('waits out a rate limit, a limited number of times', async () => {
    refusals = 2;
    expect((await apps.listApps({}, { credentials })).items).toEqual([]);
    refusals = 6;
    await expect(apps.listApps({}, { credentials })).rejects.toMatchObject({
      statusCode: 429,
    });
  });
});
