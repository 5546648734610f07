import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parseJson, readBody } from '../apiServer/body';
import { changeOnce } from '../apiServer/writes';
import { ConsulApi, toFailedResult } from './api';

const MAX_BYTES = 32 * 1024 * 1024;

const nodesSchema = z.array(
  z.object({ ID: z.string(), Node: z.string(), ModifyIndex: z.number() }),
);

/**
 * Deletes a node from the catalog, which the CLI cannot do. Consul deletes by
 * name, and a returning server may have taken the name since, so the delete is
 * a check-and-set on the index at which this node ID was seen.
 */
export async function deleteCatalogNode(
  api: ConsulApi,
  nodeId: string,
): Promise<ContainerResult> {
  const nodes = await api({ path: ['catalog', 'nodes'] }, async response => {
    if (response.statusCode !== 200) return toFailedResult(response);
    const body = await readBody(response, MAX_BYTES);
    return nodesSchema.safeParse(parseJson(body));
  });
  if ('exitCode' in nodes) return nodes;
  if (!nodes.success) {
    throw new GatewayError(
      'malformed',
      "Consul's response is not a list of catalog nodes.",
    );
  }
  const found = nodes.data.find(({ ID }) => ID === nodeId);
  if (!found)
    return {
      exitCode: 0,
      stdout: 'The node is not in the catalog.',
      stderr: '',
    };
  const body = JSON.stringify([{ Node: { Verb: 'delete-cas', Node: found } }]);
  return changeOnce(() =>
    api({ method: 'PUT', path: ['txn'], body }, async response => {
      if (response.statusCode !== 200) return toFailedResult(response);
      response.resume();
      return { exitCode: 0, stdout: `Deleted ${found.Node}.`, stderr: '' };
    }),
  );
}
