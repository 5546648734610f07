import { loadFixture } from '../../__fixtures__';
import { AppInputs, AppView, ConsulProbe } from '../../common';
import { assessApp } from '../assessApp';
import { nextHistory } from '../history/history';
import { nextRaftRecord } from '../records/nextRaftRecord';

/** An app that is assessed repeatedly, with its history. */
class Watched {
  readonly inputs = loadFixture('consul-persistent-healthy');
  readonly probes = new Map(this.inputs.probes as Map<string, ConsulProbe>);
  private last?: AppView;

  constructor() {
    this.inputs.probes = this.probes;
    this.inputs.history = [];
    this.inputs.incarnations = {};
    delete this.inputs.raft;
    delete this.inputs.previous;
  }

  /** The view after this many more seconds. */
  after(seconds: number): AppView {
    const { inputs } = this;
    const now = Date.parse(inputs.now) + seconds * 1000;
    inputs.now = new Date(now).toISOString();
    const { incarnations, changes } = nextHistory(inputs.incarnations!, inputs);
    const remembered: AppInputs = {
      ...inputs,
      incarnations,
      history: [...inputs.history, ...changes],
      raft: nextRaftRecord(inputs.raft, inputs),
      previous: this.last,
    };
    Object.assign(inputs, remembered);
    this.last = assessApp(remembered, 1);
    return this.last;
  }

  /** All servers restart at new addresses and have not been queried yet. */
  restartAll() {
    const startedAt = new Date(Date.parse(this.inputs.now) + 4_000);
    for (const pod of this.inputs.pods) {
      this.probes.delete(pod.uid);
      pod.podIP = `10.244.9.${pod.ordinal}`;
      for (const container of pod.containers) {
        container.startedAt = startedAt.toISOString();
      }
    }
  }
}

describe('servers that recover automatically', () => {
  it('require no action while their new pods have not been queried yet', () => {
    const app = new Watched();
    expect(app.after(0).verdict.reason).toBe('Healthy');
    app.restartAll();
    for (const pod of app.inputs.pods) pod.uid = `next-${pod.uid}`;
    for (const seconds of [5, 2, 2]) {
      const { verdict } = app.after(seconds);
      expect(verdict).toMatchObject({
        state: 'healing',
        reason: 'QuorumAway',
        next: { sentence: 'Writes resume once 2 of them return.' },
      });
    }
  });

  it('have their data again after their hosts restart', () => {
    const app = new Watched();
    for (const pod of app.inputs.pods) {
      pod.volumes = [{ name: 'data', source: 'emptyDir' }];
    }
    app.after(0);
    app.restartAll();
    expect(app.after(5).verdict.reason).toBe('QuorumAway');
  });

  it('are not reported as new because of a partition in their first minutes', () => {
    const app = new Watched();
    for (const pod of app.inputs.pods) {
      for (const container of pod.containers) {
        container.startedAt = app.inputs.now;
      }
    }
    app.after(30);
    const { nodeId } = app.probes.get(app.inputs.pods[2].uid)!;
    for (const probe of app.probes.values()) {
      probe.at = app.inputs.now;
      const own = probe.raftServers!.find(each => each.nodeId === nodeId)!;
      own.voter = false;
    }
    expect(app.after(30).verdict).toMatchObject({
      state: 'healing',
      reason: 'Healing',
    });
  });
});

describe('servers that were killed by a scale-down', () => {
  function scaledDown(): Watched {
    const app = new Watched();
    app.after(0);
    const { inputs, probes } = app;
    const [first, ...others] = inputs.pods;
    for (const { uid } of others) probes.delete(uid);
    inputs.pods = [first];
    inputs.statefulSet.replicas = 1;
    const last = probes.get(first.uid)!;
    last.leader = '';
    expect(app.after(1).verdict.reason).toBe('Changing');
    last.at = new Date(Date.parse(inputs.now) + 2_000).toISOString();
    return app;
  }

  it('still count as voters, and return from their PVCs after a scale-up', () => {
    expect(scaledDown().after(3).verdict).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      next: { command: expect.stringMatching(/--replicas=3$/) },
    });
  });

  it('are permanently lost without a PVC', () => {
    const app = scaledDown();
    app.inputs.claims = [];
    expect(app.after(3).verdict).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumLost',
    });
  });

  it('are not confused with the servers of another cluster at the next ordinals', () => {
    const app = new Watched();
    const { inputs, probes } = app;
    for (const { uid } of inputs.pods.splice(1)) probes.delete(uid);
    inputs.statefulSet.replicas = 1;
    expect(app.after(0).quorum).toMatchObject({ voters: 3, aliveVoters: 3 });
  });
});

describe('a server that had left Raft and is recovered alone', () => {
  it('is reported as outdated, not as empty', () => {
    const app = new Watched();
    app.after(0);
    const { inputs, probes } = app;
    const [alone, ...others] = inputs.pods.map(({ uid }) => probes.get(uid)!);
    const { nodeId, leader, raftServers = [] } = alone;
    const isAlone = (server: { nodeId: string }) => server.nodeId === nodeId;
    probes.delete(alone.podUid);
    for (const probe of others) {
      probe.raftServers = raftServers.filter(server => !isAlone(server));
      probe.raft!.lastLogIndex = 99;
    }
    app.after(1);

    for (const { podUid } of others) probes.delete(podUid);
    probes.set(alone.podUid, alone);
    alone.raftServers = raftServers.filter(isAlone);
    alone.leader = '';
    alone.raft!.state = 'Follower';
    expect(app.after(1).verdict.reason).not.toBe('AllLost');

    alone.leader = leader;
    alone.raft!.state = 'Leader';
    expect(app.after(1).verdict).toMatchObject({
      state: 'needs-person',
      reason: 'OutdatedDataLead',
    });
  });
});
