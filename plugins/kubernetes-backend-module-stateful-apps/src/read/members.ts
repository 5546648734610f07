import {
  GatewayError,
  MemberOutcome,
  packOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { memberPaths, MemberProxyRequest } from '../apiServer/podProxy';
import { consulAccessFor } from '../config/clusterSettings';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { parseParameters } from '../http/parameters';
import { toGatewayError } from '../http/responses';

/**
 * Runs known operations on one member concurrently, and returns its responses
 * whatever their status.
 */
export async function serveMember(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { directory, shutdown } = context;
  const { operations, ...member } = parseParameters.member(request);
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
        signal: requestSignal(response, shutdown, member.timeoutMs),
      };
      return Promise.all(
        operations.map(operation =>
          runOperation(context, { ...target, operation }),
        ),
      );
    },
    results => results.find(result => result instanceof Error),
  );
  response
    .status(200)
    // Probes run every second, and compressing them costs more than it saves.
    .set('Cache-Control', 'no-store, no-transform')
    .type('application/octet-stream')
    .end(packOutcomes(outcomes));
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
