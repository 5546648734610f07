import { chartApp, refusalOf } from '../__testUtils__/chartApp';
import {
  ago,
  makePending,
  NO_ROOM,
  report,
  unpinned,
} from '../__testUtils__/waits';
import { projectObject } from '../common';
import { planRepair } from '../operations/plan/planRepair';
import { assessApp } from '../status/assessApp';

function statusOf(inputs) {
  const { state, sentence, next } = assessApp(inputs, 1).verdict;
  return `${state}: ${sentence} ${next?.sentence}`;
}

it.each([
  ['node-4', 86_400, /^needs-person: (?!.*being added).*Insufficient memory/],
  ['node-4', 30, /^healing: .*node is being added/],
  ['unregistered', 86_400, /^healing: .*node is being added/],
])(
  'judges a nomination of %s, beside a node that is ready for %i s',
  (node, seconds, status) => {
    const inputs = unpinned(chartApp({ replicas: 3 }));
    inputs.nodes[4].readySince = ago(inputs, seconds);
    const pod = makePending(inputs, 2, 200, NO_ROOM);
    report(
      inputs,
      pod,
      'Nominated',
      'Pod should schedule on: nodeclaim/pool-a',
      190,
    );
    report(
      inputs,
      pod,
      'Nominated',
      `Pod should schedule on: nodeclaim/pool-a, node/${node}`,
      20,
    );
    expect(statusOf(inputs)).toMatch(status);
  },
);

describe('a PVC that is filled from a snapshot', () => {
  function restoring(message, source) {
    const inputs = chartApp({ replicas: 3 });
    Object.assign(makePending(inputs, 2, 400), {
      nodeName: undefined,
      conditions: [],
    });
    const { name, namespace, uid } = inputs.claims[2];
    inputs.claims[2] = projectObject('persistentvolumeclaims', {
      metadata: { name, namespace, uid },
      spec: {
        storageClassName: 'disk',
        dataSource: { kind: 'VolumeSnapshot', name: 'seed' },
      },
      status: { phase: 'Pending' },
    });
    inputs.snapshots = {
      items: [],
      sources: source && [{ name: 'seed', ...source }],
    };
    return report(
      inputs,
      inputs.claims[2],
      'ProvisioningFailed',
      message,
      400,
      10,
    );
  }
  const NOT_READY = 'snapshot seed is not Ready';
  const COPYING = 'rpc error: code = Aborted desc = in progress';
  const error = 'Failed to get snapshot class';

  it.each([
    [
      NOT_READY,
      { error },
      /^needs-person: .*VolumeSnapshot seed, has failed: Failed to get snapshot class/,
    ],
    [COPYING, { error }, /^needs-person: .*Failed to get snapshot class/],
    [NOT_READY, undefined, /^needs-person: .*snapshot seed is not Ready/],
    [NOT_READY, { isReady: false }, /^healing: .*Waiting helps/],
    [COPYING, { isReady: true, error }, /^healing: .*Waiting helps/],
  ])('is judged by "%s" and a snapshot with %j', (message, source, status) => {
    expect(statusOf(restoring(message, source))).toMatch(status);
  });
});

it.each([
  [{ sources: [] }, /VolumeSnapshot seed, does not exist/],
  [{ sources: [{ name: 'seed', error: 'No class' }] }, /has failed .*No class/],
  [{ sources: [{ name: 'seed', isReady: true }] }, /^$/],
  [{ unreadable: 'Permission denied.' }, /^$/],
])(
  'judges a scale-up whose new PVC needs a snapshot: %j',
  (snapshots, refusal) => {
    const dataSource = { kind: 'VolumeSnapshot', name: 'seed' };
    const inputs = chartApp({
      spec: {
        volumeClaimTemplates: [
          { metadata: { name: 'data' }, spec: { dataSource, resources: {} } },
        ],
      },
    });
    inputs.snapshots = { items: [], ...snapshots };
    expect(
      refusalOf(planRepair(inputs, { repair: 'scale', replicas: 2 })),
    ).toMatch(refusal);
    expect(refusalOf(planRepair(inputs, { repair: 'restart' }))).toBe('');
  },
);
