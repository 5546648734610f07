import { assessApp } from '../assess/assessApp';
import { AppInputs, PersistentVolumeFacts } from '../model';
import { onClaims, quorumLostInputs, withoutServer } from './__testUtils__';
import { planRepair } from './planRepair';

const KUBECTL = 'kubectl -n common-fixtures';

/**
 * Two servers of three were lost, and have told before where they keep their
 * data. Others run in their pods, empty.
 *
 * @param claim - how the uids of the claims begin that they had; those of now
 * begin with `claim`.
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

describe('data on claims from which a roll-out has moved the data directory', () => {
  const inputs = lostOn('claim');

  /** The pods that were made since. */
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
  ])('are not given up for %s', (_, moved) => {
    expect(planRepair(moved)).toMatchObject({
      refusedBy: 'NoWayBack',
      steps: [],
    });
    const { sentence } = guardIn(moved);
    expect(sentence).toContain(
      'The pod template no longer has the data directory where it was, on data-consul-1 and data-consul-2: correct it.',
    );
    expect(sentence).toContain(
      `“${KUBECTL} delete pvc data-consul-1 data-consul-2 --wait=false && ${KUBECTL} delete pod consul-1 consul-2”`,
    );
    expect(guardIn(moved, 'LostServersFenced')).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringContaining(
        'still has its data on claim data-consul-1',
      ),
    });
  });

  it('call a person, who corrects the template', () => {
    const view = assessApp(withMounts({ mountPath: '/consul/date' }), 1);
    expect(view.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      sentence: expect.stringContaining(
        'consul-1: It does not start on its data',
      ),
      next: { sentence: expect.stringMatching(/in the pod template/) },
    });
  });

  it('are gone where another server has begun in the same directory', () => {
    expect(planRepair(inputs)!.refusedBy).toBeUndefined();
  });
});

describe('data on volumes that were kept when their claims were deleted', () => {
  const inputs = lostOn('former');
  const kept = [1, 2].map(
    (ordinal): PersistentVolumeFacts => ({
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
    }),
  );
  const persistentVolumes = [...inputs.persistentVolumes, ...kept];
  const found = { ...inputs, persistentVolumes };

  it('are bound again rather than given up', () => {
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
    // Once a person has given them up.
    expect(planRepair(inputs)!.refusedBy).toBeUndefined();
  });

  it('leave a claim alone that has no volume yet, as it gets this one', () => {
    const claims = found.claims.map(claim =>
      claim.name === 'data-consul-1'
        ? { ...claim, phase: 'Pending' as const, volumeName: undefined }
        : claim,
    );
    const { command } = guardIn({ ...found, claims });
    expect(command).toContain('patch pv kept-1');
    expect(command).toContain('delete pvc data-consul-2 ');
  });

  it('are not offered while no machine answers that has their disks', () => {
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
    expect(sentence).toContain('machines that do not answer');
    expect(sentence).toContain('“kubectl delete pv kept-1 kept-2”');
    expect(command).toBe('kubectl get pv kept-1 kept-2');
    // The one that can be had is.
    const [first] = kept;
    const one = pinned.persistentVolumes.map(volume =>
      volume.name === first.name ? first : volume,
    );
    const partly = guardIn({ ...pinned, persistentVolumes: one });
    expect(partly.command).toContain('patch pv kept-1');
    expect(partly.command).not.toContain('kept-2');
  });

  it('wait for a word of what runs in their place, which would go for them', () => {
    const { outcome, sentence, command } = guardIn(withoutServer(found, 1));
    expect(outcome).toBe('unknown');
    expect(sentence).toContain('have consul-1 answer first');
    expect(command).toBe('kubectl get pv kept-1 kept-2');
  });
});
