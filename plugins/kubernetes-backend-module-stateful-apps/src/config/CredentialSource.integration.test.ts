import { mockServices } from '@backstage/backend-test-utils';
import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { KubernetesCredential } from '@backstage/plugin-kubernetes-node';
import { CredentialSource } from './CredentialSource';

const READING: KubernetesCredential = {
  type: 'bearer token',
  token: 'canary-reading\n',
};

const logger = mockServices.logger.mock();

const jwt = claims =>
  `eyJhbGc.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.canary`;

/** Gets the write credential with this token configured. */
function credentialTo(
  use: 'create' | 'repair',
  text: string,
  getCredential = async () => READING,
): Promise<KubernetesCredential> {
  const source = new CredentialSource(
    {
      test: {
        getCredential,
        validateCluster: () => [],
        presentAuthMetadata: () => ({}),
      },
    },
    logger,
  );
  const authMetadata = { [ANNOTATION_KUBERNETES_AUTH_PROVIDER]: 'test' };
  const write = {
    token: { at: 'here', text },
    namespaces: new Set(['course']),
    createNamespaces: false,
  };
  return source.get(
    { name: 'prod', url: 'https://prod.example.com', authMetadata },
    { kubeletStats: false, consul: [], create: write, repair: write },
    use,
  );
}

describe.each(['create', 'repair'] as const)('the token to %s apps', use => {
  it('is refused if the Kubernetes plugin uses it too, and is not revealed', async () => {
    const error = await credentialTo(use, 'canary-reading').catch(it => it);
    expect(error).toMatchObject({
      reason: 'unreadable',
      message: expect.stringMatching(
        new RegExp(`dedicated ServiceAccount in statefulApps.${use}.clusters`),
      ),
    });
    expect(error.message).not.toContain('canary');
  });

  it("is used, with a warning, if it has the subject of the Kubernetes plugin's token", async () => {
    const sub = 'system:serviceaccount:backstage:reader';
    const shared = async () => ({ ...READING, token: jwt({ sub, iat: 1 }) });
    logger.warn.mockClear();
    await credentialTo(use, jwt({ sub: 'another' }), shared);
    expect(logger.warn).not.toHaveBeenCalled();

    const token = jwt({ sub, iat: 2 });
    expect(await credentialTo(use, token, shared)).toMatchObject({ token });
    expect(logger.warn.mock.calls).toEqual([[expect.stringContaining(sub)]]);
  });

  it.each<[string, (() => Promise<KubernetesCredential>) | undefined]>([
    ['the read token differs', undefined],
    [
      'the read token is unavailable',
      async () => {
        throw new Error('The provider restarts.');
      },
    ],
  ])('is used if %s', async (_, getCredential) => {
    expect(await credentialTo(use, 'own', getCredential)).toEqual({
      type: 'bearer token',
      token: 'own',
    });
  });
});
