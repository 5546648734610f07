import { AdviceReason, ConsulConfigFacts } from '../common';
import { askedInputs } from './__testUtils__/askedInputs';
import { advise } from './advise';

const OPEN = { acl: false, minQuorum: 0, leavesOnTerminate: false };

describe('servers that report their configuration', () => {
  it.each<[string, ConsulConfigFacts, AdviceReason[]]>([
    [
      'consul-k8s',
      { acl: true, minQuorum: 2, leavesOnTerminate: true },
      ['ManagedBySource'],
    ],
    ['consul-k8s', OPEN, ['ManagedBySource', 'DoesNotLeave', 'MinQuorumZero']],
    [
      'stable-consul',
      { ...OPEN, bootstrapExpect: 5 },
      [
        'BootstrapExpectUnlikeReplicas',
        'NotKeptApart',
        'LeaveCutShort',
        'NoBackup',
        'MinQuorumZero',
      ],
    ],
    [
      'kelseyhightower',
      { ...OPEN, acl: true },
      [
        'LeaveCannotWork',
        'LeaveCutShort',
        'NoDisruptionBudget',
        'NoBackup',
        'MinQuorumZero',
      ],
    ],
  ])('leave no check of %s skipped: %j', (manifest, config, expected) => {
    const { items, notChecked } = advise(askedInputs(manifest, config));
    // No server can report whether the chart's snapshot agent works.
    expect(notChecked.map(it => it.reason)).toEqual(
      manifest === 'consul-k8s' ? ['NoBackup'] : [],
    );
    expect(items.map(({ reason }) => reason).sort()).toEqual(
      [...expected, 'ReadyBeforeVoting'].sort(),
    );
  });
});
