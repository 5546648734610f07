import { AppInputs, PersistentVolumeFacts } from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { onClaims, quorumLostInputs, withoutServer } from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

const KUBECTL = 'kubectl -n common-fixtures';

/**
 * Two of three servers were lost after reporting their data directories. Empty
 * servers now run in their pods.
 *
 * @param claim - The prefix of their PVCs' UIDs. The current PVCs use `claim`.
 */
function lostOn(claim: 'claim' | 'former'): AppInputs {
  const inputs = onClaims(quorumLostInputs());
  return {
    ...inputs,
    history: inputs.history.map(({ from, ...change }) => {
      const { ordinal } = change;
      const data = {
        claim: `data-consul-${ordinal}`,
        claimUid: `${claim}-${ordinal}`,
        path: '',
      };
      return { ...change, from: { ...from, data } };
    }),
  };
}

function guardIn(inputs: AppInputs, name = 'NoWayBack') {
  return planRepair(inputs)!.guards.find(({ guard }) => guard === name)!;
}

describe('data on PVCs after a rollout moved the data directory', () => {
  const inputs = lostOn('claim');

  /** The pods that were created since. */
  function withMounts(change: { mountPath?: string; subPath?: string }) {
    const pods = inputs.pods.map(pod => {
      const mounts = pod.mounts.map(mount =>
        mount.volume === 'data' ? { ...mount, ...change } : mount,
      );
      return pod.ordinal === 0 ? pod : { ...pod, mounts };
    });
    return { ...inputs, pods };
  }

  function withDirectory(path: string): AppInputs {
    const { statefulSet } = inputs;
    const data = { container: 'consul', path };
    const app = { ...statefulSet.app, data };
    return { ...inputs, statefulSet: { ...statefulSet, app } };
  }

  it.each<[string, AppInputs]>([
    ['another mount', withMounts({ mountPath: '/consul/date' })],
    ['another place on the volume', withMounts({ subPath: 'new' })],
    ['another directory', withDirectory('/var/consul')],
  ])('is not given up for %s', (_, moved) => {
    expect(planRepair(moved)).toMatchObject({
      refusedBy: 'NoWayBack',
      steps: [],
    });
    const { sentence } = guardIn(moved);
    expect(sentence).toContain(
      'The pod template moved the data directory away from its location on data-consul-1 and data-consul-2: correct the template.',
    );
    expect(sentence).toContain(
      `“${KUBECTL} delete pvc data-consul-1 data-consul-2 --wait=false && ${KUBECTL} delete pod consul-1 consul-2”`,
    );
    expect(guardIn(moved, 'LostServersFenced')).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining(
        'still has its data on PVC data-consul-1',
      ),
    });
  });

  it('requires an operator to correct the template', () => {
    const view = assessApp(withMounts({ mountPath: '/consul/date' }), 1);
    expect(view.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      sentence: expect.stringContaining(
        'consul-1: The server cannot start with its data',
      ),
      next: { sentence: expect.stringMatching(/in the pod template/) },
    });
  });

  it('is gone if another server started in the same directory', () => {
    expect(planRepair(inputs)!.refusedBy).toBeUndefined();
  });
});

describe('data on retained volumes whose PVCs were deleted', () => {
  const inputs = lostOn('former');
  const kept = [1, 2].map((ordinal): PersistentVolumeFacts => ({
    uid: `kept-${ordinal}`,
    name: `kept-${ordinal}`,
    resourceVersion: '1',
    phase: 'Released',
    reclaimPolicy: 'Retain',
    source: 'csi',
    claim: {
      namespace: 'common-fixtures',
      name: `data-consul-${ordinal}`,
      uid: `former-${ordinal}`,
    },
  }));
  const persistentVolumes = [...inputs.persistentVolumes, ...kept];
  const found = { ...inputs, persistentVolumes };

  describe('with Lost PVCs that name them', () => {
    const claims = inputs.claims.map(claim => {
      const volume = kept.find(it => it.claim!.name === claim.name);
      return volume
        ? {
            ...claim,
            namespace: 'common-fixtures',
            phase: 'Lost' as const,
            volumeName: volume.name,
          }
        : claim;
    });

    it('is bound to those PVCs', () => {
      const { outcome, command } = guardIn({ ...found, claims });
      expect(outcome).toBe('fail');
      expect(command!.split(' && ')).toEqual([
        expect.stringMatching(/patch pv kept-1 .*"uid":"claim-1"/),
        expect.stringMatching(/patch pv kept-2 .*"uid":"claim-2"/),
      ]);
    });

    it('is neither bound nor deleted after a repair excluded a server', () => {
      expect(guardIn({ ...found, claims, leftOut: ['id'] })).toMatchObject({
        outcome: 'fail',
        command: 'kubectl get pv kept-1 kept-2 -o yaml',
      });
    });
  });

  it('is the reason for the refusal, and the wait starts once it is gone', () => {
    const previous = assessApp(found, 1);
    expect(previous.verdict.reason).toBe('QuorumAway');
    expect(planRepair({ ...found, previous })!.refusedBy).toBe('NoWayBack');
    expect(planRepair({ ...inputs, previous })!.refusedBy).toBe('QuorumLost');
  });

  it('is bound again instead of being given up', () => {
    expect(planRepair(found)!.refusedBy).toBe('NoWayBack');
    const { sentence, command } = guardIn(found);
    expect(sentence).toContain('still on kept-1 and kept-2');
    expect(sentence).toContain('“kubectl delete pv kept-1 kept-2”');
    const parts = [
      'kubectl patch pv kept-1 ',
      'kubectl patch pv kept-2 ',
      `${KUBECTL} delete pvc data-consul-1 data-consul-2 --wait=false`,
      `${KUBECTL} delete pod consul-1 consul-2`,
    ];
    const commands = command!.split(' && ');
    expect(commands).toHaveLength(parts.length);
    parts.forEach((part, index) => expect(commands[index]).toContain(part));
    // After an operator has deleted the volumes.
    expect(planRepair(inputs)!.refusedBy).toBeUndefined();
  });

  it('keeps a PVC without a volume, which binds to the retained volume', () => {
    const claims = found.claims.map(claim =>
      claim.name === 'data-consul-1'
        ? { ...claim, phase: 'Pending' as const, volumeName: undefined }
        : claim,
    );
    const { command } = guardIn({ ...found, claims });
    expect(command).toContain('patch pv kept-1');
    expect(command).toContain('delete pvc data-consul-2 ');
  });

  it('is not offered while the hosts with its disks are unreachable', () => {
    const [node, ...others] = found.nodes;
    const lost = { ...node, ready: 'Unknown' as const };
    const pinned = {
      ...found,
      nodes: [lost, ...others],
      persistentVolumes: persistentVolumes.map(volume =>
        kept.includes(volume)
          ? { ...volume, pinnedToNodes: [lost.name] }
          : volume,
      ),
    };
    expect(planRepair(pinned)!.refusedBy).toBe('NoWayBack');
    const { outcome, sentence, command } = guardIn(pinned);
    expect(outcome).toBe('fail');
    expect(sentence).toContain('unreachable hosts');
    expect(sentence).toContain('“kubectl delete pv kept-1 kept-2”');
    expect(command).toBe('kubectl get pv kept-1 kept-2');
    // A reachable volume is offered.
    const [first] = kept;
    const one = pinned.persistentVolumes.map(volume =>
      volume.name === first.name ? first : volume,
    );
    const partly = guardIn({ ...pinned, persistentVolumes: one });
    expect(partly.command).toContain('patch pv kept-1');
    expect(partly.command).not.toContain('kept-2');
  });

  it('waits for the replacement server to respond before its PVC is deleted', () => {
    const { outcome, sentence, command } = guardIn(withoutServer(found, 1));
    expect(outcome).toBe('unknown');
    expect(sentence).toContain('get consul-1 to respond first');
    expect(command).toBe('kubectl get pv kept-1 kept-2');
  });
});
