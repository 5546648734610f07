import { sealed } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { once } from 'node:events';
import { licensePathIn, readAgentConfig } from '../../consul/agentConfig';
import { toFailedResult } from '../../upstream/consul/refusalOf';
import { readFromContainer } from '../../upstream/readFromContainer';
import { requireSuccess } from '../../upstream/requireSuccess';
import { runInContainer } from '../../apiServer/runInContainer';
import { serverCommands } from '../../consul/scripts';
import { withAudit } from '../audited';
import { GatewayContext } from '../GatewayContext';
import { snapshotTunnel } from '../../repair/consulRoute';
import { contentRequest } from './contentRequest';

/** What a server has, as it comes. An answer that has begun breaks off where the command fails. */
export async function serveSave(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { content, target, container, meta, upstream, signal } = contentRequest(
    context,
    request,
    response,
    ['data', 'snapshot', 'stale-snapshot', 'license'],
  );
  response.set({
    'Content-Type': 'application/octet-stream',
    'Cache-Control': 'no-store, no-transform',
  });
  const event = {
    eventId: 'stateful-apps-repair-save',
    severityLevel: 'medium' as const,
    meta,
  };
  const send = async (bytes: AsyncIterable<Uint8Array>) => {
    for await (const chunk of sealed(bytes)) {
      if (!response.write(chunk)) await once(response, 'drain', { signal });
    }
  };
  await withAudit(context, request, event, async () => {
    const { client, tunnels } = context;
    const route = await upstream();
    const sendOutput = (command: readonly string[]) =>
      send(readFromContainer(client, route, { ...container, command }));
    const { save, atAddress } = serverCommands;
    if (content === 'data') {
      return sendOutput(save.data(target.dataPath, target.nodeId));
    }
    if (content === 'license') {
      const config = await readAgentConfig(command =>
        runInContainer(client, route, { ...container, command }),
      );
      return sendOutput(save.license(config && licensePathIn(config)));
    }
    const tunnel = snapshotTunnel(route, target);
    if (!tunnel) return sendOutput(atAddress(save[content](), target));
    const query = content === 'stale-snapshot' ? { stale: '' } : undefined;
    return tunnels.use(tunnel.end, tunnel.access, tunnel.token, api =>
      api({ path: ['snapshot'], query }, async answer => {
        if (answer.statusCode !== 200)
          requireSuccess(await toFailedResult(answer));
        await send(answer);
      }),
    );
  });
  response.end();
}
