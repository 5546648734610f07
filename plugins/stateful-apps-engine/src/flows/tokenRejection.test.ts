import { loadFixture } from '../__fixtures__';
import {
  allNew,
  answering,
  later,
  led,
  NEW_PEERS,
  oneLeft,
  restarted,
  Volume,
} from '../__testUtils__/rejectedTokens';
import { AppInputs, describeRun, ProbeError } from '../common';
import { runOf } from '../operations/__testUtils__/runOf';
import { whyNoConsent } from '../operations/plan/consent';
import { planRepair } from '../operations/plan/planRepair';
import { planRestore } from '../operations/planners/restore/planRestore';
import { nextMove } from '../operations/run/nextMove';
import { assessApp } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { lastingCopies } from '../status/losses/copies';

const marksOf = (inputs: AppInputs) =>
  assessApp(inputs, 0).identities.map(it => it.data);

describe('a rejected token without a leader', () => {
  it('keeps the quorum loss, and does not blame the token', () => {
    const view = assessApp(oneLeft(), 0);
    expect(view.verdict).toMatchObject({
      reason: 'QuorumLost',
      sentence: expect.stringContaining('consul-persistent-0 has the data.'),
    });
    expect(view.identities[1].member?.error).toBe(
      'The server cannot check tokens until it has a leader.',
    );
    expect(JSON.stringify(view)).not.toMatch(/revoked|Provide the missing/);
    expect(marksOf(oneLeft())).toEqual(['only-copy', 'empty', 'empty']);
    expect(lastingCopies(createContext(oneLeft()))).toBe(1);
  });

  it('counts no empty server as the voter whose address or PVC it has', () => {
    const inputs = answering(
      restarted('kept', 'kept', 'empty'),
      { peers: [] },
      [1],
    );
    inputs.pods[2].podIP = loadFixture(
      'consul-persistent-healthy',
    ).pods[2].podIP;
    expect(assessApp(inputs, 0).verdict.reason).toBe('QuorumLost');
    expect(planRepair(inputs)?.refusedBy).toBe('LostServersFenced');
  });

  it.each<ProbeError['kind']>(['timeout', 'acl'])(
    'marks no server as empty after another error: %s',
    kind => {
      const errors = [{ kind, endpoint: 'GET /v1/agent/self', message: '' }];
      expect(marksOf(answering(oneLeft(), { errors }, [1]))[1]).toBeUndefined();
    },
  );

  it("marks no server as empty beside a voter's leftover data", () => {
    const inputs = oneLeft();
    const { name, uid, volumeName } = loadFixture('consul-persistent-healthy')
      .claims[1];
    inputs.history[1].from.data = { claim: name, claimUid: uid, path: '' };
    Object.assign(
      inputs.persistentVolumes.find(it => it.name === volumeName)!,
      {
        reclaimPolicy: 'Retain',
        claim: { name, uid, namespace: inputs.statefulSet.namespace },
      },
    );
    expect(marksOf(inputs)[1]).toBeUndefined();
    expect(planRepair(inputs)?.refusedBy).toBe('NoWayBack');
  });

  it.each<Volume>(['kept', 'restored'])(
    'is an election if all volumes are %s',
    it => {
      expect(assessApp(restarted(it, it, it), 0).verdict.reason).toBe(
        'Electing',
      );
    },
  );

  it('keeps a total loss while the new servers form a cluster', () => {
    const forming = answering(allNew(), { peers: NEW_PEERS });
    for (const inputs of [allNew(), forming]) {
      expect(assessApp(inputs, 0).verdict.reason).toBe('AllLost');
      expect(marksOf(inputs)).not.toContain('present');
    }
  });

  it('is no total loss if a new server had joined unobserved', () => {
    const inputs = allNew();
    answering(
      inputs,
      { peers: inputs.raft!.servers.map(it => it.address) },
      [0],
    );
    expect(assessApp(inputs, 0).verdict.reason).toBe('QuorumLost');
  });

  it('is expected of an unrecorded server that has just started', () => {
    const inputs = { ...restarted('kept', 'kept', 'kept'), raft: undefined };
    inputs.pods[0].containers[0].startedAt = later(inputs.now, -0.75);
    expect(assessApp(inputs, 0).identities.map(it => it.state)).toEqual([
      'healing',
      'unknown',
      'unknown',
    ]);
  });

  it('names the manual if there is no record', () => {
    const { verdict } = assessApp({ ...oneLeft(), raft: undefined }, 0);
    expect(verdict.next?.sentence).toMatch(/keep the token.*#recover-by-hand/);
  });
});

describe('a rejected token with a leader', () => {
  it('is not blamed in the first seconds of a new cluster', () => {
    const inputs = { ...led(allNew()), raft: undefined };
    expect(assessApp(inputs, 0).verdict.reason).toBe('AccessPrevented');
    for (const pod of inputs.pods)
      pod.containers[0].startedAt = later(inputs.now, -0.3);
    expect(JSON.stringify(assessApp(inputs, 0))).not.toMatch(
      /revoked|AccessPrevented/,
    );
  });

  it('is a probable loss if every PVC started empty', () => {
    const inputs = led(allNew());
    inputs.statefulSet.labels = { chart: 'consul-helm' };
    const view = assessApp(inputs, 0);
    expect(view.verdict).toMatchObject({
      state: 'needs-person',
      reason: 'RecreatedEmpty',
      sentence: expect.stringContaining('probably lost'),
      next: { sentence: expect.stringContaining('global.acls.bootstrapToken') },
    });
    expect(JSON.stringify(view)).not.toMatch(/revoked/);
    expect(marksOf(inputs)).toEqual(Array(3).fill('started-empty'));
    expect(lastingCopies(createContext(inputs))).toBe(0);
  });

  it.each([
    ['AllLost', 'RecreatedEmpty'],
    ['AccessPrevented', 'AccessPrevented'],
  ] as const)('without PVCs, turns %s into %s', (before, reason) => {
    const inputs = led(allNew());
    for (const pod of inputs.pods) pod.mounts = [];
    inputs.previous!.verdict.reason = before;
    expect(assessApp(inputs, 0).verdict.reason).toBe(reason);
  });

  it.each([
    ['kept', 'RecreatedEmpty'],
    ['restored', 'AccessPrevented'],
  ] as const)('on %s PVCs, turns AllLost into %s', (volume, reason) => {
    const inputs = led(restarted(volume, volume, volume));
    inputs.previous!.verdict.reason = 'AllLost';
    expect(assessApp(inputs, 0).verdict.reason).toBe(reason);
  });

  it.each<Volume[]>([
    ['kept', 'kept', 'kept'],
    ['kept', 'empty', 'empty'],
    ['restored', 'restored', 'restored'],
  ])('is a wrong token on volumes that are %s, %s and %s', (...volumes) => {
    expect(assessApp(led(restarted(...volumes)), 0).verdict).toMatchObject({
      state: 'unknown',
      sentence: expect.stringContaining('It is wrong or was revoked.'),
    });
  });
});

it.each([
  ['probably lost its data', led(allNew())],
  ['until they have a leader', oneLeft()],
  ['Set a management token', led(oneLeft())],
])("explains a rejection in a restore's plan: %s", (fix, inputs) => {
  const backup = { createdAt: inputs.now, consul: { version: '1.14.11' } };
  expect(planRestore(inputs, {}, backup).guards).toContainEqual(
    expect.objectContaining({
      guard: 'BackupCompatible',
      sentence: expect.stringContaining(fix),
    }),
  );
});

describe('the repair of a survivor that cannot check tokens', () => {
  it('is in place, states no log position and requires its own consent', () => {
    const run = runOf(oneLeft());
    const { strategy, leftOut, steps, survivors } = run.plan;
    expect(strategy).toBe('restart-in-place');
    expect(leftOut).toHaveLength(2);
    expect(
      run.plan.guards.find(it => it.guard === 'BestSurvivor'),
    ).toMatchObject({
      sentence: expect.stringContaining('checks its node-id file'),
      evidence: [{ value: 'not empty' }],
    });
    expect(steps[0].commands[0]).toContain(
      `grep -qxF ${survivors[0].nodeId} node-id`,
    );
    expect(steps[3].action).toMatchObject({ nodeIds: leftOut });
    expect(describeRun(run)).not.toMatch(/of term|every write/);
    expect(
      whyNoConsent('consul', run.plan, { name: 'consul', acceptsLoss: true }),
    ).toMatch(/may lack.*acceptsStaleSurvivor/);
  });

  it('deregisters the lost servers with a token, after checking their IDs', () => {
    const { steps, leftOut = [] } = planRepair(oneLeft())!;
    expect(steps[3].commands).toEqual(
      leftOut.map(id =>
        expect.stringMatching(`curl .*/v1/txn .*"get","Node":{"ID":"${id}"`),
      ),
    );
  });

  it.each<[string, (inputs: AppInputs) => AppInputs]>([
    ['no record', it => ({ ...it, raft: undefined })],
    ['is not the recorded one', () => restarted('restored', 'empty', 'empty')],
    [
      'has not recorded',
      it => answering(it, { peers: ['a:1', ...NEW_PEERS.slice(1)] }, [0]),
    ],
    ['cannot be compared', it => answering(it, { peers: NEW_PEERS }, [1])],
    [
      'more Raft peers',
      it => answering(it, { peers: [...NEW_PEERS, 'a:1'] }, [0]),
    ],
    [
      'does not report its Raft log',
      it => answering(it, { peers: undefined }, [1]),
    ],
    [
      'excluded by an earlier repair',
      it => ({ ...it, leftOut: [it.history[0].from.nodeId!] }),
    ],
    [
      'hides its Raft log, so recover manually',
      it => ({ ...it, history: it.history.slice(0, 2) }),
    ],
    ['Quorum unknown', it => answering(it, { leader: NEW_PEERS[0] }, [1])],
  ])('is refused with the cause: %s', (cause, change) => {
    const { guards, steps } = planRepair(change(oneLeft()))!;
    expect(steps).toEqual([]);
    expect(
      guards
        .filter(it => it.outcome !== 'pass')
        .map(it => it.sentence)
        .join(),
    ).toContain(cause);
  });

  it('is the only recovery that is offered', () => {
    expect(planRepair(oneLeft(), { repair: 'form-cluster' })?.steps).toEqual(
      [],
    );
  });

  it('waits only for peers if the token stays rejected, unless the survivor is lost', () => {
    const run = runOf(oneLeft(), 4);
    const now = later(run.approvedAt, 1);
    const moveOf = (inputs: AppInputs) =>
      nextMove(run, { ...answering(inputs, { at: now }), now });
    expect(moveOf(led(oneLeft()))).toMatchObject({
      move: 'pass',
      found: expect.stringContaining('not checked'),
    });
    expect(moveOf(answering(led(oneLeft()), { leader: '' }, [2])).move).toBe(
      'wait',
    );
    expect(
      moveOf(answering(led(oneLeft()), { peers: NEW_PEERS.slice(0, 2) })).move,
    ).toBe('wait');
    expect(
      moveOf(
        answering(
          led(oneLeft()),
          { errors: [], nodeId: run.plan.survivors[0].nodeId },
          [0],
        ),
      ).move,
    ).toBe('wait');
    expect(moveOf(led(allNew()))).toMatchObject({ state: 'needs-person' });
    run.plan.survivors[0].isLogHidden = false;
    expect(moveOf(led(oneLeft())).move).toBe('wait');
  });
});
