import { AppInputs } from '../../../model';
import { LOST_IDS, onClaims, quorumLostInputs } from '../../__testUtils__';
import { planRepair } from '../../planRepair';

/** Two servers of three end at once whenever they start on the claims that they have. */
function withBrokenClaims(): AppInputs {
  const inputs = onClaims(quorumLostInputs());
  return {
    ...inputs,
    pods: inputs.pods.map(pod =>
      pod.ordinal === 0
        ? pod
        : {
            ...pod,
            containers: pod.containers.map(container => ({
              ...container,
              state: 'waiting' as const,
              reason: 'CrashLoopBackOff',
              startedAt: undefined,
            })),
          },
    ),
    history: inputs.history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, claimUids: { data: `claim-${change.ordinal}` } },
    })),
  };
}

describe('noWayBack', () => {
  it('has the way on where data can never be read again', () => {
    const { refusedBy, guards } = planRepair(withBrokenClaims())!;
    expect(refusedBy).toBe('NoWayBack');
    const { sentence, command } = guards.find(it => it.guard === refusedBy)!;
    const kubectl = 'kubectl -n common-fixtures';
    expect(sentence).toContain(
      `Only if their data can never be read again, give them up for good: “${kubectl} delete pvc data-consul-1 data-consul-2 --wait=false && ${kubectl} delete pod consul-1 consul-2”.`,
    );
    // What only shows how it is can be typed without a thought.
    expect(command).toBe(`${kubectl} get pods,pvc -o wide`);
    // The pods and their claims are others then.
    const after = planRepair(onClaims(quorumLostInputs()))!;
    expect(after.refusedBy).toBeUndefined();
  });

  it('has its facts from the server that told them, with their time', () => {
    const inputs = withBrokenClaims();
    const { guards } = planRepair(inputs)!;
    const { evidence } = guards.find(it => it.guard === 'NoWayBack')!;
    expect(evidence).toHaveLength(3);
    for (const fact of evidence) {
      expect(fact).toMatchObject({ object: 'Consul/consul-0', at: inputs.now });
    }
    expect(evidence[1].value).toContain(`(${LOST_IDS[1]}) is away`);
  });

  it('gives up volumes that would be kept, and could be bound again', () => {
    const inputs = withBrokenClaims();
    const persistentVolumes = inputs.persistentVolumes.map(volume => ({
      ...volume,
      reclaimPolicy: 'Retain',
    }));
    const { guards } = planRepair({ ...inputs, persistentVolumes })!;
    const { sentence } = guards.find(it => it.guard === 'NoWayBack')!;
    expect(sentence).toContain(
      '--wait=false && kubectl delete pv pvc-claim-1 pvc-claim-2 --wait=false && ',
    );
  });

  it('gives up no claim on which others may have their data, too', () => {
    const inputs = withBrokenClaims();
    const pods = inputs.pods.map(pod => ({
      ...pod,
      volumes: pod.volumes.map(volume =>
        volume.name === 'data' ? { ...volume, claimName: 'shared' } : volume,
      ),
    }));
    const claims = [{ ...inputs.claims[0], name: 'shared', uid: 'shared' }];
    const history = inputs.history.map(({ from, ...change }) => ({
      ...change,
      from: { ...from, claimUids: { data: 'shared' } },
    }));
    const plan = planRepair({ ...inputs, pods, claims, history })!;
    expect(plan.refusedBy).toBe('NoWayBack');
    const { sentence } = plan.guards.find(it => it.guard === 'NoWayBack')!;
    expect(sentence).not.toContain('delete');
  });

  it('counts data on machines that are deleted and may register again', () => {
    const inputs = withBrokenClaims();
    const [left] = inputs.pods;
    const pinned = inputs.persistentVolumes.map((volume, index) => ({
      ...volume,
      pinnedToNodes: [inputs.pods[index].nodeName!],
    }));
    const gone: AppInputs = {
      ...inputs,
      nodes: inputs.nodes.filter(({ name }) => name === left.nodeName),
      persistentVolumes: pinned,
      // They find no other place.
      pods: inputs.pods.map(pod =>
        pod === left ? pod : { ...pod, nodeName: undefined },
      ),
    };
    const guardIn = (from: AppInputs) =>
      planRepair(from)!.guards.find(it => it.guard === 'NoWayBack')!;
    const { outcome, sentence } = guardIn(gone);
    expect(outcome).toBe('fail');
    expect(sentence).toMatch(
      /delete pvc data-consul-1 data-consul-2 .* delete pod consul-1 consul-2”/,
    );
    // Once a person has given them up, others have their names.
    const [own, ...claims] = gone.claims;
    const anew = claims.map(claim => ({ ...claim, uid: `next-${claim.uid}` }));
    expect(guardIn({ ...gone, claims: [own, ...anew] }).outcome).toBe('pass');
  });

  it('has pods let go that a lost node holds, as they would not end by a deletion', () => {
    const inputs = withBrokenClaims();
    const nodes = inputs.nodes.map(node =>
      node.name === 'node-3' ? node : { ...node, ready: 'Unknown' as const },
    );
    const { guards } = planRepair({ ...inputs, nodes })!;
    const { sentence } = guards.find(it => it.guard === 'NoWayBack')!;
    expect(sentence).toContain(
      'consul-1 and consul-2 can be let go from a lost node',
    );
    expect(sentence).toContain('delete pvc data-consul-1 data-consul-2');
    expect(sentence).not.toContain('delete pod');
  });
});
