import { KubeObject } from '../types';
import { Role, ROLES } from './Scenario';
import { ClusterStage, StageView } from './Stage';

/** The key that is written before anything happens. */
export const KEY = 'scenario/before';

/** Longer than it takes to detect a silent server. */
const BUSY_MS = 5_000;

/** What one server says of itself and the others. */
export interface ServerLook {
  /** The server's Raft ID. */
  id: string;
  /** `''` if the server knows no leader. */
  leader: string;
  /** Whether the server considers itself the leader. */
  leads: boolean;
  /** Raft addresses of its configuration. */
  peers: string[];
  members: Array<{
    Name: string;
    Addr: string;
    Status: number;
    Tags: { id?: string };
  }>;
  /** Its own Raft configuration, as `agent/self` prints it. */
  configuration: string;
  /** Status of a stale read of {@link KEY}; undefined if none came. */
  key: number | undefined;
}

/** One observation of the pods, the servers and the plugin's API. */
export interface Look {
  /** Milliseconds since the scenario began. */
  at: number;
  pods: ReadonlyMap<Role, KubeObject>;
  /** Only those that answer. */
  servers: ReadonlyMap<Role, ServerLook>;
  view: StageView | undefined;
  /**
   * Whether the host was too busy to determine which servers respond. `servers`
   * is then empty.
   */
  isBlind?: boolean;
}

/** Names of the pods by role. */
export type Cast = ReadonlyMap<Role, string>;

/** Takes one observation. */
export async function takeLook(
  stage: ClusterStage,
  cast: Cast,
  from: number,
): Promise<Look> {
  const at = stage.now() - from;
  const [all, view, ...answers] = await Promise.all([
    stage.pods(),
    stage.view(),
    ...ROLES.map(role => askServer(stage, cast.get(role)!)),
  ]);
  const pods = new Map<Role, KubeObject>();
  const servers = new Map<Role, ServerLook>();
  ROLES.forEach((role, index) => {
    const pod = all.find(({ metadata }) => metadata.name === cast.get(role));
    if (pod) pods.set(role, pod);
    const server = answers[index];
    if (server) servers.set(role, server);
  });
  const isBlind =
    servers.size < ROLES.length && stage.now() - from - at > BUSY_MS;
  return { at, pods, servers: isBlind ? new Map() : servers, view, isBlind };
}

async function askServer(
  stage: ClusterStage,
  pod: string,
): Promise<ServerLook | undefined> {
  const answers = await Promise.all(
    [
      '/v1/status/leader',
      '/v1/status/peers',
      '/v1/agent/members',
      '/v1/agent/self',
    ].map(path => stage.ask(pod, path)),
  );
  const texts = answers.flatMap(answer =>
    answer?.status === 200 ? [answer.text] : [],
  );
  if (texts.length < answers.length) return undefined;
  const [leader, peers, members, self] = texts.map(text => JSON.parse(text));
  // Skips a server without peers, which would hold the request before failing.
  const key =
    peers.length > 0 ? await stage.ask(pod, `/v1/kv/${KEY}?stale`) : undefined;
  const { raft } = self.Stats;
  return {
    id: self.Config.NodeID,
    leader,
    leads: raft.state === 'Leader',
    peers,
    members,
    configuration: raft.latest_configuration,
    key: key?.status,
  };
}
