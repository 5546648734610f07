import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { statefulAppsPermissions } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(120_000);

const everything = {
  permissionNames: statefulAppsPermissions.map(it => it.name),
};
const CALLERS = {
  user: mockCredentials.user(),
  deploy: mockCredentials.service('deploy', everything),
  second: mockCredentials.service('second', everything),
  elsewhere: mockCredentials.service('elsewhere', everything),
  unlisted: mockCredentials.service('unlisted', everything),
  unrestricted: mockCredentials.service('deploy'),
  scaffolder: mockCredentials.service('plugin:scaffolder'),
};

// Backstage's mock tokens cannot carry restrictions.
const httpAuth = createServiceFactory({
  service: coreServices.httpAuth,
  deps: { plugin: coreServices.pluginMetadata },
  factory({ plugin }) {
    const usual = mockServices.httpAuth({ pluginId: plugin.getId() });
    return mockServices.httpAuth.mock({
      async credentials(request, options) {
        const admitted = await usual.credentials(request, options);
        return CALLERS[request.header('caller')] ?? admitted;
      },
    });
  },
});

describe('service tokens', () => {
  let stage;
  beforeAll(async () => {
    const services = [
      {
        subjects: ['deploy', 'second', 'plugin:scaffolder'],
        namespaces: 'cour*',
      },
      { subjects: 'elsewhere', namespaces: 'lab' },
    ];
    stage = await BackupDriver.start({
      data: 'claim',
      features: [httpAuth],
      chain: { access: { services, adminGroups: ['user:default/mock'] } },
    });
    await stage.put('kept', 'yes');
  });
  afterAll(() => stage.stop());

  const call = (caller, path, body?) =>
    stage.api(path, body, {
      headers: { caller, Authorization: mockCredentials.service.header() },
    });

  async function approve(caller, request, more = {}) {
    const { body: plan } = await stage.api('/repair-plan', request);
    return call(caller, '/repairs', {
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: stage.set,
      reason: 'Deployment',
      ...more,
    });
  }

  it.each([
    ['elsewhere', 'statefulApps.access.services'],
    ['unlisted', 'statefulApps.access.services'],
    ['unrestricted', 'accessRestrictions'],
    ['scaffolder', 'accessRestrictions'],
  ])('give %s nothing, and name %s', async (caller, setting) => {
    for (const { status, body } of [
      await call(caller, '/backups', {}),
      await call(caller, '/backups/any/rehearsals', {}),
      await call(caller, '/restore-tests', {}),
      await call(caller, '/repair-plan?repair=restart'),
      await approve(caller, { repair: 'restart' }),
    ])
      expect([status, body.error.message]).toEqual([
        403,
        expect.stringContaining(setting),
      ]);
  });

  it('take and rehearse a backup, and never get its data', async () => {
    const {
      body: { backupId },
    } = await call('deploy', '/backups?wait=true', {});
    expect((await stage.list()).items).toMatchObject([
      { id: backupId, createdBy: 'service:deploy' },
    ]);
    expect(stage.audited.map(it => it.initiator)).toContain('service:deploy');
    for (const { status } of [
      await call('deploy', `/backups/${backupId}/download`),
      await call('deploy', `/backups/${backupId}/diff?values=true`),
      await call('deploy', '/backups/upload', Buffer.from('x')),
      await approve('deploy', { repair: 'restore', backup: backupId }),
      await approve('deploy', { repair: 'scale', replicas: 5 }),
    ])
      expect(status).toBe(403);
    expect(
      (await call('deploy', `/backups/${backupId}/rehearsals`, {})).status,
    ).toBe(202);
    await stage.until(
      async () => (await stage.list()).items[0].rehearsal.state !== 'running',
    );
  });

  it('run a restore test, and accept no result', async () => {
    const { body: test } = await call('deploy', '/restore-tests', {});
    expect(test).toMatchObject({ startedBy: 'service:deploy' });
    const path = `/restore-tests/${test.id}`;
    await stage.until(
      async () => (await call('deploy', path)).body.state === 'passed',
    );
    expect((await call('deploy', `${path}/accept`, {})).status).toBe(403);
  });

  it.each([
    ['deploy', 200],
    ['elsewhere', 403],
    ['unlisted', 200],
  ])(
    'read logs only where a rule that names them applies: %s',
    async (caller, status) => {
      expect((await call(caller, '/logs')).status).toBe(status);
    },
  );

  it("cause no backup by a restart, unlike a user's", async () => {
    const request = { repair: 'restart-pod', ordinal: 1 };
    const automatic = async () =>
      (await stage.list()).items.filter(it => !it.createdBy);
    const { body: run } = await approve('deploy', request);
    await stage.until(
      async () => (await stage.api(`/repairs/${run.id}`)).body.state === 'done',
    );
    await stage.pass(30_000);
    expect(await automatic()).toEqual([]);

    expect((await approve('user', request)).body).toEqual(
      expect.objectContaining({ approvedBy: 'user:default/mock' }),
    );
    await stage.until(async () => (await automatic()).length === 1);
  });

  it('restart without accepting a loss, and cancel only their own run', async () => {
    const { body: run } = await approve('deploy', { repair: 'restart' });
    expect(run).toMatchObject({ approvedBy: 'service:deploy' });
    const path = `/repairs/${run.id}`;
    expect((await call('unrestricted', path)).status).toBe(403);
    expect((await call('deploy', `${path}/backups/any`)).status).toBe(403);
    const { body: progress } = await call('scaffolder', path);
    expect(progress.state).toBe('running');
    expect(JSON.stringify(progress.plan.steps)).not.toContain('kubectl');
    expect((await call('second', `${path}/cancel`, {})).status).toBe(403);
    expect((await call('deploy', `${path}/cancel`, {})).status).toBe(202);
  });

  it('accept a risk only by name', async () => {
    const restart = { repair: 'restart-pod', ordinal: 0 };
    await stage.until(async () =>
      (await stage.api('/repairs')).body.repairs.every(
        it => it.state !== 'running',
      ),
    );
    stage.world.store.update(
      'statefulsets',
      'course',
      stage.set,
      ({ spec }) => {
        spec.updateStrategy = { type: 'OnDelete' };
        spec.template.metadata.annotations = { changed: 'yes' };
      },
    );
    const plan = await stage.until(async () => {
      const { body } = await call('deploy', '/repair-plan', restart);
      return body.risks && body;
    });
    expect(plan.risks).toMatchObject([
      { code: 'PendingRevision', isRequired: true },
    ]);
    expect(plan.missingAccess).toBeUndefined();
    const { status, body } = await approve('deploy', restart);
    expect([status, body.error.message]).toEqual([
      400,
      expect.stringContaining('`acceptsRisks`: PendingRevision'),
    ]);
    const acceptsRisks = ['PendingRevision'];
    expect((await approve('deploy', restart, { acceptsRisks })).status).toBe(
      202,
    );
  });

  it('get a specification without Boolean constants, which generators reject', async () => {
    const text = await (
      await fetch(`${stage.backends[0].url}/openapi.json`)
    ).text();
    expect(JSON.parse(text).paths).toHaveProperty('/apps');
    expect(text).not.toMatch(/"const":true|"enum":\[true\]/);
  });
});
