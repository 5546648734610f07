import { loadFixture } from '../../__fixtures__';
import { ANNOTATION_MACHINES_OFF } from '../../common';
import { assessWithClock } from '../../status/assessApp';
import { withOperation } from './withOperation';

const LONG_AGO = '2026-01-01T00:00:00Z';
const RESYNC = [{ repair: 'refresh-volume', ordinal: 2 }];

const remove = (inputs, home) => {
  inputs.nodes = inputs.nodes.filter(it => it !== home);
};
const stop = (_, home) =>
  Object.assign(home, { ready: 'Unknown', readySince: LONG_AGO });

it.each([
  ['was deleted', RESYNC, remove],
  [
    'is confirmed off',
    RESYNC,
    (inputs, home) => {
      stop(inputs, home);
      const { annotations } = inputs.statefulSet;
      annotations[ANNOTATION_MACHINES_OFF] = `${home.name}@${LONG_AGO} by ops`;
    },
  ],
  ['is rebooting', undefined, stop],
  [
    'is cordoned',
    undefined,
    (_, home) => Object.assign(home, { unschedulable: true }),
  ],
  [
    'cannot be read',
    undefined,
    (inputs, home) => {
      remove(inputs, home);
      inputs.freshness.find(it => it.resource === 'nodes').state = 'forbidden';
    },
  ],
  [
    'was deleted, and the disk is zonal',
    undefined,
    (inputs, home) => {
      remove(inputs, home);
      for (const it of inputs.persistentVolumes)
        Object.assign(it, { pinnedToNodes: undefined, pinnedToZones: ['a'] });
    },
  ],
])('a Pending server whose node %s gets the offer %j', (_, offer, change) => {
  const inputs = loadFixture('consul-persistent-healthy');
  const pod = inputs.pods.find(it => it.ordinal === 2);
  change(
    inputs,
    inputs.nodes.find(it => it.name === pod.nodeName),
  );
  Object.assign(pod, {
    nodeName: undefined,
    phase: 'Pending',
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        message: "2 node(s) didn't match PersistentVolume's node affinity.",
        lastTransitionTime: LONG_AGO,
      },
    ],
  });
  const { verdict } = withOperation(assessWithClock(inputs, 1), {});
  expect(verdict.reason).toBe('VolumeUnavailable');
  expect(verdict.next.requests).toEqual(offer);
});
