import {
  MemberOutcome,
  packOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { memberPaths, MemberProxyRequest } from '../apiServer/podProxy';
import { consulAccessFor } from '../config/clusterSettings';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { parseParameters } from '../http/parameters';
import { toGatewayError } from '../http/responses';

/** Asks one member some of the known questions, all at once; its answers come back whatever their status. */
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
      const about = {
        ...member,
        cluster: await directory.get(cluster),
        settings: directory.settingsOf(cluster),
        signal: requestSignal(response, shutdown, member.timeoutMs),
      };
      return Promise.all(
        operations.map(operation => ask(context, { ...about, operation })),
      );
    },
    results => results.find(result => result instanceof Error),
  );
  response
    .status(200)
    // To compress what is asked each second costs more than to send it.
    .set('Cache-Control', 'no-store, no-transform')
    .type('application/octet-stream')
    .end(packOutcomes(outcomes));
}

/**
 * What members tell only to those who prove themselves goes through a tunnel,
 * all else through the API server's proxy, which shows no certificate of a
 * client.
 */
async function ask(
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
    return problem && answer.status === 403 ? problem : answer;
  } catch (error) {
    return toGatewayError(error);
  }
}
