import { AppInputs } from '../../../../common';
import { LOST_IDS, onClaims, quorumLostInputs } from '../../../__testUtils__';
import { planRepair } from '../../../plan/planRepair';

/** Two of three servers crash whenever they start on their PVCs. */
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
  it('shows how to continue if the data is permanently unreadable', () => {
    const { refusedBy, guards } = planRepair(withBrokenClaims())!;
    expect(refusedBy).toBe('NoWayBack');
    const { sentence, command } = guards.find(it => it.guard === refusedBy)!;
    const kubectl = 'kubectl -n common-fixtures';
    expect(sentence).toContain(
      `Only if their data is permanently unreadable, delete it: “${kubectl} delete pvc data-consul-1 data-consul-2 --wait=false && ${kubectl} delete pod consul-1 consul-2”.`,
    );
    // The precheck's own command is read-only, and safe to run.
    expect(command).toBe(`${kubectl} get pods,pvc -o wide`);
    // The pods and their PVCs are then replaced.
    const after = planRepair(onClaims(quorumLostInputs()))!;
    expect(after.refusedBy).toBeUndefined();
  });

  it('cites the reporting server and the timestamp as evidence', () => {
    const inputs = withBrokenClaims();
    const { guards } = planRepair(inputs)!;
    const { evidence } = guards.find(it => it.guard === 'NoWayBack')!;
    expect(evidence).toHaveLength(3);
    for (const fact of evidence) {
      expect(fact).toMatchObject({ object: 'Consul/consul-0', at: inputs.now });
    }
    expect(evidence[1].value).toContain(`(${LOST_IDS[1]}) is away`);
  });

  it('also deletes retained volumes, which could be bound again', () => {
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

  it('never deletes a PVC that other servers may share', () => {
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

  it('counts data on deleted Nodes that may register again', () => {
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
      // They cannot be scheduled elsewhere.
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
    // After an operator deletes the PVCs, new PVCs have their names.
    const [own, ...claims] = gone.claims;
    const recreated = claims.map(claim => ({
      ...claim,
      uid: `next-${claim.uid}`,
    }));
    expect(guardIn({ ...gone, claims: [own, ...recreated] }).outcome).toBe(
      'pass',
    );
  });

  it('advises a force-delete for pods on a lost node', () => {
    const inputs = withBrokenClaims();
    const nodes = inputs.nodes.map(node =>
      node.name === 'node-3' ? node : { ...node, ready: 'Unknown' as const },
    );
    const { guards } = planRepair({ ...inputs, nodes })!;
    const { sentence } = guards.find(it => it.guard === 'NoWayBack')!;
    expect(sentence).toContain('you can force-delete consul-1 and consul-2');
    expect(sentence).toContain('delete pvc data-consul-1 data-consul-2');
    expect(sentence).not.toContain('delete pod');
  });
});
