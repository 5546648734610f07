import {
  ContainerResult,
  GatewayError,
  ServerCommand,
  WEAK_TOKEN,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { requirePod } from '../apiServer/objects';
import { runInContainer } from '../apiServer/runInContainer';
import { serverCommands } from '../consul/scripts';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { parseRequest, readJsonBody } from '../http/parameters';
import { CommandCall } from './commands/CommandDefinition';
import { noToken } from './commands/consulCommands';
import { definitionOf, parseCommand } from './commands/definitions';
import {
  apiInsteadOfCli,
  commandTunnel,
  explainDenial,
  repairTarget,
} from './consulRoute';
import { targetSchema } from './schemas';

/**
 * Without a leader, Consul gives up after about 15 s. A digest takes longer,
 * because it reads all records.
 */
const TIMEOUT_MS = 120_000;

const MAX_BYTES = 64 * 1024;

/** Runs a known command in a server's container or through Consul's API. */
export async function serveCommand(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { shutdown } = context;
  const target = parseRequest(request, targetSchema);
  const command = parseCommand(await readJsonBody(request, response));
  const audited: object = definitionOf(command).audited?.(command) ?? command;
  const signal = requestSignal(response, shutdown, TIMEOUT_MS);
  const event = {
    eventId: 'stateful-apps-repair-command',
    severityLevel: 'medium' as const,
    meta: { ...target, ...audited, command: command.command },
  };
  const result = await withAudit(context, request, event, async () => {
    const upstream = {
      ...(await repairTarget(context, target)),
      headTimeoutMs: TIMEOUT_MS,
      signal,
    };
    const ran = await run({ context, upstream, target }, command);
    return { ...ran, stderr: explainDenial(ran.stderr, upstream) };
  });
  response.json(result);
}

async function run(
  call: CommandCall,
  command: ServerCommand,
): Promise<ContainerResult> {
  const { context, upstream, target } = call;
  const { client, members, tunnels } = context;
  const {
    api,
    local,
    exec,
    credential = target.credential,
  } = definitionOf(command);
  const tunnel = commandTunnel(upstream, { ...target, credential });
  if (api && tunnel) {
    const { end, access, token } = tunnel;
    const result = await tunnels.run(end, access, token, consul =>
      api(consul, command),
    );
    // Without a token, this code means that ACLs are on and no token is
    // configured, which is not the same as a token that is too weak.
    return command.command === 'check-rights' &&
      !token &&
      result.exitCode === WEAK_TOKEN
      ? noToken(call, command.rights)
      : result;
  }
  if (local) return local(call, command);
  const pod = { ...target, uid: target.podUid };
  if (exec) {
    const argv = exec(command, target.dataPath);
    return runInContainer(client, upstream, {
      ...pod,
      command: api ? serverCommands.atAddress(argv, target) : argv,
      maxBytes: MAX_BYTES,
      isWrite: true,
      startsCli: argv[0] === 'consul',
      withoutCli: () => runWithoutCli(call, command),
    });
  }
  if (!api) throw new Error(`${command.command} has no handler.`);
  await requirePod(client, upstream, pod);
  return api(members.consul(upstream, pod), command);
}

/** Tries Consul's API for a server that has no memory for the CLI. */
async function runWithoutCli(
  { context, upstream, target }: CommandCall,
  command: ServerCommand,
): Promise<ContainerResult | undefined> {
  const { api, withoutCli = api } = definitionOf(command);
  const consul = await apiInsteadOfCli(context, upstream, target);
  try {
    return consul && (await withoutCli?.(consul, command));
  } catch (error) {
    // The repair role allows only GET and PUT through the proxy.
    if (error instanceof GatewayError && error.reason === 'forbidden')
      return undefined;
    throw error;
  }
}
