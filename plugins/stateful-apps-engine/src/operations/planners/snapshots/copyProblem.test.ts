import { loadFixture } from '../../../__fixtures__';
import { EventFacts } from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { withCopy } from '../../__testUtils__/withCopy';
import { withSnapshots } from '../../__testUtils__/withSnapshots';

type Report = [secondsAgo: number, reason: string, message?: string];

const missing = (claim: string): Report[] => [
  [5, 'FailedScheduling', `persistentvolumeclaim "${claim}" not found`],
];

const NO_SLEEP =
  'Error: failed to create containerd task: exec: "sleep": executable file not found in $PATH';

/** An event with a message is a warning. */
function problemAfter(reports: Report[], podUid = 'web-copy') {
  const inputs = withCopy(withSnapshots(loadFixture('web-two-identities')));
  const [claim] = inputs.snapshots!.copyClaims!;
  claim.phase = 'Pending';
  inputs.events = reports.map(([ago, reason, message], index) => ({
    name: `event-${index}`,
    uid: `event-${index}`,
    involved: reason.startsWith('Provisioning')
      ? { kind: 'PersistentVolumeClaim', name: claim.name, uid: claim.uid }
      : { kind: 'Pod', name: 'web-copy', uid: podUid },
    type: message ? 'Warning' : 'Normal',
    reason,
    message: message ?? '',
    lastTimestamp: new Date(Date.parse(inputs.now) - ago * 1000).toISOString(),
  })) as EventFacts[];
  const { snapshots, verdict } = assessApp(inputs, 1);
  expect(verdict.reason).toBe('Healthy');
  return snapshots!.copy!.problem;
}

it.each<[string, Report[]]>([
  [
    'snapshots.copyImage',
    [
      [900, 'Scheduled'],
      [900, 'Failed', NO_SLEEP],
      [20, 'BackOff', 'Back-off restarting failed container etcd'],
    ],
  ],
  [
    'Failed to pull image',
    [
      [30, 'Failed', 'Failed to pull image "gone": not found'],
      [29, 'Failed', 'Error: ErrImagePull'],
    ],
  ],
  ['Insufficient memory', [[5, 'FailedScheduling', '3 Insufficient memory.']]],
  ['web-copy-logs', missing('web-copy-logs')],
  ['no space left', [[5, 'ProvisioningFailed', 'no space left']]],
])('reports a copy that does not run, with "%s"', (cause, reports) => {
  expect(problemAfter(reports)).toContain(cause);
});

it.each<[string, Report[]]>([
  [
    'waits for its PVC',
    [[5, 'FailedScheduling', 'waiting for ephemeral volume controller']],
  ],
  ['was created just before its PVC', missing('web-copy-www')],
  ['is being filled', [[5, 'ProvisioningFailed', 'restore in progress']]],
  [
    'has started since',
    [
      [30, 'FailedMount', 'timed out'],
      [10, 'Started'],
    ],
  ],
  ['had a warning long ago', [[900, 'FailedMount', 'timed out']]],
])('reports nothing for a copy that %s', (_, reports) => {
  expect(problemAfter(reports)).toBeUndefined();
});

it('ignores the warnings of an earlier copy', () => {
  expect(problemAfter([[5, 'Failed', NO_SLEEP]], 'earlier')).toBeUndefined();
});
