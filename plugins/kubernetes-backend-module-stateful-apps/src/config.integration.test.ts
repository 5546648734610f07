import { mockServices } from '@backstage/backend-test-utils';
import gatewayModule from '.';
import { GatewayHarness } from './__testUtils__/GatewayHarness';
import { startStack } from './__testUtils__/startStack';
import { startUpstream } from './__testUtils__/startUpstream';

jest.setTimeout(60_000);

const ARN = 'arn:aws:eks:eu-west-1:123456789012:cluster/prod eu';
const LOG =
  'namespaces/shop/pods/web-0/containers/web/log?follow=false&previous=false&tailLines=10';

describe('the gateway with common config mistakes', () => {
  const logger = mockServices.logger.mock();
  let upstream: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  let startupWarnings: string;

  const get = (cluster: string, path: string) =>
    stack.get(`/clusters/${encodeURIComponent(cluster)}/${path}`);
  const errorOf = async (cluster: string, path: string) =>
    (await (await get(cluster, path)).json()).error;

  beforeAll(async () => {
    upstream = await startUpstream();
    const { url } = upstream;
    const oidc = { url, authProvider: 'oidc', oidcTokenProvider: 'okta' };
    stack = await startStack({
      features: [gatewayModule, logger.factory],
      clusters: [
        { name: ARN, ...oidc },
        { name: 'users', ...oidc },
        { name: 'prod', url, authProvider: 'test' },
        { name: 'lab', url, authProvider: 'test' },
      ],
      config: {
        permission: { enabled: true },
        statefulApps: {
          clusters: [
            { name: ` ${ARN}\n`, read: { serviceAccountToken: 'own\n' } },
            { name: 'users', read: { serviceAccountToken: '' } },
            { name: 'Prod', probe: { serviceAccountToken: 'probing' } },
            { name: 'lab', probes: { serviceAccountToken: 'probing' } },
          ],
          create: {
            enabled: true,
            clusters: [
              {
                name: ARN,
                namespaces: 'Team-*, k*,',
                serviceAccountToken: 'c',
              },
            ],
          },
        },
      },
    });
    startupWarnings = logger.warn.mock.calls.join('\n');
  });

  afterAll(async () => {
    await stack.stop();
    await upstream.stop();
  });

  it('logs mistakes at start-up, without tokens', () => {
    expect(startupWarnings).toMatch(/clusters\[3\]\.probes\. Did you mean/);
    expect(startupWarnings).toMatch(/read\.serviceAccountToken is empty/);
    expect(startupWarnings).not.toContain('probing');
  });

  it('lists each mistake with the cluster that it affects', async () => {
    const { clusters } = await (await stack.get('/clusters')).json();
    expect(clusters[0]).not.toHaveProperty('configProblems');
    expect(clusters).toMatchObject([
      { name: ARN, readable: true },
      {
        readable: false,
        message: expect.stringContaining('read.serviceAccountToken'),
        configProblems: [expect.stringContaining('is empty')],
      },
      { configProblems: [expect.stringContaining('Did you mean "prod"?')] },
      { configProblems: [expect.stringContaining('Did you mean "probe"?')] },
    ]);
  });

  it.each(['resources/pods', LOG])(
    'requests %s of a per-user cluster with the read token',
    async path => {
      upstream.answer = (_, response) =>
        GatewayHarness.sendStatus(response, 401, 'Unauthorized');
      const { message } = await errorOf(ARN, path);
      expect(upstream.seen.at(-1)?.headers.authorization).toBe('Bearer own');
      expect(message).toContain('statefulApps.clusters');
    },
  );

  it('blames the config, not RBAC, if a mistake kept the probe token unused', async () => {
    upstream.answer = (_, response) =>
      GatewayHarness.sendStatus(response, 403, 'forbidden');
    await stack.get('/clusters');
    expect(await errorOf('lab', LOG)).toMatchObject({
      reason: 'forbidden',
      message: expect.stringContaining('Did you mean "probe"?'),
    });
    expect((await errorOf('prod', LOG)).message).toContain('mean "prod"?');
    expect(await errorOf(ARN, LOG)).toMatchObject({ message: 'forbidden' });
  });

  it.each([
    ['team-a', 'throttled'],
    ['shop', 'forbidden'],
    ['kube-system', 'forbidden'],
  ])('applies namespace patterns to %s', async (namespace, reason) => {
    // Only a request that reaches the API server gets this answer.
    upstream.answer = (_, response) =>
      GatewayHarness.sendStatus(response, 429, 'Slow down');
    const path = `create/objects/services/web?namespace=${namespace}`;
    expect(await errorOf(ARN, path)).toMatchObject({ reason });
  });
});
