import { readRecording } from '../__testUtils__/readRecording';
import { AppInputs } from '../common';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { nextLineage } from '../status/records/nextLineage';

const verdictOf = (inputs: AppInputs) => assessApp(inputs, 1).verdict;

describe('full disks', () => {
  it('require action under a short-lived leader, and are named', () => {
    expect(verdictOf(readRecording('full-disks'))).toMatchObject({
      state: 'needs-person',
      reason: 'WritesFailing',
      sentence: expect.stringMatching(/consul-\d: The disk is full\. .* data/),
    });
  });

  it('require action if the logs cannot be read', () => {
    const inputs = { ...readRecording('full-disks'), causes: undefined };
    expect(verdictOf(inputs).reason).toBe('WritesFailing');
  });
});

describe('a server certificate', () => {
  const expiringIn = (days: number) => {
    const inputs = readRecording('certificate-expired');
    const end = new Date(Date.parse(inputs.now) + days * 86_400_000);
    for (const probe of inputs.probes.values()) {
      if (probe.kind !== 'consul') continue;
      probe.certificate!.expiresAt = end.toISOString();
    }
    return inputs;
  };

  it('requires action once expired, while all servers still vote', () => {
    const view = assessApp(readRecording('certificate-expired'), 1);
    expect(view).toMatchObject({
      certificateExpiresAt: '2026-12-28T04:37:53Z',
      verdict: { state: 'needs-person', reason: 'CertificateExpired' },
      quorum: { aliveVoters: 3 },
    });
  });

  it.each([
    [29, true],
    [31, false],
  ])('with %i days left is healthy; renewal is due: %s', (days, isDue) => {
    const inputs = expiringIn(days);
    expect(verdictOf(inputs).reason).toBe('Healthy');
    const reasons = advise(inputs).items.map(({ reason }) => reason);
    expect(reasons.includes('CertificateExpires')).toBe(isDue);
  });

  it('that cannot be read is a skipped check', () => {
    const inputs = readRecording('certificate-expired');
    for (const probe of inputs.probes.values()) {
      Object.assign(probe, { certificate: { at: probe.at, error: 'Denied.' } });
    }
    expect(advise(inputs).notChecked).toContainEqual({
      reason: 'CertificateExpires',
      why: 'The server certificate cannot be read: Denied.',
    });
  });
});

describe('a Terminating PVC', () => {
  it('requires action, and its data is lost with the pod', () => {
    const { verdict, identities } = assessApp(
      readRecording('claim-terminating'),
      1,
    );
    expect(verdict).toMatchObject({
      state: 'needs-person',
      reason: 'VolumeTerminating',
      sentence: expect.stringContaining('PVC data-store-1'),
    });
    expect(identities[1].volumes[0].survival).toBe('dies-with-pod');
  });
});

describe('two merged clusters', () => {
  it('are found from their lineages, although all six servers vote', () => {
    const inputs = readRecording('merged');
    const { merge, ...blue } = inputs.lineage!;
    const ids = blue.members.filter(id => !blue.founders.includes(id));
    const servers = ids.map((nodeId, ordinal) => ({ nodeId, ordinal }));
    const green = {
      ref: merge!.with,
      lineage: { founders: ids, members: ids, servers },
    };
    const lineage = nextLineage(
      { ...blue, members: blue.founders },
      inputs,
      nodeId => (ids.includes(nodeId) ? green : undefined),
    );
    expect(verdictOf({ ...inputs, lineage: blue }).reason).toBe('Healthy');
    expect(verdictOf({ ...inputs, lineage })).toMatchObject({
      state: 'needs-person',
      reason: 'ClustersMerged',
      sentence: expect.stringContaining('course/green'),
    });
  });
});

describe('a reinstall with one of three replicas', () => {
  it.each([
    ['with', true, 'still have their data and can return'],
    ['without', false, 'may still have their data'],
  ])('names the leftover PVCs %s a lineage', (_, isKnown, words) => {
    const inputs = readRecording('reinstalled-alone');
    if (!isKnown) delete inputs.lineage;
    expect(verdictOf(inputs)).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumAway',
      sentence: expect.stringContaining(
        `${words}. The leftover PVCs data-consul-1 and data-consul-2`,
      ),
      next: { sentence: expect.stringMatching(/^Run 3 replicas again/) },
    });
  });

  it('has lost its quorum if those PVCs were recreated', () => {
    const inputs = readRecording('reinstalled-alone');
    for (const claim of inputs.claims) {
      if (claim.name !== 'data-consul-0') claim.uid += '-new';
    }
    expect(verdictOf(inputs).reason).toBe('QuorumLost');
  });
});

describe('a pod whose first container is a sidecar', () => {
  it("gets a command for the server's log", () => {
    expect(verdictOf(readRecording('sidecar-suspended')).next?.command).toMatch(
      / logs consul-\d -c consul$/,
    );
  });

  it('adds no failure tolerance while it terminates', () => {
    const { quorum } = assessApp(readRecording('sidecar-terminating'), 1);
    expect(quorum).toMatchObject({ aliveVoters: 3, canLose: 0 });
  });
});
