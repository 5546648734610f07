import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

const app = { cluster: 'one', namespace: 'course', name: 'web' };
const by = { initiator: 'user:default/mock' };

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('the audit log of creations and deletions', () => {
  let denied = false;
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeEach(async () => {
    denied = false;
    creator = await startCreationService({
      decide: () => ({
        result: denied ? AuthorizeResult.DENY : AuthorizeResult.ALLOW,
      }),
    });
  });

  afterEach(() => creator.stop());

  it('records who created each object', async () => {
    const entityRef = 'component:default/web';
    await creator.create({ ...nginxRequest(), entityRef }, true);
    await creator.create({ ...nginxRequest(), entityRef });
    const meta = { app, kind: 'nginx', entityRef, ...by };
    const created = {
      eventId: 'app-create',
      severityLevel: 'medium',
      outcome: 'success',
      result: {
        outcome: 'done',
        changes: [
          'created ConfigMap course/web-html',
          'created Service course/web',
          'created Service course/web-client',
          'created PodDisruptionBudget course/web',
          'created StatefulSet course/web',
        ],
      },
    };
    expect(creator.audited).toEqual([
      { ...created, meta: { ...meta, actionType: 'dry-run' } },
      { ...created, meta: { ...meta, actionType: 'apply' } },
    ]);
  });

  it('records deletions, at a higher severity than dry runs', async () => {
    await creator.create(nginxRequest());
    creator.audited.length = 0;
    const choices = {
      deleteClaims: true,
      deleteData: true,
      deleteSecrets: false,
    };
    await creator.remove('web', choices, true);
    await creator.remove('web', choices);
    expect(creator.audited).toMatchObject([
      {
        eventId: 'app-delete',
        severityLevel: 'medium',
        meta: { app, actionType: 'dry-run', ...choices, ...by },
        outcome: 'success',
      },
      {
        eventId: 'app-delete',
        severityLevel: 'high',
        meta: { app, actionType: 'apply', ...choices, ...by },
        outcome: 'success',
        result: {
          changes: expect.arrayContaining(['deleted StatefulSet course/web']),
        },
      },
    ]);
  });

  it('records refused requests with the user and the reason', async () => {
    denied = true;
    await creator.create(nginxRequest());
    denied = false;
    creator.cluster.denied.add('create configmaps');
    await creator.create(nginxRequest());
    expect(creator.audited).toMatchObject([
      {
        meta: { app, ...by },
        outcome: 'fail',
        error: expect.stringMatching(/stateful-apps\.app\.create/),
      },
      {
        meta: { app, ...by },
        outcome: 'fail',
        result: { outcome: 'refused', refusals: ['rights'], changes: [] },
      },
    ]);
  });

  it('records where a failed creation stopped', async () => {
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource === 'statefulsets') throw new Error('out of order');
    };
    await creator.create(nginxRequest()).catch(() => {});
    expect(creator.audited).toMatchObject([
      { outcome: 'fail', error: 'out of order', meta: { app, ...by } },
    ]);
  });
});
