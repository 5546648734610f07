import { mockCredentials } from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  createPermission,
} from '@backstage/plugin-permission-common';
import { PolicyQueryUser } from '@backstage/plugin-permission-node';
import {
  statefulAppsAppCreatePermission,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsDiagnosticsReadPermission,
  statefulAppsPermissions,
  statefulAppsRepairExecutePermission,
  statefulAppsSetupCheckPermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { createStatefulAppsPolicy } from './policy';

function userOf(...ownershipEntityRefs: string[]): PolicyQueryUser {
  const userEntityRef = ownershipEntityRefs[0];
  return {
    identity: { type: 'user', userEntityRef, ownershipEntityRefs },
    token: 'unused',
    credentials: mockCredentials.user(userEntityRef),
    info: { userEntityRef, ownershipEntityRefs },
  } as PolicyQueryUser;
}

describe('createStatefulAppsPolicy', () => {
  const policy = createStatefulAppsPolicy({
    adminGroups: [' Platform-Team', 'group:default/guests'],
    sandboxNamespaces: ['lab'],
    fallback: 'allow-all',
  });
  const reading = { permission: statefulAppsAppReadPermission };

  it('lets only its creator and administrators cancel a task', async () => {
    const resourceType = 'scaffolder-task';
    const permission = createPermission({
      name: 'scaffolder.task.cancel',
      attributes: {},
      resourceType,
    });
    const decide = (own: object, ...groups: string[]) =>
      createStatefulAppsPolicy({
        adminGroups: ['platform'],
        fallback: { handle: async () => own as never },
      }).handle({ permission }, userOf('user:default/ada', ...groups));
    const params = { createdBy: ['user:default/ada'] };
    const isOwn = { rule: 'IS_TASK_OWNER', resourceType, params };
    const limited = {
      result: 'CONDITIONAL',
      pluginId: 'scaffolder',
      resourceType,
    };
    const [allow, deny] = [{ result: 'ALLOW' }, { result: 'DENY' }];
    const conditions = { rule: 'OTHER', resourceType };
    expect(await decide(allow)).toEqual({ ...limited, conditions: isOwn });
    expect(await decide(allow, 'group:default/platform')).toEqual(allow);
    expect(await decide(deny)).toEqual(deny);
    expect(await decide({ ...limited, conditions })).toEqual({
      ...limited,
      conditions: { allOf: [conditions, isOwn] },
    });
  });

  it.each(statefulAppsPermissions)(
    'grants administrators $name for every app',
    async permission => {
      for (const group of [
        'group:default/platform-team',
        'group:default/guests',
      ]) {
        const user = userOf('user:default/anna', group);
        expect(await policy.handle({ permission }, user)).toEqual({
          result: AuthorizeResult.ALLOW,
        });
      }
    },
  );

  it('lets other users create apps only in the sandbox namespace', async () => {
    const decision = await policy.handle(
      { permission: statefulAppsAppCreatePermission },
      userOf('user:default/anna', 'group:default/shop'),
    );
    expect(decision).toMatchObject({
      result: AuthorizeResult.CONDITIONAL,
      conditions: { rule: 'IN_NAMESPACE', params: { namespaces: ['lab'] } },
    });
  });

  it.each([
    ['see', statefulAppsAppReadPermission],
    ['delete', statefulAppsAppDeletePermission],
    ['read the logs of', statefulAppsDiagnosticsReadPermission],
    ['repair', statefulAppsRepairExecutePermission],
    ['back up', statefulAppsBackupCreatePermission],
    ['restore', statefulAppsBackupRestorePermission],
    ['rehearse', statefulAppsBackupRehearsePermission],
  ])(
    'lets other users %s the apps whose entity they own',
    async (_, permission) => {
      const decision = await policy.handle(
        { permission },
        userOf('user:default/anna', 'group:default/shop'),
      );
      expect(decision).toMatchObject({
        result: AuthorizeResult.CONDITIONAL,
        pluginId: 'stateful-apps',
        conditions: {
          rule: 'IS_ENTITY_OWNER',
          params: { claims: ['user:default/anna', 'group:default/shop'] },
        },
      });
    },
  );

  it('denies backup downloads to other users, including the owners', async () => {
    const permission = statefulAppsSnapshotDownloadPermission;
    const owner = userOf('user:default/anna', 'group:default/shop');
    expect(await policy.handle({ permission }, owner)).toEqual({
      result: AuthorizeResult.DENY,
    });
  });

  it('denies the setup check to other users', async () => {
    const permission = statefulAppsSetupCheckPermission;
    const user = userOf('user:default/anna', 'group:default/shop');
    expect(await policy.handle({ permission }, user)).toEqual({
      result: AuthorizeResult.DENY,
    });
  });

  it('denies unknown permissions and requests without a user', async () => {
    const unknown = createPermission({
      name: 'stateful-apps.app.rename',
      attributes: { action: 'update' },
    });
    const guest = userOf('user:default/guest', 'group:default/guests');
    expect(await policy.handle({ permission: unknown }, guest)).toEqual({
      result: AuthorizeResult.DENY,
    });
    expect(await policy.handle(reading, undefined)).toEqual({
      result: AuthorizeResult.DENY,
    });
  });

  it('trusts no guest and has no sandbox by default', async () => {
    const plain = createStatefulAppsPolicy({
      adminGroups: ['platform'],
      fallback: 'allow-all',
    });
    const guest = userOf('user:development/guest', 'group:default/guests');
    const permission = statefulAppsAppCreatePermission;
    expect((await plain.handle({ permission }, guest)).result).toBe('DENY');
    expect((await plain.handle(reading, guest)).result).toBe('CONDITIONAL');
  });

  it('refuses a list of groups in one string', () => {
    expect(() =>
      createStatefulAppsPolicy({
        adminGroups: ['a, b'],
        fallback: 'allow-all',
      }),
    ).toThrow(/adminGroups: "a, b" is not a group/);
  });

  it.each([undefined, null, 'allow', class OldPolicy {}])(
    'does not open other plugins if the fallback is %p',
    (fallback: any) => {
      expect(() =>
        createStatefulAppsPolicy({ adminGroups: ['platform'], fallback }),
      ).toThrow(
        /requires the option fallback.*previous policy, or 'allow-all'/,
      );
    },
  );

  const always = result => ({ handle: async () => ({ result }) });

  it.each([
    ['catalog.entity.read', 'shop', {}, 'ALLOW'],
    ['catalog.entity.read', 'platform', { fallback: always('DENY') }, 'DENY'],
    ['kubernetes.clusters.read', 'shop', {}, 'ALLOW'],
    ['kubernetes.proxy', 'shop', {}, 'DENY'],
    [
      'kubernetes.resources.read',
      'shop',
      { fallback: always('ALLOW') },
      'DENY',
    ],
    [
      'kubernetes.resources.read',
      'shop',
      { allowKubernetesTab: true },
      'ALLOW',
    ],
    ['kubernetes.proxy', 'platform', {}, 'ALLOW'],
    [
      'stateful-apps.setup.check',
      'shop',
      { fallback: always('ALLOW') },
      'DENY',
    ],
  ])('decides %s for the group %s (%#)', async (name, group, more, result) => {
    const custom = createStatefulAppsPolicy({
      adminGroups: ['platform'],
      fallback: 'allow-all',
      ...more,
    });
    const permission = createPermission({ name, attributes: {} });
    const user = userOf('user:default/anna', `group:default/${group}`);
    expect(await custom.handle({ permission }, user)).toEqual({ result });
  });
});
