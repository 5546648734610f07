import { Request, Response } from 'express';
import { withAudit } from '../router/audited';
import { GatewayContext } from '../router/GatewayContext';
import { parseParameters } from '../http/parameters';
import { requestSignal } from '../http/context';
import { sendLines } from '../router/sendLines';

/** What is written once is read well within this time. */
const READ_TIMEOUT_MS = 30_000;

/** Whoever follows longer opens it anew, so that a connection that died in silence does not stay. */
const FOLLOW_TIMEOUT_MS = 600_000;

/** Lines of one container's log, each with its instant. */
export async function serveLog(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { directory, client, shutdown } = context;
  const { cluster, namespace, pod, container, ...query } =
    parseParameters.log(request);
  const { follow, previous, tailLines, sinceTime } = query;
  const timeoutMs = follow ? FOLLOW_TIMEOUT_MS : READ_TIMEOUT_MS;
  const signal = requestSignal(response, shutdown, timeoutMs);
  const event = {
    eventId: 'stateful-apps-log-read',
    meta: { cluster, namespace, pod, container, follow, previous },
  };
  // That it was opened is what counts: followed logs end when somebody leaves.
  const upstream = await withAudit(context, request, event, async () =>
    client.request(
      {
        cluster: await directory.get(cluster),
        settings: directory.settingsOf(cluster),
        use: 'probe',
        segments: ['api', 'v1', 'namespaces', namespace, 'pods', pod, 'log'],
        query: {
          container,
          timestamps: 'true',
          tailLines: tailLines.toString(),
          sinceTime,
          ...(follow && { follow: 'true' }),
          ...(previous && { previous: 'true' }),
        },
        headers: { accept: '*/*', 'accept-encoding': 'identity' },
        // Kubelets before 1.33 answer with the first line, whenever that is written.
        headTimeoutMs: timeoutMs,
        signal,
      },
      async answer => answer,
    ),
  );
  await sendLines(response, upstream, 'text/plain; charset=utf-8');
}
