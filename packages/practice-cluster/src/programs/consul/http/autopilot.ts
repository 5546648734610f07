import { ServerHealth } from '../Autopilot';
import { leaderErrors } from '../leaderErrors';
import { ServerPeer } from '../ServerPeer';
import { casOf } from './casOf';
import { Exchange } from './Exchange';
import { readJson } from './readJson';
import { write } from './write';

/** Runs `use` on the leader if the token has `operator:read`. */
function ask(exchange: Exchange, use: (leader: ServerPeer) => void) {
  exchange.withLeader(leader => {
    if (exchange.mayOrRefuse('operator:read', undefined, leader)) use(leader);
  });
}

/** `GET /v1/operator/autopilot/health`: 429 with the whole body when unhealthy. */
export function autopilotHealth(exchange: Exchange): void {
  ask(exchange, leader => {
    const health = leader.health();
    if (health) exchange.json(health, health.Healthy ? 200 : 429);
    else exchange.text(500, leaderErrors.none);
  });
}

/** `GET /v1/operator/autopilot/state`. */
export function autopilotState(exchange: Exchange): void {
  ask(exchange, leader => {
    const health = leader.health();
    if (!health) {
      exchange.text(500, leaderErrors.none);
      return;
    }
    const { Healthy, FailureTolerance, Servers } = health;
    exchange.json({
      Healthy,
      FailureTolerance,
      OptimisticFailureTolerance: FailureTolerance,
      Servers: Object.fromEntries(
        Servers.map(server => [server.ID, stateOf(server)]),
      ),
      Leader: Servers.find(server => server.Leader)?.ID ?? '',
      Voters: Servers.flatMap(({ ID, Voter }) => (Voter ? [ID] : [])),
    });
  });
}

function stateOf({ SerfStatus, Leader, Voter, ...server }: ServerHealth) {
  const Status = (Leader && 'leader') || (Voter ? 'voter' : 'non-voter');
  return { ...server, NodeStatus: SerfStatus, Status, NodeType: 'voter' };
}

/**
 * `GET /v1/operator/autopilot/configuration`, with the simulated settings and
 * Consul's defaults.
 */
export function autopilotConfiguration(exchange: Exchange): void {
  ask(exchange, ({ raft }) => {
    const settings = raft?.data.autopilot;
    if (!settings) {
      exchange.text(500, leaderErrors.none);
      return;
    }
    exchange.json({
      CleanupDeadServers: settings.cleanupDeadServers,
      LastContactThreshold: '200ms',
      MaxTrailingLogs: 250,
      MinQuorum: settings.minQuorum,
      ServerStabilizationTime: '10s',
      RedundancyZoneTag: '',
      DisableUpgradeMigration: false,
      UpgradeVersionTag: '',
      CreateIndex: settings.createIndex,
      ModifyIndex: settings.modifyIndex,
    });
  });
}

/**
 * `PUT /v1/operator/autopilot/configuration[?cas=INDEX]`: settings that are not
 * simulated are ignored.
 */
export function setAutopilotConfiguration(exchange: Exchange): void {
  const body = readJson(exchange);
  if (body === undefined) return;
  const settings = {
    cleanupDeadServers: body?.CleanupDeadServers === true,
    minQuorum: Number(body?.MinQuorum ?? 0),
  };
  const cas = casOf(exchange);
  write(exchange, { kind: 'autopilot', settings, cas }, 'operator:write');
}
