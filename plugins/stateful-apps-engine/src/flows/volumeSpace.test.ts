import { readRecording } from '../__testUtils__/readRecording';
import {
  AppInputs,
  AppView,
  compareApps,
  isRemedyFor,
  offerVolumeOperations,
  parseQuantity,
  summarizeApp,
  VolumeUsageFacts,
} from '../common';
import { nextTimeline } from '../history/nextTimeline';
import { statusAlert } from '../notifications/notices';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';

const MIB = 1024 ** 2;
const DAY = 86_400;

function assess(name: string, change?: (inputs: AppInputs) => void): AppView {
  const inputs = readRecording(name);
  change?.(inputs);
  return assessApp(inputs, 1);
}

function wait(inputs: AppInputs, minutes: number): void {
  inputs.now = new Date(
    Date.parse(inputs.now) + minutes * 60_000,
  ).toISOString();
}

function claimOf({ claims }: AppInputs) {
  return claims.find(({ name }) => name === 'data-store-1')!;
}

/** The recording of a full volume, with other figures for that volume. */
function withUsage(
  figures: Partial<VolumeUsageFacts>,
  change?: (inputs: AppInputs) => void,
): AppView {
  return assess('volume-full', inputs => {
    const full = inputs.usage.find(it => it.availableBytes! < MIB)!;
    Object.assign(full, { inodes: 1_000, inodesUsed: 5 }, figures);
    change?.(inputs);
  });
}

function growing(
  availableMiB: number,
  days: number,
  observedSeconds = 6 * 3_600,
) {
  const availableBytes = availableMiB * MIB;
  const bytesPerSecond = availableBytes / (days * DAY);
  return withUsage({
    availableBytes,
    growth: { bytesPerSecond, observedSeconds },
  });
}

function noticeOf(view: AppView, told?: string) {
  const found = statusAlert(
    { view, now: view.asOf, wasKnown: true, delayMs: 0 },
    told,
  );
  return found?.told === told
    ? undefined
    : found && { told: found.told, ...found.notice };
}

describe('a full volume', () => {
  it('requires action, names the PVC and notifies the owners', () => {
    const view = assess('volume-full');
    expect(view.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'VolumeFull',
      sentence:
        'store-1: PVC data-store-1 is full: 20 KiB of 61 MiB is available.',
      next: { sentence: expect.stringContaining('Expand the PVC') },
    });
    expect(view.identities[0].state).toBe('healthy');
    expect(noticeOf(view)).toMatchObject({ severity: 'high' });
  });

  it('sorts first in the fleet, and unmeasured apps last', () => {
    const rows = ['volume-full-crash', 'template-larger', 'volume-full'].map(
      name => summarizeApp(assess(name)),
    );
    expect(rows.sort(compareApps('usage')).map(it => it.usedPercent)).toEqual([
      100,
      expect.any(Number),
      undefined,
    ]);
  });

  it('does not end in the timeline because the backend restarts', () => {
    const inputs = readRecording('volume-full');
    const { marks } = nextTimeline(new Map(), inputs, assessApp(inputs, 1));
    const entriesWith = (isUsagePending: boolean) => {
      const fresh = { ...inputs, usage: [], isUsagePending };
      return nextTimeline(marks, fresh, assessApp(fresh, 1)).changes;
    };
    expect(entriesWith(true)).toEqual([]);
    expect(entriesWith(false)).toHaveLength(1);
  });

  it('is found by its inodes', () => {
    const { verdict } = withUsage({
      availableBytes: 30 * MIB,
      inodesUsed: 995,
    });
    expect(verdict.sentence).toMatch(/is full: 995 of 1000 inodes are used/);
  });

  it('stays full when the source is lost, while other figures expire', () => {
    const view = assess('volume-full', inputs => wait(inputs, 11));
    expect(view.verdict.sentence).toMatch(/was full when it was last measured/);
    expect(view.identities[0].volumes[0].usedBytes).toBeUndefined();
  });

  it('is no problem if the PVC is read-only', () => {
    const { verdict } = assess('volume-full', inputs => {
      claimOf(inputs).accessModes = ['ReadOnlyMany'];
    });
    expect(verdict.reason).toBe('Healthy');
  });

  it('is not sent to an expansion that cannot help', () => {
    const shared = withUsage({ capacityBytes: 250_000 * MIB }).verdict;
    expect(shared.sentence).toMatch(
      /The shared disk of PVC data-store-1 is full/,
    );
    expect(shared.next?.sentence).toMatch(/Expanding the PVC does not help/);
    const { verdict } = assess('volume-full', inputs => {
      inputs.storageClasses[0].allowVolumeExpansion = false;
    });
    expect(verdict.next?.sentence).toMatch(
      /expandable does not allow volume expansion/,
    );
  });

  it.each([true, false])(
    'loses no files to the advice, with allowVolumeExpansion %s',
    allowVolumeExpansion => {
      const { verdict } = assess('volume-full', inputs => {
        inputs.storageClasses[0].allowVolumeExpansion = allowVolumeExpansion;
      });
      expect(verdict.next?.sentence).toMatch(/expand the PVC/i);
      expect(verdict.next?.sentence).not.toMatch(/delete|free/i);
    },
  );

  it('shows why its resize fails', () => {
    const { verdict } = assess('volume-full', inputs => {
      const { resize, requestedBytes } = claimOf(
        readRecording('resize-infeasible'),
      );
      Object.assign(claimOf(inputs), { resize, requestedBytes });
    });
    expect(verdict.reason).toBe('VolumeFull');
    expect(verdict.sentence).toMatch(/is full.*is infeasible/);
    expect(verdict.next?.sentence).toMatch(/Request a smaller size/);
  });

  it('is named as the cause of a crash, from the log or from its usage', () => {
    const expected = {
      reason: 'VolumeFull',
      sentence: expect.stringContaining('PVC data-journal-0'),
    };
    expect(assess('volume-full-crash').verdict).toMatchObject(expected);
    const measured = assess('volume-full-crash', inputs => {
      const [{ uid: podUid }] = inputs.pods;
      const figures = { usedBytes: 60 * MIB, capacityBytes: 60 * MIB };
      inputs.usage = [{ podUid, volume: 'data', at: inputs.now, ...figures }];
      inputs.causes = [];
    });
    expect(measured.verdict).toMatchObject(expected);
    expect(measured.verdict.sentence).toMatch(/is full.*keeps crashing/);
  });
});

describe('a volume that is filling up', () => {
  it('gives the time left, and stays healthy', () => {
    expect(growing(6, 3).verdict).toMatchObject({
      state: 'healthy',
      reason: 'VolumeFilling',
      sentence:
        'store-1: PVC data-store-1 will be full in about 3 days: 6 MiB of 61 MiB is available.',
    });
    expect(growing(6, 900 / DAY, 1_200).verdict.sentence).toMatch(
      /within an hour/,
    );
  });

  it.each([
    ['has more than 15% left', 10, 1, 21_600],
    ['lasts longer than four days', 6, 5, 21_600],
    ['shrinks', 6, -1, 21_600],
    ['was observed too briefly for its forecast', 6, 1, 1_800],
  ])('is not reported if it %s', (_, available, days, observed) => {
    expect(growing(available, days, observed).verdict.reason).toBe('Healthy');
  });

  it('gets an entry in the timeline', () => {
    const inputs = readRecording('volume-full');
    const { marks } = nextTimeline(new Map(), inputs, growing(30, 50));
    const { changes } = nextTimeline(marks, inputs, growing(6, 3));
    expect(changes.map(({ entry }) => entry.reason)).toEqual(['VolumeFilling']);
  });

  it('notifies once, again when it is full, and recovers only with free space', () => {
    const notice = noticeOf(growing(6, 3))!;
    expect(notice).toMatchObject({
      title: expect.stringContaining('has a volume that is filling up'),
      severity: 'normal',
    });
    expect(noticeOf(growing(5, 2), notice.told)).toBeUndefined();
    expect(noticeOf(growing(6, 50), notice.told)).toBeUndefined();
    expect(noticeOf(assess('volume-full'), notice.told)?.severity).toBe('high');
    expect(noticeOf(growing(30, 50), notice.told)?.severity).toBe('low');
  });
});

describe('a resize', () => {
  /** The offline recording as it was before the kubelet tried, which an online resize shares. */
  function beforeError(inputs: AppInputs): void {
    const resize = claimOf(inputs).resize!;
    resize.status = 'NodeResizePending';
    resize.conditions = resize.conditions.filter(
      it => it.type !== 'NodeResizeError',
    );
  }

  it('that is offline finishes with a new pod', () => {
    expect(assess('resize-offline').verdict).toMatchObject({
      state: 'needs-person',
      reason: 'VolumeResizePending',
      sentence: expect.stringMatching(
        /data-store-1 from 64Mi to 128Mi finishes when the pod is replaced/,
      ),
    });
  });

  it('asks for no restart in the first two minutes without an error', () => {
    expect(assess('resize-offline', beforeError).verdict).toMatchObject({
      state: 'healing',
      reason: 'VolumeResizing',
    });
    const later = assess('resize-offline', inputs => {
      beforeError(inputs);
      wait(inputs, 3);
    });
    expect(later.verdict.reason).toBe('VolumeResizePending');
  });

  it.each([
    [1, 'VolumeResizing'],
    [3, 'VolumeResizeFailed'],
  ])(
    'asks for no second restart %i minutes after the first',
    (minutes, reason) => {
      const { verdict } = assess('resize-offline', inputs => {
        wait(inputs, 1);
        for (const pod of inputs.pods) pod.creationTimestamp = inputs.now;
        wait(inputs, minutes);
      });
      expect(verdict.reason).toBe(reason);
    },
  );

  it('that is infeasible quotes the driver and suggests a smaller size', () => {
    expect(assess('resize-infeasible').verdict).toMatchObject({
      reason: 'VolumeResizeFailed',
      sentence: expect.stringContaining(
        'requested size 30Gi exceeds the maximum volume size 20Gi.',
      ),
      next: {
        command: expect.stringMatching(/patch pvc data-store-1 .*"128Mi"/),
      },
    });
    const lowered = assess('resize-infeasible', inputs => {
      const claim = claimOf(inputs);
      claim.resize!.allocatedBytes = claim.requestedBytes;
      claim.requestedBytes = 128 * MIB;
    });
    expect(lowered.verdict.reason).toBe('VolumeResizing');
  });

  it('that no resizer picks up fails after ten minutes, and stays failed', () => {
    const inputs = readRecording('resize-infeasible');
    delete claimOf(inputs).resize;
    inputs.events = [];
    const reasons = [0, 9, 2, 1].map(minutes => {
      wait(inputs, minutes);
      inputs.previous = assessApp(inputs, 1);
      return inputs.previous.verdict.reason;
    });
    expect(reasons).toEqual([
      'VolumeResizing',
      'VolumeResizing',
      'VolumeResizeFailed',
      'VolumeResizeFailed',
    ]);
  });
});

describe('a size that differs from the template', () => {
  const driftOf = (inputs: AppInputs) =>
    advise(inputs).items.find(({ reason }) => reason === 'VolumeSizeDrift');

  it('is reported if the PVCs are smaller', () => {
    const sentence =
      'PVCs data-store-0 and data-store-1 have 64Mi, but the template has 128Mi.';
    const view = assess('template-larger');
    expect(view.verdict.sentence).toContain(sentence);
    expect(view.identities[0].volumes[0].claim?.templateBytes).toBe(128 * MIB);
    expect(driftOf(readRecording('template-larger'))).toMatchObject({
      severity: 'medium',
      sentence,
    });
  });

  it('comes with commands that keep the pods if the PVCs are larger', () => {
    const inputs = readRecording('template-larger');
    for (const claim of inputs.claims) {
      Object.assign(claim, { requestedBytes: 5e9, actualBytes: 5e9 });
    }
    const drift = driftOf(inputs);
    expect(drift?.patch?.yaml).toContain('value: 5G');
    expect(drift?.commands?.at(-1)).toContain('--cascade=orphan');
  });

  it.each([
    [[64, 64], 0],
    [[64, 128], 0],
    [[64, 256], 1],
    [[256, 256], 2],
    [[128, 256], 1],
  ])('has only buttons that lessen it, with PVCs of %j MiB', (sizes, left) => {
    const inputs = readRecording('template-larger');
    for (const it of inputs.storageClasses) it.allowVolumeExpansion = true;
    const resize = (index, bytes) =>
      Object.assign(inputs.claims[index], {
        requestedBytes: bytes,
        actualBytes: bytes,
      });
    sizes.forEach((size, index) => resize(index, size * MIB));
    const buttons = [
      ...(driftOf(inputs).requests ?? []),
      ...offerVolumeOperations(assessApp(inputs, 1)).filter(it =>
        isRemedyFor('VolumeSizeDrift', it),
      ),
    ];
    expect(buttons).toEqual(
      sizes.includes(64) ? [{ repair: 'expand-volumes', size: '128Mi' }] : [],
    );
    for (const { size } of buttons)
      sizes.forEach((own, index) =>
        resize(index, Math.max(own * MIB, parseQuantity(size))),
      );
    expect(driftOf(inputs)?.sentence.match(/data-store/g) ?? []).toHaveLength(
      left,
    );
  });

  it('has no button if the StorageClass cannot expand', () => {
    const inputs = readRecording('template-larger');
    for (const it of inputs.storageClasses) it.allowVolumeExpansion = false;
    expect(driftOf(inputs).requests).toBeUndefined();
  });

  it('is not reported for a size that the driver rounded up, or an unfinished resize', () => {
    const inputs = readRecording('volume-full');
    claimOf(inputs).actualBytes = 1024 * MIB;
    expect(driftOf(inputs)).toBeUndefined();
    expect(driftOf(readRecording('resize-infeasible'))).toBeUndefined();
  });
});
