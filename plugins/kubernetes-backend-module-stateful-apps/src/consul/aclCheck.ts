import {
  ContainerResult,
  GatewayError,
  WEAK_TOKEN,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson, readBody } from '../apiServer/body';
import { ConsulApi, readJson, toFailedResult } from './api';
import { MARKER } from './markers';

/** The response repeats each check, with the name of its key. */
const MAX_BYTES = 4 * 1024 * 1024;

const answersSchema = z.array(z.object({ Allow: z.boolean() }));

/**
 * Checks which of these ACL permissions the token lacks. Works without a
 * leader.
 */
export async function checkAclPermissions(
  api: ConsulApi,
  permissions: readonly string[],
): Promise<ContainerResult> {
  const checks = permissions.map(permission => {
    const [Resource, Access] = permission.split(':');
    // Only the marker key is written. The other permissions must cover every
    // name.
    return {
      Resource,
      Access,
      Segment: permission === 'key:write' ? MARKER : '',
    };
  });
  const allowed = await authorize(api, checks);
  if ('exitCode' in allowed) return allowed;
  const missing = permissions.filter((_, index) => !allowed[index]);
  return missing.length === 0
    ? { exitCode: 0, stdout: '', stderr: '' }
    : {
        exitCode: WEAK_TOKEN,
        stdout: missing.join(),
        stderr: `lacks ${missing.join(', ')}`,
      };
}

/** Whether the token passes each of at most 64 checks. */
export async function authorize(
  api: ConsulApi,
  checks: Array<{ Resource: string; Access: string; Segment: string }>,
): Promise<boolean[] | ContainerResult> {
  const answers = await api(
    {
      method: 'POST',
      path: ['internal', 'acl', 'authorize'],
      body: JSON.stringify(checks),
    },
    async response =>
      response.statusCode === 200
        ? answersSchema.safeParse(
            parseJson(await readBody(response, MAX_BYTES)),
          )
        : toFailedResult(response),
  );
  if ('exitCode' in answers) return answers;
  const { data } = answers;
  if (data?.length !== checks.length) {
    throw new GatewayError(
      'malformed',
      "Consul did not report the token's ACL permissions.",
    );
  }
  return data.map(({ Allow }) => Allow);
}

const agentSchema = z.object({
  DebugConfig: z.object({ ACLsEnabled: z.boolean() }),
});

/** Asks the running agent, because a manifest does not show every source of configuration. */
export async function readHasAcls(
  api: ConsulApi,
): Promise<boolean | ContainerResult> {
  const self = await readJson(api, { path: ['agent', 'self'] }, agentSchema);
  if (!('exitCode' in self)) return self.DebugConfig.ACLsEnabled;
  return /ACL|Permission denied|token does not exist/.test(self.stderr) || self;
}
