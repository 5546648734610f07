import {
  ANNOTATION_ACCEPTED_LOSS,
  HealthState,
  TimelineEntry,
} from '../common';
import { restoreLabel } from '../status/volumes/restores';
import { recoveryNotice } from './recoveryNotice';

const at = (minute: number) => `2027-01-01T10:${minute}:00Z`;
const status = (minute: number, reason: string): TimelineEntry => ({
  at: at(minute),
  lane: 'verdict',
  state: (reason === 'Healthy' ? 'healthy' : 'needs-person') as HealthState,
  reason,
  sentence: `It is ${reason}.`,
  evidence: [],
});
const done = (minute: number, sentence: string): TimelineEntry => ({
  at: at(minute),
  lane: 'action',
  reason: 'RepairDone',
  sentence,
  evidence: [],
});

/** The first alert was sent at minute 21. */
function recovery(
  reason: string,
  entries: TimelineEntry[],
  accepted?: number,
  run = {},
) {
  return recoveryNotice(
    { title: 'kv is healthy again', description: 'Healthy.', severity: 'low' },
    {
      told: `needs-person ${reason}`,
      alertedAt: at(21),
      timeline: [...entries].reverse(),
      runs: [
        {
          request: { repair: 'quorum' },
          ref: { name: 'kv' },
          endedAt: at(22),
          plan: { steps: [] },
          ...run,
        },
      ],
      set: {
        annotations: accepted
          ? { [ANNOTATION_ACCEPTED_LOSS]: at(accepted) }
          : {},
      },
    },
  );
}

describe('a recovery', () => {
  it.each(['AllLost', 'RecreatedEmpty', 'OutdatedDataLead', 'MajorityEmptied'])(
    'says that data was lost after %s was accepted',
    reason => {
      const entries = [status(20, reason), status(30, 'Healthy')];
      expect(recovery(reason, entries, 30)).toEqual({
        title: 'kv is healthy again, but data was lost',
        description: `At ${at(20)}: It is ${reason}. The loss was accepted at ${at(30)}, which restores no data. Now: Healthy.`,
        severity: 'normal',
        tab: 'history',
      });
    },
  );

  it('names the restore that ended a loss', () => {
    const { description } = recovery(
      'RecreatedEmpty',
      [status(20, 'RecreatedEmpty'), done(31, 'Restore: done.')],
      30,
    );
    expect(description).toMatch(/RecreatedEmpty\. Restore: done\. Now:/);
  });

  const swaps = [
    {
      labels: restoreLabel({ sequence: 1, dataAt: Date.parse(at(15)) / 1000 }),
    },
  ];
  it.each([
    ['restore', { backup: { createdAt: at(15) }, steps: [] }],
    [
      'restore-volumes',
      { steps: [{ action: { type: 'swap-volumes', swaps } }] },
    ],
  ])('says to which time %s restored the data', (repair, plan) => {
    const entries = [status(20, 'VolumeLost'), done(22, 'Restore: done.')];
    const run = { request: { repair }, plan };
    expect(recovery('VolumeLost', entries, undefined, run).title).toBe(
      `kv is healthy again, and was restored to ${at(15)}`,
    );
    expect(recovery('VolumeLost', entries, 30, run).title).toMatch(/was lost$/);
  });

  it('names a run that stopped waiting, without its outdated instructions', () => {
    const stopped = {
      ...done(22, 'In any wording: add 2 nodes.'),
      reason: 'RepairNeedsPerson',
    };
    const entries = [status(20, 'QuorumLost'), stopped, status(30, 'Healthy')];
    expect(recovery('QuorumLost', entries).description).toBe(
      `At ${at(20)}: It is QuorumLost. Recover from quorum loss: ended unfinished at ${at(22)}. Check its remaining steps in History. Now: Healthy.`,
    );
  });

  it('keeps a loss that a later alert replaced, or that had no alert', () => {
    const loss = (minute: number) => status(minute, 'RecreatedEmpty');
    for (const entries of [
      [loss(20), status(25, 'QuorumLost')],
      [status(20, 'QuorumLost'), status(22, 'Healthy'), loss(23)],
    ])
      expect(recovery('QuorumLost', entries).title).toMatch(/data was lost$/);
  });

  it('leaves out the loss and the repair of an earlier incident', () => {
    const entries = [
      status(10, 'RecreatedEmpty'),
      done(11, 'Restore: done.'),
      status(12, 'Healthy'),
      status(20, 'NoLeader'),
    ];
    expect(recovery('NoLeader', entries, 11)).toEqual({
      title: 'kv is healthy again',
      description: `At ${at(20)}: It is NoLeader. It ended without an operation of this plugin. Now: Healthy.`,
      severity: 'low',
    });
  });

  it('knows the loss from its alert once the timeline has expired', () => {
    expect(recovery('RecreatedEmpty', [status(50, 'Healthy')])).toMatchObject({
      title: expect.stringMatching(/data was lost$/),
      description: expect.stringContaining('All servers with data were lost'),
    });
  });
});
