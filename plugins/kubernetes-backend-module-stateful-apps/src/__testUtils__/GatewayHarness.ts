import { GATEWAY_HEADER } from '@stateful-apps/backstage-plugin-node';
import http from 'node:http';
import { startStack } from './startStack';
import { startUpstream } from './startUpstream';

/**
 * The gateway in front of a scripted API server, which is the cluster `one`.
 */
export class GatewayHarness {
  readonly pods = '/clusters/one/resources/pods';
  readonly watch = `${this.pods}/watch?resourceVersion=1&timeoutSeconds=300`;
  readonly member =
    '/clusters/one/namespaces/course/pods/consul-0/member?operations=consul-status-leader&app=consul&uid=uid-0&scheme=http&port=8500&timeoutMs=30000&maxBytes=100';
  readonly log =
    '/clusters/one/namespaces/course/pods/consul-0/containers/consul/log?follow=true&previous=false&tailLines=10';
  readonly objects = '/clusters/one/create/objects';
  readonly web = `${this.objects}/services/web?namespace=course`;

  private constructor(
    readonly upstream: Awaited<ReturnType<typeof startUpstream>>,
    readonly stack: Awaited<ReturnType<typeof startStack>>,
    /** Tokens that the auth strategy returns in order. The last one repeats. */
    readonly tokens: string[],
  ) {}

  static async start(): Promise<GatewayHarness> {
    const upstream = await startUpstream();
    const { url } = upstream;
    const tokens = ['reading'];
    const stack = await startStack({
      clusters: [
        {
          name: 'one',
          title: 'Cluster one',
          url: `${url}/prefix/`,
          authProvider: 'test',
        },
        {
          name: 'users',
          url,
          authProvider: 'oidc',
          oidcTokenProvider: 'okta',
        },
        { name: 'nobody', url: 'http://127.0.0.1:1', authProvider: 'test' },
      ],
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: {
            enabled: true,
            clusters: [
              {
                name: 'one',
                namespaces: ['course', 'lab'],
                serviceAccountToken: 'creating',
              },
              {
                name: 'nobody',
                namespaces: ['course'],
                createNamespaces: true,
                serviceAccountToken: 'creating',
              },
            ],
          },
          clusters: [
            {
              name: 'one',
              probe: { serviceAccountToken: 'probing' },
              usage: { kubeletStats: true },
            },
          ],
        },
      },
      getCredential: async () => ({
        type: 'bearer token',
        token: tokens.length > 1 ? tokens.shift()! : tokens[0],
      }),
    });
    return new GatewayHarness(upstream, stack, tokens);
  }

  /** The status and error of a failed response. */
  async failure(response: Response) {
    return {
      status: response.status,
      header: response.headers.has(GATEWAY_HEADER),
      ...(await response.json()).error,
    };
  }

  /** Makes the API server respond with a Kubernetes Status. */
  fail(code: number, message: string): void {
    this.upstream.answer = (_request, response) =>
      GatewayHarness.sendStatus(response, code, message);
  }

  static sendStatus(
    response: http.ServerResponse,
    code: number,
    message: string,
  ): void {
    response
      .writeHead(code, { 'Content-Type': 'application/json' })
      .end(JSON.stringify({ kind: 'Status', apiVersion: 'v1', message, code }));
  }

  async stop(): Promise<void> {
    await this.stack.stop();
    await this.upstream.stop();
  }
}
