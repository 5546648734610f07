import { ProcessContext } from '../../Command';
import { change } from './change';
import { ClientSettings } from './ClientSettings';
import { fail } from './fail';
import { readAgent } from './readAgent';
import { valueOf } from './valueOf';

const CONFIGURATION = '/v1/operator/autopilot/configuration';
const UNREADABLE = 'Error querying Autopilot configuration';

/** Settings in the order in which they are shown. */
const SHOWN = [
  'CleanupDeadServers',
  'LastContactThreshold',
  'MaxTrailingLogs',
  'MinQuorum',
  'ServerStabilizationTime',
  'RedundancyZoneTag',
  'DisableUpgradeMigration',
  'UpgradeVersionTag',
];
const QUOTED = ['RedundancyZoneTag', 'UpgradeVersionTag'];

/** `consul operator autopilot get-config`. */
export function getAutopilotConfig(
  context: ProcessContext,
  _: readonly string[],
  settings: ClientSettings,
) {
  readAgent(context, settings, CONFIGURATION, UNREADABLE, config => {
    for (const name of SHOWN) {
      const value = QUOTED.includes(name) ? `"${config[name]}"` : config[name];
      context.stdout(`${name} = ${value}\n`);
    }
    context.exit(0);
  });
}

/** `consul operator autopilot set-config [-min-quorum=N] [-cleanup-dead-servers=BOOL]`. */
export function setAutopilotConfig(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const minQuorum = valueOf(args, 'min-quorum');
  const cleanUp = valueOf(args, 'cleanup-dead-servers');
  const isNothing = minQuorum === undefined && cleanUp === undefined;
  if (isNothing || !/^\d+$/.test(minQuorum ?? '0')) {
    const usage = 'set here are -min-quorum=N and -cleanup-dead-servers=BOOL';
    fail(context, `Failed to parse args: ${usage}`);
    return;
  }
  readAgent(context, settings, CONFIGURATION, UNREADABLE, config => {
    const next = {
      ...config,
      ...(minQuorum !== undefined && { MinQuorum: Number(minQuorum) }),
      ...(cleanUp !== undefined && { CleanupDeadServers: cleanUp === 'true' }),
    };
    const call = {
      method: 'PUT' as const,
      path: `${CONFIGURATION}?cas=${config.ModifyIndex}`,
      body: Buffer.from(JSON.stringify(next)),
      failure: 'Error setting Autopilot configuration',
    };
    change(context, settings, call, 'Configuration updated!\n');
  });
}

/** `consul operator autopilot state`. */
export function showAutopilotState(
  context: ProcessContext,
  _: readonly string[],
  settings: ClientSettings,
) {
  const path = '/v1/operator/autopilot/state';
  const failure = 'Error retrieving Autopilot state';
  readAgent(context, settings, path, failure, state => {
    const servers: any[] = Object.values(state.Servers);
    const lines = [
      `Healthy:                      ${state.Healthy}`,
      `Failure Tolerance:            ${state.FailureTolerance}`,
      `Optimistic Failure Tolerance: ${state.OptimisticFailureTolerance}`,
      `Leader:                       ${state.Leader}`,
      'Voters:',
      ...state.Voters.map((id: string) => `   ${id}`),
      'Servers:',
      ...servers.sort((a, b) => (a.ID < b.ID ? -1 : 1)).flatMap(describeServer),
    ];
    context.stdout(`${lines.join('\n')}\n`);
    context.exit(0);
  });
}

function describeServer(server: any): string[] {
  const details = {
    Name: server.Name,
    Address: server.Address,
    Version: server.Version,
    Status: server.Status,
    'Node Type': server.NodeType,
    'Node Status': server.NodeStatus,
    Healthy: server.Healthy,
    'Last Contact': server.LastContact,
    'Last Term': server.LastTerm,
    'Last Index': server.LastIndex,
  };
  return [
    `   ${server.ID}`,
    ...Object.entries(details).map(
      ([name, value]) => `      ${`${name}:`.padEnd(16)} ${value}`,
    ),
  ];
}
