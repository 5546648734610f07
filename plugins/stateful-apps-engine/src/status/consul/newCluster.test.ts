import { AppInputs, AppView, ConsulProbe } from '../../common';
import { consulInputs } from '../__testUtils__/consulInputs';
import { assessApp } from '../assessApp';

function before(inputs: AppInputs, seconds: number): string {
  return new Date(Date.parse(inputs.now) - seconds * 1000).toISOString();
}

function startBefore(inputs: AppInputs, ordinals: number[], seconds: number) {
  for (const ordinal of ordinals) {
    const [container] = inputs.pods[ordinal].containers;
    container.startedAt = before(inputs, seconds);
  }
}

/** The view as a previous view whose verdict has held since the given time. */
function heldSince(view: AppView, since: string): AppView {
  const identities = view.identities.map(item => ({ ...item, since }));
  return { ...view, identities };
}

describe('a new cluster', () => {
  function empty(): { inputs: AppInputs; probes: ConsulProbe[] } {
    const result = consulInputs();
    for (const probe of result.probes) {
      probe.leader = '';
      probe.peers = [];
      delete probe.raftServers;
      delete probe.autopilot;
      probe.raft = { state: 'Follower', lastLogIndex: 0, numPeers: 0 };
    }
    return result;
  }

  it('is forming while all of its servers are empty', () => {
    const view = assessApp(empty().inputs, 1);
    expect(view.verdict).toMatchObject({
      state: 'healing',
      reason: 'Forming',
      sentence:
        'A new cluster is forming: 3 of 3 servers respond, and none has data.',
    });
    expect(view.quorum?.sentence).toBe(
      'Quorum unknown: no server has a Raft configuration yet.',
    );
  });

  it('requires action once all expected servers have run for minutes', () => {
    const { inputs, probes } = empty();
    for (const probe of probes) {
      probe.members = probe.members!.filter(
        ({ nodeId }) => nodeId === probe.nodeId,
      );
    }
    startBefore(inputs, [0, 1], 400);
    startBefore(inputs, [2], 20);
    const waiting = assessApp(inputs, 1);
    expect(waiting.verdict).toMatchObject({
      state: 'healing',
      reason: 'Forming',
    });
    inputs.previous = heldSince(waiting, before(inputs, 380));
    expect(assessApp(inputs, 1).identities[0].state).toBe('healing');

    startBefore(inputs, [2], 390);
    const { verdict, identities } = assessApp(inputs, 1);
    expect(verdict).toMatchObject({
      state: 'needs-person',
      reason: 'NoLeader',
      next: { sentence: expect.stringMatching(/retry-join/) },
    });
    expect(verdict.evidence.map(({ value }) => value)).toEqual([
      'consul-persistent-0',
      'consul-persistent-1',
      'consul-persistent-2',
    ]);
    expect(identities.map(({ state }) => state)).toEqual(
      Array(3).fill('needs-person'),
    );
  });

  it('never forms with fewer replicas than it waits for', () => {
    const { inputs } = empty();
    inputs.statefulSet.app.bootstrapExpect = 5;
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      state: 'needs-person',
      reason: 'BootstrapExpectUnmet',
    });
  });

  it('has non-voters until they are stable', () => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) {
      probe.raftServers!.find(
        server => server.node === 'consul-persistent-1',
      )!.voter = false;
    }
    const view = assessApp(inputs, 1);
    expect(view.identities[1]).toMatchObject({
      state: 'healing',
      reason: 'NonVoter',
    });
    expect(view.quorum).toMatchObject({ voters: 2, needed: 2, canLose: 0 });
  });

  it('requires action for a non-voter that the leader cannot reach', () => {
    const { inputs, probes } = consulInputs();
    const isIt = ({ nodeId }: { nodeId: string }) =>
      nodeId === probes[1].nodeId;
    const seenHealthy = (healthy: boolean) => {
      for (const { raftServers, autopilot } of probes) {
        raftServers!.find(isIt)!.voter = false;
        autopilot!.servers.find(isIt)!.healthy = healthy;
      }
      return assessApp(inputs, 1);
    };
    startBefore(inputs, [1], 400);
    const first = seenHealthy(false);
    expect(first.verdict.state).toBe('healing');

    inputs.previous = heldSince(first, before(inputs, 310));
    const view = seenHealthy(false);
    expect(view.identities[1]).toMatchObject({
      state: 'needs-person',
      reason: 'NonVoter',
    });
    expect(view.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'MemberFailed',
    });
    // A healthy server is promoted eventually, however long the stabilization
    // time is.
    expect(seenHealthy(true).verdict.state).toBe('healing');
  });
});
