import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { ReadAccess } from './ReadAccess';

describe('reading logs with a restricted service token', () => {
  const requireLogs = (permissionNames: string[]) =>
    new ReadAccess({
      authorizer: { refusalOf: async () => undefined },
      auth: mockServices.auth(),
      isPolicyAsked: true,
    } as any).requireLogs(
      { ref: { cluster: 'one', namespace: 'a', name: 'b' } },
      {
        credentials: mockCredentials.service('external:a', { permissionNames }),
      },
    );

  it('requires the token to name the permission', async () => {
    await expect(
      requireLogs(['stateful-apps.diagnostics.read']),
    ).resolves.toBeUndefined();
    await expect(requireLogs(['stateful-apps.app.read'])).rejects.toThrow(
      /accessRestrictions/,
    );
  });
});
