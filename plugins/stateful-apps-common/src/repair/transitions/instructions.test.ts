import { AppInputs, ConsulProbe, RepairRun } from '../../model';
import { onClaims, quorumLostInputs, runOf, withProbe } from '../__testUtils__';
import { nextMove } from '../nextMove';

const lost = onClaims(quorumLostInputs());
const [best, weaker] = lost.pods;

const idOf = ({ uid }: { uid: string }) =>
  (lost.probes.get(uid) as ConsulProbe).nodeId!;

/** Two servers were told that they are all there is, and so many steps are done since. */
function toldTwo(since = 0): RepairRun {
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

/** What is said once nobody waits any more. */
function whyIn(
  inputs: AppInputs,
  silent: { uid: string },
  run = toldTwo(),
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

describe('where none of two that were to go on leads', () => {
  const kubectl = 'kubectl -n common-fixtures';

  it('has the commands by which the other goes on alone, after the data of the best are gone', () => {
    const why = whyIn(lost, best);
    const parts = [
      'Nothing was heard of consul-0 since',
      'consul-0 has the longest log, and what only it has would be lost',
      `${kubectl} delete pvc data-consul-0 --wait=false && ${kubectl} delete pod consul-0`,
      'Wait until that has ended',
      `[{"id":"${idOf(weaker)}","address":"${
        weaker.podIP
      }:8300","non_voter":false}]`,
      'kill -QUIT',
      'Go on by hand with step 3',
    ];
    const places = parts.map(part => why.indexOf(part));
    expect(places).not.toContain(-1);
    expect(places).toEqual([...places].sort((a, b) => a - b));
    expect(why).not.toContain(idOf(best));
  });

  it('gives up nothing while the best answers', () => {
    const why = whyIn(lost, weaker);
    expect(why).toContain('Ask for this repair anew');
    expect(why).toContain('peers.json may still lie in consul-0: leave it');
    expect(why).not.toContain('delete');
  });

  it('leaves one on a lost node to another plan, which asks for a word on its machine', () => {
    const nodes = lost.nodes.map(node =>
      node.name === best.nodeName
        ? { ...node, ready: 'Unknown' as const }
        : node,
    );
    const why = whyIn({ ...lost, nodes }, best);
    expect(why).toContain('ask for this repair anew');
    expect(why).not.toContain('delete');
  });
});

describe('where the best of them leads, and the other does not start again', () => {
  const led = withProbe(lost, 0, ({ raft, raftServers = [], ...probe }) => ({
    ...probe,
    leader: `${best.podIP}:8300`,
    raft: { ...raft, state: 'Leader' },
    raftServers: raftServers.filter(({ nodeId }) => nodeId === idOf(best)),
  }));
  const { steps } = toldTwo().plan;
  const joining =
    steps.findIndex(it => it.sentence === 'Watch the others join.') -
    steps.findIndex(it => it.isPointOfNoReturn) -
    1;

  it('has the command by which the other joins anew', () => {
    const why = whyIn(led, weaker, toldTwo(joining));
    const kubectl = 'kubectl -n common-fixtures';
    expect(why).toContain(
      `Nothing was heard of consul-1 since, and consul-0 leads. If consul-1 does not start again, delete its data, and it joins anew: “${kubectl} delete pvc data-consul-1 --wait=false && ${kubectl} delete pod consul-1”.`,
    );
  });

  it('gives up nothing once nobody leads', () => {
    expect(whyIn(lost, weaker, toldTwo(joining))).not.toContain('joins anew');
  });
});
