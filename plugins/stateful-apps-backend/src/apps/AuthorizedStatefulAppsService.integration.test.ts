import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { AuthorizedStatefulAppsService } from './AuthorizedStatefulAppsService';

describe('reading logs with a restricted service token', () => {
  const getLogs = (permissionNames: string[]) =>
    new AuthorizedStatefulAppsService({
      inner: { getLogs: async () => 'the logs' },
      authorizer: { refusalOf: async () => undefined },
      auth: mockServices.auth(),
      isPolicyAsked: true,
    } as any).getLogs(
      { ref: { cluster: 'one', namespace: 'a', name: 'b' }, previous: false },
      {
        credentials: mockCredentials.service('external:a', { permissionNames }),
      },
    );

  it('requires the token to name the permission', async () => {
    expect(await getLogs(['stateful-apps.diagnostics.read'])).toBe('the logs');
    await expect(getLogs(['stateful-apps.app.read'])).rejects.toThrow(
      /accessRestrictions/,
    );
  });
});
