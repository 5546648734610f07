import { BackendFeature } from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { AuthenticationStrategy } from '@backstage/plugin-kubernetes-node';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { JsonObject } from '@backstage/types';
import {
  GATEWAY_PATH,
  GATEWAY_SUBJECT,
} from '@stateful-apps/backstage-plugin-node';
import gatewayModule from '..';
import { kubernetesFeatures } from './kubernetesFeatures';
import { Message, send } from './send';

/** The authorization header that the gateway's client sends. */
export const AS_BACKEND = mockCredentials.service.header({
  onBehalfOf: mockCredentials.service(GATEWAY_SUBJECT),
  targetPluginId: 'kubernetes',
});

/**
 * Starts the Kubernetes plugin with the gateway, and returns an HTTP client for
 * it.
 */
export async function startStack(options: {
  clusters: JsonObject[];
  config?: JsonObject;
  getCredential?: AuthenticationStrategy['getCredential'];
  features?: BackendFeature[];
}) {
  const audit = mockServices.auditor.mock({
    createEvent: jest.fn(async () => ({
      success: jest.fn(async () => {}),
      fail: jest.fn(async () => {}),
    })),
  });
  const backend = await startTestBackend({
    features: [
      ...kubernetesFeatures(options),
      catalogServiceMock.factory(),
      // The real service would call a permission backend if permissions are
      // enabled.
      mockServices.permissions.factory({ result: AuthorizeResult.ALLOW }),
      audit.factory,
      ...(options.features ?? [gatewayModule]),
    ],
  });
  const base = `http://127.0.0.1:${backend.server.port()}/api/kubernetes`;
  return {
    audit,
    base,
    get: (path: string, authorization = AS_BACKEND, signal?: AbortSignal) =>
      fetch(`${base}${GATEWAY_PATH}${path}`, {
        headers: authorization ? { authorization } : {},
        redirect: 'manual',
        signal,
      }),
    send: (method: string, path: string, message?: Message) =>
      send(method, `${base}${GATEWAY_PATH}${path}`, {
        authorization: AS_BACKEND,
        ...message,
      }),
    stop: () => backend.stop(),
  };
}
