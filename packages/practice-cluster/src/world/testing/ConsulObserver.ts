import { TestCluster } from './TestCluster';

/** One server's own view. */
export interface ServerView {
  /** `''` if the server knows no leader. */
  leader: string;
  peers: string[];
  /** Status by member name. */
  members: Record<string, number>;
  nodeId: string;
  /** Voters of its own Raft configuration, as `agent/self` reports it. */
  voters: number;
  /** Servers of its own Raft configuration. */
  servers: number;
  lastIndex: number;
  term: number;
  state: string;
}

/** Watches one Consul cluster through its servers' HTTP API. */
export class ConsulObserver {
  constructor(
    private readonly cluster: TestCluster,
    private readonly set: string,
  ) {}

  names(): string[] {
    return [0, 1, 2].map(ordinal => `${this.set}-${ordinal}`);
  }

  /** Undefined when the pod does not answer. */
  async view(pod: string): Promise<ServerView | undefined> {
    const phase = this.cluster.pod(pod)?.status;
    if (phase?.phase !== 'Running') return undefined;
    try {
      // Queries concurrently, because the clock advances while a slow server
      // responds.
      const [self, members, leader, peers] = await Promise.all(
        [
          '/v1/agent/self',
          '/v1/agent/members',
          '/v1/status/leader',
          '/v1/status/peers',
        ].map(path => this.json(pod, path)),
      );
      const configuration = self.Stats.raft.latest_configuration;
      return {
        leader,
        peers,
        members: Object.fromEntries(
          members.map(({ Name, Status }: any) => [Name, Status]),
        ),
        nodeId: self.Config.NodeID,
        voters: configuration.split('Suffrage:Voter').length - 1,
        servers: configuration.split('Suffrage:').length - 1,
        lastIndex: Number(self.Stats.raft.last_log_index),
        term: Number(self.Stats.raft.term),
        state: self.Stats.raft.state,
      };
    } catch (error) {
      if (String(error).includes('error trying to reach service')) {
        return undefined;
      }
      throw error;
    }
  }

  async views(): Promise<Array<ServerView | undefined>> {
    const views = [];
    for (const name of this.names()) views.push(await this.view(name));
    return views;
  }

  /** The server that reports itself as the leader. */
  async leader(): Promise<{ pod: string; view: ServerView } | undefined> {
    for (const pod of this.names()) {
      const view = await this.view(pod);
      if (view?.state === 'Leader') return { pod, view };
    }
    return undefined;
  }

  /** Three voters, one leader that all three know. */
  async isFull(): Promise<boolean> {
    const views = await this.views();
    return views.every(
      view =>
        view !== undefined &&
        view.leader !== '' &&
        view.leader === views[0]?.leader &&
        view.voters === 3 &&
        view.servers === 3,
    );
  }

  /** Seconds since `from` until `reached`; undefined when the limit passes. */
  async until(
    reached: () => Promise<boolean>,
    from: number,
    limit: number,
  ): Promise<number | undefined> {
    const { clock } = this.cluster;
    while (clock.now() - from < limit * 1000) {
      if (await reached()) return (clock.now() - from) / 1000;
      clock.advance(250);
    }
    return undefined;
  }

  async put(pod: string, key: string, value: string): Promise<number> {
    const { status } = await this.cluster.request(pod, `/v1/kv/${key}`, {
      method: 'PUT',
      body: value,
    });
    return status;
  }

  /** Undefined when the key is not there. */
  async get(pod: string, key: string): Promise<string | undefined> {
    const { status, text } = await this.cluster.request(
      pod,
      `/v1/kv/${key}?raw`,
    );
    return status === 200 ? text : undefined;
  }

  private async json(pod: string, path: string): Promise<any> {
    const { text } = await this.cluster.request(pod, path);
    return JSON.parse(text);
  }
}
