import { FixtureName, loadFixture } from '../../__fixtures__';
import {
  AppInputs,
  PodVolumeFacts,
  summarizeApp,
  VolumeView,
} from '../../common';
import { assessApp } from '../assessApp';

function dataVolume(
  name: FixtureName,
  change?: (inputs: AppInputs) => void,
): VolumeView {
  const inputs = loadFixture(name);
  change?.(inputs);
  return assessApp(inputs, 1).identities[0].volumes[0];
}

/** The first server's data directory on a volume of some source. */
function onSource(volume: Partial<PodVolumeFacts>): VolumeView {
  return dataVolume('consul-healthy', inputs => {
    Object.assign(inputs.pods[0].volumes[0], volume);
  });
}

describe('the data survives', () => {
  it('nothing, where no volume covers the data directory', () => {
    expect(dataVolume('consul-no-volume')).toEqual({
      name: '/consul/data',
      mountPath: '/consul/data',
      source: 'container',
      survival: 'dies-with-container',
      sentence: 'No volume: a container restart loses the data.',
      holdsData: true,
    });
  });

  it('the container, in an emptyDir', () => {
    expect(dataVolume('consul-healthy')).toMatchObject({
      name: 'data',
      source: 'emptyDir',
      survival: 'dies-with-pod',
      holdsData: true,
    });
  });

  it('the pod, but not the node, on a local volume', () => {
    expect(dataVolume('consul-persistent-healthy')).toMatchObject({
      survival: 'dies-with-node',
      sentence: expect.stringMatching(
        /^Survives the pod; lost with node-\d\.$/,
      ),
      claim: {
        name: 'data-consul-persistent-0',
        phase: 'Bound',
        storageClass: 'standard',
        reclaimPolicy: 'Delete',
        accessModes: ['ReadWriteOnce'],
        pinnedTo: [expect.stringMatching(/^node-/)],
      },
    });
  });

  it('the node too, on a network volume', () => {
    const volume = dataVolume('consul-persistent-healthy', inputs => {
      for (const item of inputs.persistentVolumes) {
        item.source = 'csi';
        delete item.pinnedToNodes;
        item.pinnedToZones = ['eu-1a'];
      }
    });
    expect(volume).toMatchObject({
      survival: 'survives-pod',
      sentence: 'Survives the pod and the node; usable in eu-1a only.',
      claim: { pinnedTo: ['eu-1a'] },
    });
  });

  it.each<[Partial<PodVolumeFacts>, string]>([
    [{ source: 'emptyDir', medium: 'Memory' }, 'dies-with-pod'],
    [{ source: 'hostPath', path: '/mnt/consul' }, 'dies-with-node'],
    [{ source: 'ephemeral', claimName: 'x' }, 'dies-with-pod'],
    [{ source: 'csi' }, 'dies-with-pod'],
    [{ source: 'nfs' }, 'survives-pod'],
    [{ source: 'configMap' }, 'not-data'],
    [{ source: 'somethingNew' }, 'unknown'],
  ])('%j: %s', (volume, survival) => {
    expect(onSource(volume).survival).toBe(survival);
  });

  it('is read from the deepest mount that covers the directory', () => {
    const inputs = loadFixture('consul-healthy');
    const [pod] = inputs.pods;
    pod.volumes.push(
      { name: 'root', source: 'hostPath', path: '/mnt' },
      { name: 'near', source: 'emptyDir' },
    );
    pod.mounts[0].mountPath = '/consul/data/';
    pod.mounts.push(
      { container: 'consul', volume: 'root', mountPath: '/' },
      { container: 'consul', volume: 'near', mountPath: '/consul/dat' },
    );
    pod.mounts.unshift({
      container: 'other',
      volume: 'near',
      mountPath: '/consul/data/',
    });
    const { volumes } = assessApp(inputs, 1).identities[0];
    expect(volumes.map(item => [item.name, item.holdsData])).toEqual([
      ['data', true],
      ['root', undefined],
      ['near', undefined],
    ]);
  });

  it('is unknown without a bound PVC or its volume', () => {
    const unbound = dataVolume('consul-persistent-healthy', inputs => {
      inputs.claims[0].phase = 'Pending';
    });
    expect(unbound.survival).toBe('unknown');
    const noVolume = dataVolume('consul-persistent-healthy', inputs => {
      inputs.persistentVolumes = [];
      const item = inputs.freshness.find(
        fact => fact.resource === 'persistentvolumes',
      )!;
      item.state = 'forbidden';
      item.missingVerb = 'watch';
    });
    expect(noVolume).toMatchObject({
      survival: 'unknown',
      sentence:
        'Survives the pod; unknown whether it survives the node: permission denied: cannot watch persistentvolumes.',
    });
  });

  it('is the worst of all replicas in the summary', () => {
    expect(
      summarizeApp(assessApp(loadFixture('consul-no-volume'), 1)).storage,
    ).toBe('dies-with-container');
    expect(
      summarizeApp(assessApp(loadFixture('rbac-no-claims'), 1)).storage,
    ).toBe('unknown');
    expect(
      summarizeApp(assessApp(loadFixture('web-two-identities'), 1)).storage,
    ).toBe('dies-with-node');
  });
});

describe('an unbound PVC', () => {
  function pending(change: (inputs: AppInputs) => void) {
    const inputs = loadFixture('pending-no-storage');
    inputs.events = [];
    change(inputs);
    const view = assessApp(inputs, 1);
    return {
      identity: view.identities[0],
      claim: view.identities[0].volumes[0].claim,
    };
  }

  function addEvent(inputs: AppInputs, reason: string, message: string) {
    inputs.claims[0].storageClassName = 'standard';
    inputs.claims[0].creationTimestamp = inputs.now;
    inputs.events.push({
      uid: 'e',
      name: 'e',
      resourceVersion: '1',
      involved: { kind: 'PersistentVolumeClaim', name: inputs.claims[0].name },
      type: 'Normal',
      reason,
      message,
      count: 1,
    });
  }

  it.each<[string, (inputs: AppInputs) => void, string, string]>([
    [
      'its StorageClass is missing',
      () => {},
      'needs-person',
      'StorageClass fast does not exist.',
    ],
    [
      'there is no default class',
      inputs => {
        delete inputs.claims[0].storageClassName;
        inputs.storageClasses = [];
      },
      'needs-person',
      'It names no StorageClass, and the cluster has no default.',
    ],
    [
      'it asks for a volume without a class, and none is free',
      inputs => {
        addEvent(inputs, 'FailedBinding', 'no persistent volumes available');
        inputs.claims[0].storageClassName = '';
        inputs.storageClasses = [];
      },
      'needs-person',
      'no persistent volumes available',
    ],
    [
      'provisioning failed',
      inputs => addEvent(inputs, 'ProvisioningFailed', 'disk quota exceeded'),
      'needs-person',
      'disk quota exceeded',
    ],
    [
      'provisioning failed and has resumed',
      inputs => {
        addEvent(inputs, 'ProvisioningFailed', 'disk quota exceeded');
        addEvent(inputs, 'Provisioning', 'External provisioner is at work');
      },
      'healing',
      'External provisioner is at work',
    ],
    [
      'provisioning failed again',
      inputs => {
        addEvent(inputs, 'Provisioning', 'External provisioner is at work');
        addEvent(inputs, 'ProvisioningFailed', 'disk quota exceeded');
        addEvent(inputs, 'ExternalProvisioning', 'Waiting for a volume');
      },
      'needs-person',
      'disk quota exceeded',
    ],
    [
      'it waits for a provisioner',
      inputs =>
        addEvent(inputs, 'ExternalProvisioning', 'Waiting for a volume'),
      'healing',
      'Waiting for a volume',
    ],
    [
      'it waits for its pod',
      inputs =>
        addEvent(
          inputs,
          'WaitForFirstConsumer',
          'waiting for first consumer to be created before binding',
        ),
      'healing',
      'waiting for first consumer to be created before binding',
    ],
    [
      'there is no event yet',
      inputs => {
        inputs.claims[0].storageClassName = 'standard';
        inputs.claims[0].creationTimestamp = inputs.now;
      },
      'healing',
      'It is pending, and no event gives a reason.',
    ],
    [
      'events cannot be read',
      inputs => {
        for (const item of inputs.freshness) {
          if (['events', 'storageclasses'].includes(item.resource)) {
            item.state = 'forbidden';
          }
        }
      },
      'healing',
      'It is pending, and events cannot be read.',
    ],
  ])('because %s', (_, change, state, why) => {
    const { identity, claim } = pending(inputs => {
      inputs.pods[0].conditions = [];
      inputs.claims[0].creationTimestamp = inputs.now;
      change(inputs);
    });
    expect(claim?.why).toBe(why);
    expect(identity.state).toBe(state);
  });

  it('requires action after two minutes without an event', () => {
    const { identity } = pending(inputs => {
      inputs.claims[0].storageClassName = 'standard';
      inputs.claims[0].creationTimestamp = new Date(
        Date.parse(inputs.now) - 121_000,
      ).toISOString();
    });
    expect(identity).toMatchObject({
      state: 'needs-person',
      reason: 'ClaimPending',
    });
  });

  it('has lost its data when its volume is gone', () => {
    const { identity } = pending(inputs => {
      inputs.claims[0].phase = 'Lost';
      inputs.claims[0].volumeName = 'pv-1';
    });
    expect(identity).toMatchObject({
      state: 'needs-person',
      reason: 'ClaimLost',
    });
  });
});

describe('use of a volume', () => {
  it('is joined by pod and volume', () => {
    const volume = dataVolume('consul-persistent-healthy', inputs => {
      const { uid } = inputs.pods[0];
      inputs.usage = [
        {
          podUid: 'other',
          volume: 'data',
          at: inputs.now,
          usedBytes: 1,
          capacityBytes: 2,
        },
        {
          podUid: uid,
          volume: 'data',
          at: inputs.now,
          usedBytes: 300,
          capacityBytes: 1000,
          inodesUsed: 3,
          inodes: 10,
        },
      ];
    });
    expect(volume).toMatchObject({
      usedBytes: 300,
      capacityBytes: 1000,
      inodesUsed: 3,
      inodes: 10,
    });
  });

  it('is unknown with a reason', () => {
    const view = assessApp(loadFixture('consul-persistent-healthy'), 1);
    expect(view.identities[0].volumes[0].usedBytes).toBeUndefined();
    expect(view.usageUnknown).toContain('nodes/proxy');
  });
});

describe('leftover PVCs', () => {
  it('are those of ordinals that are gone, and no others with their labels', () => {
    const inputs = loadFixture('condemned-and-leftover');
    const [claim] = inputs.claims;
    inputs.claims.push({ ...claim, uid: 'u1', name: 'www-web-shrinking-x-0' });
    expect(assessApp(inputs, 1).leftoverClaims.map(item => item.name)).toEqual([
      'www-web-shrinking-3',
    ]);
  });

  it('are sorted by ordinal', () => {
    const inputs = loadFixture('condemned-and-leftover');
    const [claim] = inputs.claims;
    inputs.claims.unshift({
      ...claim,
      uid: 'u1',
      name: 'www-web-shrinking-10',
    });
    expect(assessApp(inputs, 1).leftoverClaims.map(item => item.name)).toEqual([
      'www-web-shrinking-3',
      'www-web-shrinking-10',
    ]);
  });

  it('are none while a condemned pod still uses them', () => {
    const view = assessApp(loadFixture('condemned-and-leftover'), 1);
    expect(view.leftoverClaims.map(item => item.name)).toEqual([
      'www-web-shrinking-3',
    ]);
    expect(view.identities.map(item => item.role)).toEqual([
      'replica',
      'replica',
      'condemned',
    ]);
  });
});
