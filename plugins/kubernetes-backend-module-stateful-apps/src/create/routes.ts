import { ContainerOperation } from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { containerCommands } from '../upstream/containerCommands';
import { runInContainer } from '../apiServer/runInContainer';
import { withAudit } from '../router/audited';
import { GatewayContext } from '../router/GatewayContext';
import { parameterSchemas } from '../router/parameterSchemas';
import { parseRequest } from '../router/parseRequest';
import { requestSignal } from '../http/context';
import { writeTarget } from '../http/writeTarget';

const { whole, ...schemas } = parameterSchemas;

const parameters = z.object({
  cluster: schemas.cluster,
  namespace: schemas.namespace,
  pod: schemas.objectName,
  uid: schemas.uid,
  container: schemas.containerName,
  operation: z
    .string()
    .refine(name => Object.hasOwn(containerCommands, name), 'is not known')
    .transform(name => name as ContainerOperation),
  timeoutMs: whole(1, 30_000),
  maxBytes: whole(1, 1024 * 1024),
});

/** Runs one of the known commands in one container of one pod. */
export async function serveContainer(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { cluster, namespace, pod, uid, container, operation, ...limits } =
    parseRequest(request, parameters);
  const { timeoutMs, maxBytes } = limits;
  const signal = requestSignal(response, context.shutdown, timeoutMs);
  const event = {
    eventId: 'stateful-apps-container-run',
    severityLevel: 'medium' as const,
    meta: { cluster, namespace, pod, uid, container, operation },
  };
  const result = await withAudit(context, request, event, async () => {
    const target = await writeTarget(context, {
      use: 'create',
      cluster,
      namespace,
    });
    return runInContainer(
      context.client,
      { ...target, headTimeoutMs: timeoutMs, signal },
      {
        ...{ namespace, pod, uid, container, maxBytes },
        command: containerCommands[operation],
      },
    );
  });
  response.json(result);
}
