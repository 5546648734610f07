import {
  AuditorService,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  ServiceMock,
} from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import {
  RepairsView,
  statefulAppsRepairExecutePermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { randomUUID } from 'crypto';
import request from 'supertest';
import { approvedRun } from '../__testUtils__/approvedRun';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { DatabaseTimelineStore } from '../history/timeline/DatabaseTimelineStore';
import { DatabaseRepairJournal } from './journal/DatabaseRepairJournal';

const REPAIRS = '/apps/{cluster}/{namespace}/{name}/repairs';
const TEAM = 'group:default/team';
const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };

const repair = {
  enabled: true,
  backupKey: 'a key of more than 32 characters for tests',
  clusters: [{ name: 'one', namespaces: ['course'] }],
};
const permission = { enabled: true };

const approval = {
  request: { repair: 'restart' },
  planId: '0'.repeat(64),
  expiresAt: new Date(Date.now() + 600_000).toISOString(),
  name: 'web',
  acceptsLoss: true,
  reason: 'It has to be.',
};

const component: Entity = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: { namespace: 'default', name: 'web' },
  relations: [{ type: 'ownedBy', targetRef: TEAM }],
};

function ownedBy(...claims: string[]): PolicyDecision {
  return createStatefulAppsConditionalDecision(
    statefulAppsRepairExecutePermission,
    statefulAppsConditions.isEntityOwner({ claims }),
  );
}

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('repair permissions', () => {
  let database: Awaited<ReturnType<typeof openFileDatabase>>;
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  let audited: any[];

  async function start(options: {
    config?: JsonObject;
    decision?: PolicyDecision;
    /** The permission under test. Default: the repair permission. */
    decided?: string;
    /** Names of permissions. */
    denied?: string[];
    inMemory?: boolean;
  }) {
    const { decision = ALLOW, denied = [], inMemory = false } = options;
    const { decided = statefulAppsRepairExecutePermission.name } = options;
    audited = [];
    database = await openFileDatabase();
    const gateway = new FakeGateway();
    const labels = { 'stateful-apps.io/entity': 'component.default.web' };
    gateway.put('statefulsets', rawStatefulSet('web', { labels }));
    gateway.put('pods', rawPod('web', 0));
    const { knex } = database;
    plugin = await startPlugin({
      gateway,
      entities: [component],
      config: options.config ?? { permission, statefulApps: { repair } },
      features: inMemory
        ? []
        : [mockServices.database.factory({ knex, migrations: {} })],
      permissions: mockServices.permissions.mock({
        authorizeConditional: async asked =>
          asked.map(({ permission: { name } }) => {
            if (denied.includes(name)) return { result: AuthorizeResult.DENY };
            return name === decided ? decision : ALLOW;
          }),
      }) as ServiceMock<PermissionsService>,
      auditor: mockServices.auditor.mock({
        createEvent: async ({ eventId, severityLevel, meta }) => ({
          success: async () => {},
          fail: async ({ error: { message: error } }) => {
            audited.push({ eventId, severityLevel, meta, error });
          },
        }),
      }) as ServiceMock<AuditorService>,
    });
    await plugin.ready('/apps/one/course/web');
    audited = [];
  }

  afterEach(async () => {
    await plugin.stop();
    await database.close();
  });

  async function approve(headers = {}) {
    const answer = await request(plugin.url)
      .post('/apps/one/course/web/repairs')
      .set(headers)
      .send(approval);
    expectDescribed(`POST ${REPAIRS}`, answer.status, answer.body);
    return { status: answer.status, message: answer.body.error?.message };
  }

  async function listRepairs(): Promise<RepairsView> {
    const answer = await request(plugin.url).get(
      '/apps/one/course/web/repairs',
    );
    expectDescribed(REPAIRS, answer.status, answer.body);
    return answer.body;
  }

  it.each<[string, Parameters<typeof start>[0], RegExp, boolean]>([
    [
      'while repairs are disabled',
      { config: { permission } },
      /repair\.enabled to true/,
      true,
    ],
    [
      'without the permission framework',
      { config: { statefulApps: { repair } } },
      /Set permission\.enabled to true/,
      true,
    ],
    [
      'without a backupKey',
      {
        config: {
          permission,
          statefulApps: { repair: { ...repair, backupKey: 'short' } },
        },
      },
      /openssl rand/,
      true,
    ],
    [
      'with a database in memory',
      { inMemory: true },
      /database is in memory/,
      true,
    ],
    [
      'in a namespace that is not configured',
      {
        config: {
          permission,
          statefulApps: { repair: { ...repair, clusters: [] } },
        },
      },
      /namespace course of cluster one/,
      true,
    ],
    [
      'whom the policy denies',
      { decision: { result: AuthorizeResult.DENY } },
      /Permission denied.*stateful-apps\.repair\.execute/,
      false,
    ],
    [
      'who is not an owner',
      { decision: ownedBy('group:default/others') },
      /Permission denied.*stateful-apps\.repair\.execute/,
      false,
    ],
  ])(
    'allow nobody %s, and give the reason',
    async (_, options, why, forAll) => {
      await start(options);
      expect(await listRepairs()).toMatchObject({
        off: expect.stringMatching(why),
        isOffForAll: forAll,
      });
      expect(await approve()).toEqual({
        status: 403,
        message: expect.stringMatching(why),
      });
      expect(audited).toMatchObject([
        {
          eventId: 'app-repair',
          severityLevel: 'high',
          meta: { initiator: 'user:default/mock', reason: 'It has to be.' },
          error: expect.stringMatching(why),
        },
      ]);
    },
  );

  it('allow an owner, and never a service', async () => {
    await start({ decision: ownedBy(TEAM) });
    expect(await listRepairs()).toEqual({ repairs: [] });
    // The permissions pass, and the request fails on the plan ID.
    expect(await approve()).toMatchObject({ status: 409 });
    const authorization = mockCredentials.service.header();
    expect(await approve({ authorization })).toMatchObject({ status: 403 });
  });

  it.each([
    [
      'stateful-apps.snapshot.download',
      403,
      /Permission denied.*snapshot\.download/,
    ],
    ['stateful-apps.repair.execute', 404, /has no repair/],
  ])(
    'check saved data separately: without %s the status is %d',
    async (name, status, message) => {
      await start({ denied: [name] });
      const path = `${REPAIRS}/{id}/backups/{file}`;
      const id = '00000000-0000-4000-8000-000000000000';
      const answer = await request(plugin.url).get(
        `/apps/one/course/web/repairs/${id}/backups/web-0.snap`,
      );
      expectDescribed(path, answer.status, answer.body);
      expect(answer.status).toBe(status);
      expect(answer.body.error.message).toMatch(message);
    },
  );

  it.each<[string, string, PolicyDecision, number, RegExp | undefined]>([
    ['to an owner', 'course-web', ownedBy(TEAM), 404, undefined],
    [
      'of an earlier app of this name to no owner of the present one',
      'earlier',
      ownedBy(TEAM),
      403,
      /before it was recreated/,
    ],
    [
      'of an earlier app of this name to a user who may download everything',
      'earlier',
      ALLOW,
      404,
      undefined,
    ],
  ])('give saved data %s', async (_, setUid, decision, status, off) => {
    const decided = statefulAppsSnapshotDownloadPermission.name;
    await start({ decision, decided });
    const ref = { cluster: 'one', namespace: 'course', name: 'web' };
    const run = approvedRun(quorumLostInputs(), { ref, setUid, state: 'done' });
    await new DatabaseRepairJournal(database.knex).add(run);
    const repairUrl = `${plugin.url}/apps/one/course/web/repairs/${run.id}`;
    const list = await request(repairUrl).get('/backups');
    expect(list.body.backups).toEqual([]);
    expect(list.body.off ?? '').toMatch(off ?? /^$/);
    // The permissions pass, and the file does not exist.
    const file = await request(repairUrl).get('/backups/web-0.snap');
    expect(file.status).toBe(status);
    expect(file.body.error.message).toMatch(off ?? /has no saved files/);
  });

  it.each<[string, PolicyDecision, boolean]>([
    ['hides', ownedBy(TEAM), false],
    ['shows', ALLOW, true],
  ])(
    '%s the repairs of an earlier app of this name',
    async (_, decision, isShown) => {
      await start({ decision, decided: 'stateful-apps.app.read' });
      const ref = { cluster: 'one', namespace: 'course', name: 'web' };
      const [present, earlier] = [
        ['course-web', '2099-01-01T00:00:00.000Z'],
        ['earlier', '2020-01-01T00:00:00.000Z'],
      ].map(([setUid, approvedAt]) =>
        approvedRun(quorumLostInputs(), {
          id: randomUUID(),
          ref,
          setUid,
          approvedAt,
          state: 'done',
        }),
      );
      for (const run of [present, earlier]) {
        await new DatabaseRepairJournal(database.knex).add(run);
        await new DatabaseTimelineStore(database.knex).add(ref, {
          at: run.approvedAt,
          lane: 'action',
          reason: 'RepairApproved',
          sentence: run.id,
          evidence: [],
        });
      }
      const get = (path: string) =>
        request(plugin.url).get(`/apps/one/course/web/${path}`);
      for (const path of ['repairs', 'timeline']) {
        const { text } = await get(path);
        expect(text).toContain(present.id);
        expect(text.includes(earlier.id)).toBe(isShown);
      }
      for (const path of ['', '/backups']) {
        expect((await get(`repairs/${present.id}${path}`)).status).toBe(200);
        const { status } = await get(`repairs/${earlier.id}${path}`);
        expect(status).toBe(isShown ? 200 : 403);
      }
    },
  );
});
