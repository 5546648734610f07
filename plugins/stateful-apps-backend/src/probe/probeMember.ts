import { ConsulOperation } from '@stateful-apps/backstage-plugin-common';
import {
  ConsulProbe,
  MemberProbe,
  ProbeError,
  ProbeErrorKind,
  WebProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import {
  CONSUL_ENDPOINTS,
  parseConsulAnswer,
  parseWebPage,
} from '@stateful-apps/engine/probe';
import { createHash } from 'crypto';
import { Clock, isoTime } from '../lib/clock';
import { impliedFacts } from './impliedFacts';
import { probeCertificate } from './probeCertificate';
import { probeClusterId } from './probeClusterId';
import { ProbeTarget } from './probeTargets';
import { requestOperations, toProbeError } from './requestOperations';

/** Requests one web server's page. */
async function probeWeb(
  gateway: Pick<Gateway, 'askMember'>,
  clock: Pick<Clock, 'now'>,
  target: ProbeTarget,
  signal: AbortSignal,
): Promise<WebProbe> {
  const about = {
    kind: 'web' as const,
    podUid: target.podUid,
    at: isoTime(clock),
  };
  const { path = '/' } = target.endpoint;
  const operations = ['web-page'] as const;
  const [{ outcome }] = await requestOperations(
    gateway,
    target,
    operations,
    signal,
  );
  if (outcome instanceof Error) {
    const errors = [toProbeError(outcome, target, `GET ${path}`)];
    return { ...about, errors };
  }
  const sha256 = createHash('sha256').update(outcome.body).digest('hex');
  const facts = parseWebPage({ ...outcome, sha256, path });
  return { ...about, ...facts };
}

/** Every server answers these locally, with or without a leader. */
const OPERATIONS: ConsulOperation[] = [
  'consul-status-leader',
  'consul-status-peers',
  'consul-agent-members',
  'consul-agent-self',
  'consul-raft-configuration',
];

/**
 * Enough to find out whether a silent server is back: one operation that needs
 * no token and one that does, because the two can take different routes.
 */
const PINGS: ConsulOperation[] = ['consul-status-leader', 'consul-agent-self'];

const SILENCE: ProbeErrorKind[] = ['timeout', 'unreachable', 'refused'];

const MEMBERS = 'consul-agent-members';

/** The gateway's limit, and enough for about 20,000 members. */
const LARGE_LIST_BYTES = 8 * 1024 * 1024;

/** The longest time that a repair requires a server to have been healthy. */
const SETTLING_MS = 60_000;

/**
 * Queries one Consul server's own view in one request. The leader is also
 * queried for Autopilot's health.
 *
 * `previous` only predicts which operations will be redundant. Every fact but
 * the certificate and the cluster ID comes from this probe's own responses.
 */
async function probeConsul(
  gateway: Pick<Gateway, 'askMember'>,
  clock: Pick<Clock, 'now'>,
  target: ProbeTarget,
  signal: AbortSignal,
  previous: MemberProbe | undefined,
): Promise<ConsulProbe> {
  const probe: ConsulProbe = {
    kind: 'consul',
    podUid: target.podUid,
    at: isoTime(clock),
    errors: [],
  };
  const query = async (
    operations: ConsulOperation[],
    maxBytes?: number,
  ): Promise<void> => {
    const answers = await requestOperations(
      gateway,
      target,
      operations,
      signal,
      { maxBytes },
    );
    for (const { operation, outcome } of answers) {
      if (outcome instanceof Error) {
        const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
        probe.errors.push(toProbeError(outcome, target, endpoint));
        continue;
      }
      const { status, body, tokenSecret } = outcome;
      const { facts, error } = parseConsulAnswer(
        operation,
        status,
        body,
        maxBytes,
        target.isCreated,
      );
      Object.assign(probe, facts);
      if (error?.rejectedTokenSource && tokenSecret)
        error.rejectedTokenSource = tokenSecret;
      if (error) probe.errors.push(error);
    }
  };
  const skipped = deferredOperations(previous);
  await query(OPERATIONS.filter(operation => !skipped.includes(operation)));
  const implied = impliedFacts(probe);
  for (const operation of skipped) Object.assign(probe, implied[operation]);
  const missing = skipped.filter(operation => !implied[operation]);
  // A silent server is reported at once, not after a second timeout.
  if (missing.length > 0 && !isSilent(probe)) await query(missing);
  const tooLarge = errorOf(probe, MEMBERS);
  if (tooLarge?.kind === 'too-large') {
    probe.errors = probe.errors.filter(error => error !== tooLarge);
    await query([MEMBERS], LARGE_LIST_BYTES);
  }
  fillRaftServers(probe);
  // This endpoint hangs without a leader, and on followers that have lost it.
  if (probe.raft?.state === 'Leader') await query(['consul-autopilot-health']);
  if (isSettling(probe, clock.now())) {
    await query(['consul-autopilot-configuration']);
  }
  const known: Partial<ConsulProbe> =
    previous?.kind === 'consul' ? previous : {};
  const certificate = isSilent(probe)
    ? known.certificate
    : await probeCertificate(gateway, target, probe, known.certificate, signal);
  if (certificate) probe.certificate = certificate;
  return {
    ...probe,
    ...(await probeClusterId(gateway, target, probe, known, signal)),
  };
}

/** The operations that the previous probe suggests are not worth sending. */
function deferredOperations(
  previous: MemberProbe | undefined,
): ConsulOperation[] {
  if (previous?.kind !== 'consul') return [];
  if (isSilent(previous)) {
    return OPERATIONS.filter(operation => !PINGS.includes(operation));
  }
  const implied = previous.errors.length === 0 ? impliedFacts(previous) : {};
  return OPERATIONS.filter(operation => implied[operation]);
}

/** Whether no request reached the server. */
function isSilent({
  leader,
  peers,
  members,
  nodeId,
  raftServers,
  errors,
}: ConsulProbe): boolean {
  return (
    (leader ?? peers ?? members ?? nodeId ?? raftServers) === undefined &&
    errors.every(({ kind }) => SILENCE.includes(kind))
  );
}

function errorOf(
  { errors }: ConsulProbe,
  operation: ConsulOperation,
): ProbeError | undefined {
  const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
  return errors.find(error => error.endpoint === endpoint);
}

/**
 * A server that has had no leader since it started answers no `?stale` query.
 * Its `agent/self` has the same Raft configuration, without the names.
 */
function fillRaftServers(probe: ConsulProbe): void {
  const kind = errorOf(probe, 'consul-raft-configuration')?.kind;
  if (probe.leader !== '' || (kind !== 'no-leader' && kind !== 'timeout'))
    return;
  const servers = probe.raft?.servers?.map(server => ({
    ...server,
    node:
      probe.members?.find(({ nodeId }) => nodeId === server.nodeId)?.name ??
      '(unknown)',
    leader: false,
  }));
  if (servers) probe.raftServers = servers;
}

/** Whether a server's Autopilot health changed recently. */
function isSettling({ autopilot }: ConsulProbe, now: number): boolean {
  const servers = autopilot?.servers ?? [];
  return servers.some(
    ({ stableSince = '' }) =>
      Math.abs(now - Date.parse(stableSince)) < SETTLING_MS,
  );
}

/**
 * Probes one server. Never rejects: failures are part of the probe. A probe has
 * the time when it was sent, so a delayed response never looks newer than it is.
 */
export function probeMember(
  gateway: Pick<Gateway, 'askMember'>,
  clock: Pick<Clock, 'now'>,
  target: ProbeTarget,
  signal: AbortSignal,
  previous?: MemberProbe,
): Promise<MemberProbe> {
  switch (target.kind) {
    case 'consul':
      return probeConsul(gateway, clock, target, signal, previous);
    case 'web':
      return probeWeb(gateway, clock, target, signal);
    default:
      throw new Error(`No probe for apps of kind ${target.kind}`);
  }
}
