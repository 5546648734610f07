import {
  CONSUL_RIGHTS,
  SetupConsulToken,
  SetupConsulTokens,
} from '@stateful-apps/backstage-plugin-common/internal';
import { WEAK_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { consulAccessFor } from '../config/clusterSettings';
import { checkAclPermissions } from '../consul/aclCheck';
import { ConsulApi, readJson } from '../consul/api';
import { GatewayContext, requestSignal } from '../http/context';
import { parameterSchemas, parseRequest } from '../http/parameters';

const TIMEOUT_MS = 8_000;

/** The ACL permissions that each token needs. */
const NEEDED = {
  token: ['operator:read', 'agent:read', 'node:read'],
  repairToken: CONSUL_RIGHTS,
  snapshotToken: ['acl:write'],
} satisfies Record<SetupConsulToken['setting'], readonly string[]>;

const { cluster, namespace, objectName, uid, flag, whole } = parameterSchemas;

const parameters = z.object({
  cluster,
  namespace,
  app: objectName,
  pod: objectName,
  uid,
  scheme: z.enum(['http', 'https']),
  port: whole(1, 65_535),
  tlsPort: whole(1, 65_535).optional(),
  serverName: objectName.optional(),
  test: flag,
});

const selfSchema = z.object({
  ExpirationTime: z.coerce.date().nullish().catch(undefined),
});

/**
 * Lists which Consul tokens the gateway has for a server, from the config or
 * from the app's Secret. With `test`, it asks Consul about each of them.
 */
export async function serveConsulTokens(
  { directory, appSecrets, tunnels, shutdown }: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const server = parseRequest(request, parameters);
  const signal = requestSignal(response, shutdown, TIMEOUT_MS);
  const target = {
    cluster: await directory.get(server.cluster),
    settings: directory.settingsOf(server.cluster),
  };
  const { settings, problem } = await appSecrets.settingsFor(target, server);
  const access = consulAccessFor(settings, server);
  const end = { ...server, ...target, timeoutMs: TIMEOUT_MS, signal };
  const tokens: SetupConsulToken[] = [];
  for (const setting of ['token', 'repairToken', 'snapshotToken'] as const) {
    if (!access?.[setting]) continue;
    const result = server.test
      ? await tunnels.use(end, access, access[setting], (api, token) =>
          testToken(api, token!, NEEDED[setting]),
        )
      : {};
    tokens.push({ setting, ...result });
  }
  const isFromSecret = !consulAccessFor(target.settings, server);
  const body: SetupConsulTokens = {
    tokens,
    problem: problem?.message,
    isUnverified: isFromSecret && access?.allowPlainHttp,
  };
  response.json(body);
}

async function testToken(
  api: ConsulApi,
  token: string,
  needed: readonly string[],
): Promise<Omit<SetupConsulToken, 'setting'>> {
  const { exitCode, stdout, stderr } = await checkAclPermissions(api, needed);
  if (exitCode === WEAK_TOKEN) return { missing: stdout.split(',') };
  // Without ACLs, Consul ignores a token.
  if (/ACL support disabled/i.test(stderr)) return {};
  if (exitCode !== 0) return { refusal: stderr.replaceAll(token, '<hidden>') };
  const request = { path: ['acl', 'token', 'self'], query: { stale: '' } };
  const self = await readJson(api, request, selfSchema);
  if ('exitCode' in self) return {};
  return { expiresAt: self.ExpirationTime?.toISOString() };
}
