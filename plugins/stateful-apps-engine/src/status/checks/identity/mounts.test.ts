import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

it('names the pod that took the node of another replica, away from its own volume', () => {
  const inputs = loadFixture('consul-persistent-healthy');
  const [blocked, stray] = inputs.pods;
  const pending = { phase: 'Pending', conditions: [], containers: [] };
  Object.assign(stray, pending, { nodeName: blocked.nodeName });
  Object.assign(blocked, pending, { nodeName: undefined });
  inputs.events = [
    {
      name: 'mount',
      type: 'Warning',
      reason: 'FailedMount',
      message: 'MountVolume.NodeAffinity check failed for volume "pv-1"',
      involved: { kind: 'Pod', name: stray.name, uid: stray.uid },
    },
  ];
  const command = `kubectl -n ${inputs.ref.namespace} delete pod ${stray.name}`;
  expect(assessApp(inputs, 1).identities.map(it => it.next?.command)).toEqual([
    command,
    command,
    undefined,
  ]);
});
