import { AppView } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ConsulProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import { MetricName } from './hourSamples';

/** A healthy app's leader is probed every 60 s. */
const RAFT_VALID_MS = 90_000;
/** The kubelet measures a volume at least every 2 minutes, and is queried once a minute. */
const USAGE_VALID_MS = 240_000;
/** After an event the leader is probed every second, and a rate over one second is noise. */
const MIN_RATE_WINDOW_MS = 30_000;
/** A longer window would average over time that was not observed. */
const MAX_RATE_WINDOW_MS = 150_000;

/** The latest value of one series. It is recorded until it expires or is replaced. */
export interface Reading {
  key: `${MetricName}/${string}`;
  value: number;
  expiresAt: number;
}

export interface Readings {
  items: Reading[];
  /** The commit index that the next write rate starts from, and the rate up to it. */
  commit?: { index: number; at: number; rate?: number };
}

/** Extracts the metrics from what was already probed for an assessment. */
export function nextReadings(
  previous: Readings | undefined,
  inputs: AppInputs,
  view: AppView,
): Readings {
  const usage = usageReadings(inputs, view);
  const leader = leaderProbe(inputs, view);
  if (!leader) return { items: usage };
  const items = lagReadings(leader, view);
  const commit = nextCommit(previous?.commit, leader);
  if (commit?.rate !== undefined) {
    items.unshift({
      key: `writeRate/${view.ref.name}`,
      value: commit.rate,
      expiresAt: Date.parse((leader.confirmed ?? leader).at) + RAFT_VALID_MS,
    });
  }
  return { items: [...items, ...usage], commit };
}

function leaderProbe(
  { probes }: AppInputs,
  { identities, quorum }: AppView,
): ConsulProbe | undefined {
  if (quorum?.leader === undefined) return undefined;
  const leader = identities.find(
    ({ member }) => member?.name === quorum.leader,
  );
  const probe = leader?.pod && probes.get(leader.pod.uid);
  return probe?.kind === 'consul' && probe.raft?.state === 'Leader'
    ? probe
    : undefined;
}

/**
 * Servers are probed in turn, seconds apart, so their own indexes cannot be
 * compared. The leader reports all indexes as of one moment.
 */
function lagReadings(leader: ConsulProbe, view: AppView): Reading[] {
  const { at } = leader.confirmed ?? leader;
  const servers: Array<{ nodeId: string; lastIndex?: number }> =
    (leader.confirmed ?? leader.autopilot)?.servers ?? leader.raftServers ?? [];
  const indexOf = (nodeId?: string) =>
    servers.find(server => server.nodeId === nodeId)?.lastIndex;
  const head = indexOf(leader.nodeId);
  const expiresAt = Date.parse(at) + RAFT_VALID_MS;
  return view.identities.flatMap(({ name, member }): Reading[] => {
    const index = indexOf(member?.nodeId);
    // Autopilot reports 0 for a server that it has not reached yet.
    if (!head || !index) return [];
    const value = Math.max(0, head - index);
    return [{ key: `replicationLag/${name}`, value, expiresAt }];
  });
}

function nextCommit(
  last: Readings['commit'],
  leader: ConsulProbe,
): Readings['commit'] {
  const { confirmed } = leader;
  // A short probe skips the commit index only if every server has the whole log.
  const index =
    confirmed && confirmed.at > leader.at
      ? confirmed.servers[0]?.lastIndex
      : leader.raft?.commitIndex;
  if (index === undefined) return undefined;
  const at = Date.parse((confirmed ?? leader).at);
  // A lower index belongs to a new Raft log.
  if (!last || index < last.index) return { index, at };
  const windowMs = at - last.at;
  if (windowMs < 0 || windowMs > MAX_RATE_WINDOW_MS) return { index, at };
  if (windowMs < MIN_RATE_WINDOW_MS) return last;
  const rate = ((index - last.index) * 1000) / windowMs;
  return { index, at, rate: Math.round(rate * 100) / 100 };
}

function usageReadings({ usage }: AppInputs, view: AppView): Reading[] {
  return view.identities.flatMap(({ name, pod, volumes }) =>
    volumes.flatMap((volume): Reading[] => {
      const used = usage.find(
        it => it.podUid === pod?.uid && it.volume === volume.name,
      );
      if (!used || volume.survival === 'not-data') return [];
      return [
        {
          key: `volumeUsage/${volume.claim?.name ?? `${name}/${volume.name}`}`,
          value: used.usedBytes,
          expiresAt: Date.parse(used.at) + USAGE_VALID_MS,
        },
      ];
    }),
  );
}
