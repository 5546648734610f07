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
 * Takes a node out of the catalog. Consul deletes by name, and a server that
 * has come back may have taken the name meanwhile: the index at which the node
 * with this id was seen pins it. Consul's program has no command for it.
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
