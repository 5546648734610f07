import { Gateway, GatewayCluster } from '@stateful-apps/backstage-plugin-node';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import { createInterface } from 'node:readline';
import { ApiServerClient } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/apiServer/ApiServerClient';
import {
  parseJson,
  readBody,
} from '../../../plugins/kubernetes-backend-module-stateful-apps/src/apiServer/body';
import { resourcePath } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/apiServer/paths';
import { requestMember } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/apiServer/podProxy';
import { CredentialSource } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/config/CredentialSource';
import { toGatewayError } from '../../../plugins/kubernetes-backend-module-stateful-apps/src/http/responses';
import { readConnection } from '../cluster/connection';
import { Kubectl } from '../cluster/Kubectl';

const AUTH_PROVIDER = 'kubernetes.io/auth-provider';
const MAX_BYTES = 64 * 1024 * 1024;

/** The gateway's own code without its HTTP, with a kubeconfig's client certificate. */
export async function directGateway(kubectl: Kubectl): Promise<Gateway> {
  const { url, caData } = await readConnection(kubectl);
  const view = JSON.parse(
    await kubectl.run(['config', 'view', '--minify', '--raw', '--output=json']),
  );
  const { user } = view.users[0];
  const pem = (data: string) => Buffer.from(data, 'base64').toString('utf8');
  const client = new ApiServerClient(
    new CredentialSource({
      kubeconfig: {
        getCredential: async () => ({
          type: 'x509 client certificate',
          cert: pem(user['client-certificate-data']),
          key: pem(user['client-key-data']),
        }),
        validateCluster: () => [],
        presentAuthMetadata: () => ({}),
      },
    }),
  );
  const listed: GatewayCluster = {
    name: 'real',
    readable: true,
    probe: 'reading-credential',
  };
  const about = {
    cluster: {
      name: listed.name,
      url,
      caData,
      authMetadata: { [AUTH_PROVIDER]: 'kubeconfig' },
    },
    settings: { kubeletStats: true, consul: [] },
  };
  const request = (resource: ResourceName, namespace: string | undefined) => ({
    ...about,
    use: 'read' as const,
    segments: resourcePath(RESOURCES[resource], namespace),
    headers: { accept: 'application/json', 'accept-encoding': 'identity' },
    headTimeoutMs: 30_000,
  });
  const never = new AbortController().signal;
  const gateway: Pick<
    Gateway,
    'listClusters' | 'list' | 'watch' | 'askMember' | 'nodeStats'
  > = {
    listClusters: async () => [listed],
    list: (_cluster, resource, options = {}) =>
      client.request(
        {
          ...request(resource, options.namespace),
          query: {
            limit: options.limit?.toString(),
            continue: options.continueToken,
            resourceVersion: options.resourceVersion,
            resourceVersionMatch: options.resourceVersionMatch,
          },
          signal: options.signal ?? never,
        },
        async response => parseJson(await readBody(response, MAX_BYTES)),
      ),
    async *watch(_cluster, resource, options) {
      const response = await client.request(
        {
          ...request(resource, options.namespace),
          query: {
            watch: '1',
            allowWatchBookmarks: 'true',
            resourceVersion: options.resourceVersion,
            timeoutSeconds: options.timeoutSeconds.toString(),
          },
          signal: options.signal,
        },
        async opened => opened,
      );
      options.onOpen?.();
      yield* createInterface({ input: response, crlfDelay: Infinity });
    },
    askMember: ({ operations, signal = never, ...question }) =>
      Promise.all(
        operations.map(operation =>
          requestMember(client, {
            ...question,
            ...about,
            operation,
            signal,
          }).catch(toGatewayError),
        ),
      ),
    nodeStats: (_cluster, node, options = {}) =>
      client.request(
        {
          ...about,
          use: 'read',
          segments: ['api', 'v1', 'nodes', node, 'proxy', 'stats', 'summary'],
          headers: { accept: 'application/json' },
          headTimeoutMs: 10_000,
          signal: options.signal ?? never,
        },
        async response => parseJson(await readBody(response, MAX_BYTES)),
      ),
  };
  // Watching and probing use no other methods.
  return gateway as Gateway;
}
