import { InputError } from '@backstage/errors';
import {
  GatewayError,
  gatewayErrorBody,
  MemberOutcome,
  packOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { setMaxListeners } from 'node:events';
import { z } from 'zod';
import { memberPaths, MemberProxyRequest } from '../apiServer/podProxy';
import { consulAccessFor } from '../config/clusterSettings';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import {
  parameterSchemas,
  parseParameters,
  parseRequest,
  readJsonBody,
} from '../http/parameters';
import { toGatewayError } from '../http/responses';

/** Probes run every second, and compressing them costs more than it saves. */
const CACHE_CONTROL = 'no-store, no-transform';

const MAX_BATCH = 64;
const batchQuery = z.object({ timeoutMs: parameterSchemas.whole(1, 30_000) });
const batchBody = z.object({ members: z.array(z.unknown()).max(MAX_BATCH) });

/**
 * Runs known operations on one member concurrently, and returns its responses
 * whatever their status.
 */
export async function serveMember(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const member = parseParameters.member({
    ...request.query,
    ...request.params,
  });
  const signal = requestSignal(response, context.shutdown, member.timeoutMs);
  const packed = await askMember(context, request, member, signal);
  response
    .status(200)
    .set('Cache-Control', CACHE_CONTROL)
    .type('application/octet-stream')
    .end(packed);
}

/**
 * Like `serveMember`, for several members. Sends one line per member as soon as
 * its result is ready, so a hung member delays no other.
 */
export async function serveMembers(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { timeoutMs } = parseRequest(request, batchQuery);
  const body = batchBody.safeParse(await readJsonBody(request, response));
  if (!body.success) {
    throw new InputError(
      `The body must have 'members', a list of at most ${MAX_BATCH} requests.`,
    );
  }
  const signal = requestSignal(response, context.shutdown, timeoutMs);
  // Every operation of every member listens to this signal.
  setMaxListeners(0, signal);
  response.status(200).set({
    'Content-Type': 'application/x-ndjson',
    'Cache-Control': CACHE_CONTROL,
    'X-Accel-Buffering': 'no',
  });
  const resultOf = async (values: unknown) => {
    try {
      const member = parseParameters.member(values);
      const packed = await askMember(context, request, member, signal);
      return { packed: Buffer.from(packed).toString('base64') };
    } catch (error) {
      return gatewayErrorBody(toGatewayError(error));
    }
  };
  await Promise.all(
    body.data.members.map(async (values, index) => {
      const result = await resultOf(values);
      response.write(`${JSON.stringify({ index, ...result })}\n`);
    }),
  );
  response.end();
}

/** Returns the packed outcomes. Each member has its own audit event. */
async function askMember(
  context: GatewayContext,
  request: Request,
  { operations, ...member }: ReturnType<typeof parseParameters.member>,
  signal: AbortSignal,
): Promise<Uint8Array> {
  const { directory } = context;
  const { cluster, namespace, pod } = member;
  const event = {
    eventId: 'stateful-apps-member-request',
    meta: { cluster, namespace, pod, operations },
  };
  const outcomes = await withAudit(
    context,
    request,
    event,
    async () => {
      const target = {
        ...member,
        cluster: await directory.get(cluster),
        settings: directory.settingsOf(cluster),
        signal,
      };
      return Promise.all(
        operations.map(operation =>
          runOperation(context, { ...target, operation }),
        ),
      );
    },
    results => results.find(result => result instanceof Error),
  );
  return packOutcomes(outcomes);
}

/**
 * Requests that need a token or client certificate use a tunnel. All others use
 * `pods/proxy`, which can send neither.
 */
async function runOperation(
  { appSecrets, members, tunnels }: GatewayContext,
  question: MemberProxyRequest,
): Promise<MemberOutcome> {
  const { operation } = question;
  if (operation === 'tls-certificate') {
    return tunnels.readCertificate(question).catch(toGatewayError);
  }
  const { settings, problem } =
    operation === 'web-page'
      ? { settings: question.settings, problem: undefined }
      : await appSecrets.settingsFor(question, question);
  const access = consulAccessFor(settings, question);
  const usesTunnel =
    operation !== 'web-page' &&
    (access?.clientCertificate || !memberPaths[operation].isPublic);
  try {
    if (access && usesTunnel) return await tunnels.ask(question, access);
    const answer = await members.ask(question);
    // An unreadable Secret matters only to servers that require its token.
    if (!problem || answer.status !== 403) return answer;
    // The status is the backend's evidence that ACLs are enforced.
    return new GatewayError(problem.reason, problem.message, { status: 403 });
  } catch (error) {
    return toGatewayError(error);
  }
}
