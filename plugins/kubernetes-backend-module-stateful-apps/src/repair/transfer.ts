import { unsealed } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { toFailedResult } from '../upstream/consul/refusalOf';
import { changeOnce } from '../upstream/makeChange';
import { requireSuccess } from '../upstream/requireSuccess';
import { runInContainer } from '../apiServer/runInContainer';
import { serverCommands } from '../consul/scripts';
import { withAudit } from '../router/audited';
import { GatewayContext } from '../router/GatewayContext';
import { snapshotTunnel } from './consulRoute';
import { contentRequest } from '../router/repair/contentRequest';

/** Gives a server what was saved; its command is never told that a part was the whole. */
export async function serveLoad(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { content, target, container, meta, upstream } = contentRequest(
    context,
    request,
    response,
    ['data', 'snapshot', 'license'],
  );
  const event = {
    eventId: 'stateful-apps-repair-load',
    severityLevel: 'medium' as const,
    meta,
  };
  try {
    await withAudit(context, request, event, async () => {
      const { client, tunnels } = context;
      const route = await upstream();
      const body = unsealed(request.iterator({ destroyOnReturn: false }));
      const isSnapshot = content === 'snapshot';
      const tunnel = isSnapshot && snapshotTunnel(route, target);
      if (tunnel) {
        const { end, access, token } = tunnel;
        const restored = await tunnels.run(end, access, token, api =>
          changeOnce(() =>
            api({ method: 'PUT', path: ['snapshot'], body }, async answer =>
              answer.statusCode === 200
                ? { exitCode: 0, stdout: '', stderr: '' }
                : toFailedResult(answer),
            ),
          ),
        );
        requireSuccess(restored);
        return;
      }
      const words = serverCommands.load[content](target.dataPath);
      requireSuccess(
        await runInContainer(client, route, {
          ...container,
          command: isSnapshot ? serverCommands.atAddress(words, target) : words,
          stdin: body,
          isWrite: true,
        }),
      );
    });
  } finally {
    // What the command has left: the caller hears no answer before all is taken.
    request.resume();
  }
  response.json({});
}
