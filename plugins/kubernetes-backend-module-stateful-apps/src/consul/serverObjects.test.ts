import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { getObject } from '../apiServer/objects';
import { isTransient, openNamespace, secretValue } from './serverObjects';

jest.mock('../apiServer/objects');

function open(provider, rejectUnauthorized) {
  const connection = {
    url: 'https://api.example.com',
    tls: { rejectUnauthorized },
  };
  const authMetadata = { [ANNOTATION_KUBERNETES_AUTH_PROVIDER]: provider };
  return openNamespace(
    { connect: async () => connection },
    { cluster: { authMetadata } },
    'repair',
    'shop',
  );
}

it.each([
  ['localKubectlProxy', true],
  ['serviceAccount', false],
])('reads no Secret through %s with verification %s', async (...cluster) => {
  await expect(open(...cluster)).rejects.toThrow('is not verified');
});

it('marks only the request for a Secret as secret', async () => {
  const get = await open('serviceAccount', true);
  getObject.mockImplementation(async (_, { isSecret }) => isSecret);
  expect(await get('secrets', 'a')).toBe(true);
  expect(await get('pods', 'a')).toBe(false);
});

it('treats a timeout as transient, and a refusal as final', () => {
  expect(isTransient(new GatewayError('timeout', ''))).toBe(true);
  expect(isTransient(new GatewayError('forbidden', ''))).toBe(false);
});

it('names a missing Secret', () => {
  expect(() => secretValue(undefined, { name: 'a' })).toThrow('a is missing');
});
