import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { kubernetesRouterExtensionPoint } from '@backstage/plugin-kubernetes-node';
import express from 'express';
import gatewayModule, { createGatewayRouter } from '.';
import { startStack } from './__testUtils__/startStack';
import { startUpstream } from './__testUtils__/startUpstream';
import { readClusterSettings } from './config/clusterSettings';

/** A module of an adopter that needs the router slot itself. */
const ownModule = createBackendModule({
  pluginId: 'kubernetes',
  moduleId: 'own',
  register(env) {
    env.registerInit({
      deps: {
        slot: kubernetesRouterExtensionPoint,
        config: coreServices.rootConfig,
        logger: coreServices.logger,
        auth: coreServices.auth,
        httpAuth: coreServices.httpAuth,
        auditor: coreServices.auditor,
        lifecycle: coreServices.lifecycle,
      },
      async init({ slot, ...services }) {
        slot.addRouter(({ getDefault, clusterSupplier, authStrategyMap }) => {
          const router = express.Router();
          router.use(
            createGatewayRouter({
              ...services,
              clusterSupplier,
              authStrategyMap,
            }),
          );
          router.get('/own', (_request, response) => {
            response.json({ mine: true });
          });
          router.use(getDefault());
          return router;
        });
      },
    });
  },
});

jest.setTimeout(60_000);

describe('the module', () => {
  it("explains the fix if another module has the Kubernetes plugin's router slot", async () => {
    const logger = mockServices.logger.mock();
    const stack = await startStack({
      clusters: [],
      features: [ownModule, gatewayModule, logger.factory],
    });
    expect(logger.error).toHaveBeenCalledWith(
      expect.stringMatching(/already uses .* router slot.*createGatewayRouter/),
    );
    expect((await fetch(`${stack.base}/own`)).status).toBe(200);
    await stack.stop();
  });

  it('can be replaced by a module that mounts the gateway in its own router', async () => {
    const upstream = await startUpstream();
    upstream.answer = (_request, response) => response.end('{"kind":"List"}');
    const stack = await startStack({
      clusters: [{ name: 'one', url: upstream.url, authProvider: 'test' }],
      features: [ownModule],
    });
    const list = await stack.get('/clusters/one/resources/pods');
    expect(await list.json()).toEqual({ kind: 'List' });
    const own = await fetch(`${stack.base}/own`);
    expect(await own.json()).toEqual({ mine: true });
    await stack.stop();
    await upstream.stop();
  });

  it('refuses contradictory settings', () => {
    const read = (
      ...clusters: Array<{ name: string; probe?: {}; consul?: {}[] }>
    ) =>
      readClusterSettings(new ConfigReader({ statefulApps: { clusters } }), {
        attempt: (_, start) => start(),
      });
    expect(() => read({ name: 'a' }, { name: 'a' })).toThrow(/'a' twice/);
    const probe = { serviceAccountToken: 'x', serviceAccountTokenFile: 'y' };
    expect(() => read({ name: 'a', probe })).toThrow(/keep one/);
    expect(() => read({ name: 'a' }, { name: 'b' })).not.toThrow();
    const trusting = { namespace: 'course', name: 'consul', token: 'x' };
    const consul = { ...trusting, ca: 'z' };
    const named = { ...trusting, serverName: 'server.dc1.consul' };
    expect(() => read({ name: 'a', consul: [named] })).not.toThrow();
    for (const [words, ...entries] of [
      [/\['a'\]\.consul\['course\/consul'\] is listed twice/, consul, consul],
      [/keep one/, { ...consul, tokenFile: 'y' }],
      [
        /requires a token, a clientCertificate or a ca/,
        { namespace: 'course', name: 'consul' },
      ],
      [
        /requires both cert and key/,
        { ...consul, clientCertificate: { cert: 'x' } },
      ],
      [
        /\['a'\]\.consul\['course\/consul'\] requires a ca, or the serverName/,
        trusting,
      ],
      [/'127.0.0.1' is not a DNS name/, { ...consul, serverName: '127.0.0.1' }],
    ] as Array<[RegExp, ...object[]]>) {
      expect(() => read({ name: 'a', consul: entries })).toThrow(words);
    }
  });
});
