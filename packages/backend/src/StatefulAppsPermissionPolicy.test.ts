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
  statefulAppsDiagnosticsReadPermission,
  statefulAppsPermissions,
  statefulAppsRepairExecutePermission,
  statefulAppsSetupCheckPermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsPermissionPolicy } from './StatefulAppsPermissionPolicy';

function userOf(...ownershipEntityRefs: string[]): PolicyQueryUser {
  const userEntityRef = ownershipEntityRefs[0];
  return {
    identity: { type: 'user', userEntityRef, ownershipEntityRefs },
    token: 'unused',
    credentials: mockCredentials.user(userEntityRef),
    info: { userEntityRef, ownershipEntityRefs },
  } as PolicyQueryUser;
}

describe('StatefulAppsPermissionPolicy', () => {
  const policy = new StatefulAppsPermissionPolicy();
  const reading = { permission: statefulAppsAppReadPermission };

  it.each(statefulAppsPermissions)(
    'grants the platform team and guests $name for every app',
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

  it('allows the permissions of other plugins', async () => {
    const proxy = createPermission({
      name: 'kubernetes.proxy',
      attributes: {},
    });
    expect(await policy.handle({ permission: proxy }, undefined)).toEqual({
      result: AuthorizeResult.ALLOW,
    });
  });
});
