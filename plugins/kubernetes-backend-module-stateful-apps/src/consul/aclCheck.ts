import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson, readBody } from '../apiServer/body';
import { ConsulApi, toFailedResult } from './api';
import { MARKER } from './scripts';

const MAX_BYTES = 64 * 1024;

/** Starts the result for a token without the permissions. It is part of the gateway's protocol, so never reword it. */
export const MISSING_ACL_PREFIX = 'lacks ';

const answersSchema = z.array(z.object({ Allow: z.boolean() }));

/** Asks Consul which of these rights the token lacks. A server tells it without a leader, too. */
export async function checkAclPermissions(
  api: ConsulApi,
  rights: readonly string[],
): Promise<ContainerResult> {
  const questions = rights.map(right => {
    const [Resource, Access] = right.split(':');
    // Of keys only our own is written; all else is meant for every name.
    return { Resource, Access, Segment: right === 'key:write' ? MARKER : '' };
  });
  const answers = await api(
    {
      method: 'POST',
      path: ['internal', 'acl', 'authorize'],
      body: JSON.stringify(questions),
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
  if (data?.length !== rights.length) {
    throw new GatewayError(
      'malformed',
      "Consul did not report the token's ACL permissions.",
    );
  }
  const missing = rights.filter((_, index) => !data[index].Allow);
  return missing.length === 0
    ? { exitCode: 0, stdout: '', stderr: '' }
    : {
        exitCode: 1,
        stdout: '',
        stderr: `${MISSING_ACL_PREFIX}${missing.join(', ')}`,
      };
}
