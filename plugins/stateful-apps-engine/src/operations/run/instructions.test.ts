import { AppInputs, ConsulProbe, RepairRun } from '../../common';
import { onClaims, quorumLostInputs, runOf, withProbe } from '../__testUtils__';
import { nextMove } from './nextMove';

const lost = onClaims(quorumLostInputs());
const [best, weaker] = lost.pods;

const idOf = ({ uid }: { uid: string }) =>
  (lost.probes.get(uid) as ConsulProbe).nodeId!;

/** Two servers got `peers.json`, and this many steps have finished since. */
function recoveringTwo(since = 0): RepairRun {
  const { steps } = runOf(lost).plan;
  const told = steps.findIndex(it => it.action?.type === 'recover-peers');
  const run = runOf(lost, told + 1 + since);
  const { action } = run.plan.steps[told];
  if (action?.type !== 'recover-peers') throw new Error('Another way is gone.');
  const [pin] = action.servers;
  const [peer] = action.peers;
  const [pod, podUid, nodeId] = [weaker.name, weaker.uid, idOf(weaker)];
  action.servers.push({ ...pin, pod, podUid, nodeId });
  const address = `${weaker.podIP}:8300`;
  action.peers.push({ ...peer, id: nodeId, address, non_voter: true });
  return run;
}

/** The final message after the wait has timed out. */
function whyIn(
  inputs: AppInputs,
  silent: { uid: string },
  run = recoveringTwo(),
): string {
  const now = new Date(Date.parse(inputs.now) + 601_000).toISOString();
  const probes = new Map(
    [...inputs.probes].map(([uid, probe]) => [uid, { ...probe, at: now }]),
  );
  probes.delete(silent.uid);
  const move = nextMove(run, { ...inputs, now, probes });
  expect(move).toMatchObject({ move: 'end', state: 'needs-person' });
  return 'why' in move ? move.why! : '';
}

describe('if neither of two recovered servers becomes the leader', () => {
  const kubectl = 'kubectl -n common-fixtures';

  it('lists the commands to delete the data of the best survivor, then recover the other alone', () => {
    const withLog = withProbe(lost, weaker.ordinal!, probe => ({
      ...probe,
      raft: { ...probe.raft!, lastLogIndex: 10 },
    }));
    expect(whyIn(lost, best)).not.toContain('delete pvc');
    const why = whyIn(withLog, best);
    const parts = [
      'There has been no response from consul-0',
      'consul-0 has the longest log, and entries that only it has would be lost',
      `${kubectl} delete pvc data-consul-0 --wait=false && ${kubectl} delete pod consul-0`,
      'Wait for the deletion to finish',
      `[{"id":"${idOf(weaker)}","address":"${weaker.podIP}:8300","non_voter":false}]`,
      'kill -QUIT',
      'Continue manually with step 3',
    ];
    const places = parts.map(part => why.indexOf(part));
    expect(places).not.toContain(-1);
    expect(places).toEqual([...places].sort((a, b) => a - b));
    expect(why).not.toContain(idOf(best));
  });

  it('deletes no data while the best survivor responds', () => {
    const why = whyIn(lost, weaker);
    expect(why).toContain('Start this repair again');
    expect(why).toContain('peers.json may still exist in consul-0: keep it');
    expect(why).not.toContain('delete');
  });

  it('leaves a server on a lost node to a new plan, which requires a host-off confirmation', () => {
    const nodes = lost.nodes.map(node =>
      node.name === best.nodeName
        ? { ...node, ready: 'Unknown' as const }
        : node,
    );
    const why = whyIn({ ...lost, nodes }, best);
    expect(why).toContain('start this repair again');
    expect(why).not.toContain('delete');
  });
});

describe('if the best survivor is the leader and the other does not restart', () => {
  const led = withProbe(lost, 0, ({ raft, raftServers = [], ...probe }) => ({
    ...probe,
    leader: `${best.podIP}:8300`,
    raft: { ...raft, state: 'Leader' },
    raftServers: raftServers.filter(({ nodeId }) => nodeId === idOf(best)),
  }));
  const { steps } = recoveringTwo().plan;
  const joining =
    steps.findIndex(
      it => it.sentence === 'Wait for the other servers to join.',
    ) -
    steps.findIndex(it => it.isPointOfNoReturn) -
    1;

  it('lists the command that makes the other rejoin empty', () => {
    const why = whyIn(led, weaker, recoveringTwo(joining));
    const kubectl = 'kubectl -n common-fixtures';
    expect(why).toContain(
      `There has been no response from consul-1, and consul-0 is the leader. If consul-1 does not start again, delete its data, so that it rejoins empty: “${kubectl} delete pvc data-consul-1 --wait=false && ${kubectl} delete pod consul-1”.`,
    );
  });

  it('deletes no data once there is no leader', () => {
    expect(whyIn(lost, weaker, recoveringTwo(joining))).not.toContain(
      'rejoins empty',
    );
  });
});
