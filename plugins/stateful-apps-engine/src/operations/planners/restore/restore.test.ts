import { loadFixture } from '../../../__fixtures__';
import {
  AppInputs,
  describeRun,
  RepairRun,
  RestoreRequest,
} from '../../../common';
import { approvedRun, quorumLostInputs, withProbe } from '../../__testUtils__';
import { whyNoConsent } from '../../plan/consent';
import { nextMove } from '../../run/nextMove';
import { planRestore } from './planRestore';

const healthy = loadFixture('consul-healthy');
const request: RestoreRequest = { repair: 'restore', backup: 'b1' };

function backup(consul = {}, more = {}) {
  return {
    id: 'b1',
    app: healthy.ref,
    createdAt: '2026-11-22T10:00:00Z',
    trigger: 'schedule' as const,
    consul: { index: 40, term: 2, version: '1.22.5', ...consul },
    ...more,
  };
}

function running(build: string | undefined, ordinal = 1) {
  return withProbe(healthy, ordinal, probe => ({ ...probe, build }));
}

const actionsOf = (plan: ReturnType<typeof planRestore>) =>
  plan!.steps.map(({ action }) => action!.type);

describe('planRestore', () => {
  it('verifies and takes a safety backup before the point of no return', () => {
    const plan = planRestore(healthy, request, backup())!;
    expect(actionsOf(plan)).toEqual([
      'await',
      'check-restore',
      'safety-backup',
      'restore-backup',
      'verify-restore',
      'accept-loss',
      'release-locks',
      'reconcile-nodes',
    ]);
    expect(plan.steps.findIndex(it => it.isPointOfNoReturn)).toBe(3);
  });

  it.each([
    [false, /^kubectl replace --raw \S+\/proxy\/v1\/session\/destroy\/"/],
    [true, /^echo "X-Consul-Token: .*\/v1\/session\/destroy\/.* -X PUT$/],
  ])('prints how to free a lock, with ACLs: %s', (acl, destroy) => {
    const inputs = withProbe(healthy, 0, it => ({
      ...it,
      config: { ...it.config!, acl },
    }));
    const { steps } = planRestore(inputs, request, backup())!;
    const step = steps.find(it => it.action?.type === 'release-locks')!;
    expect(step.commands).toEqual([
      expect.stringMatching(/\/v1\/session\/list$/),
      expect.stringMatching(destroy),
    ]);
  });

  it('warns that a restore without a safety backup cannot be undone', () => {
    const skipping = { ...request, safetyBackup: 'skip' as const };
    const plan = planRestore(healthy, skipping, backup());
    expect(actionsOf(plan)).not.toContain('safety-backup');
    expect(plan!.loss!.sentence).toContain('cannot undo');
  });

  it.each([
    ['failed', [{ code: 'CopyFailedTest', isRequired: true }]],
    ['not-tested', []],
  ])('after a test that ended as %s, has the risks %j', (state, risks) => {
    const restoreTests = { tests: [{ copy: 'b1', state }] };
    const plan = planRestore({ ...healthy, restoreTests }, request, backup());
    expect(plan!.risks ?? []).toMatchObject(risks);
  });

  it('warns of a backup from after a data loss', () => {
    const empty = backup({}, { afterLossAt: '2026-11-22T09:00:00Z' });
    const plan = planRestore(healthy, request, empty);
    expect(plan!.loss!.sentence).toContain('lacks the lost data');
  });

  it.each([
    ['a newer patch version', healthy, { version: '1.22.10' }, 'fail'],
    ['one server that is older', running('1.9.17'), {}, 'fail'],
    ['Enterprise on Community', healthy, { edition: 'enterprise' }, 'fail'],
    ['a backup of unknown version', healthy, { version: undefined }, 'fail'],
    ['a server of unknown version', running(undefined), {}, 'unknown'],
  ])('refuses %s, but not its single keys', (_, inputs, consul, outcome) => {
    const plan = planRestore(inputs, request, backup(consul))!;
    expect(plan).toMatchObject({ refusedBy: 'BackupCompatible', steps: [] });
    expect(plan.guards[1].outcome).toBe(outcome);

    const partial = { ...request, prefix: 'app/' };
    expect(actionsOf(planRestore(inputs, partial, backup(consul)))).toEqual([
      'await',
      'check-restore',
      'safety-backup',
      'restore-keys',
      'verify-restore',
    ]);
  });

  it('warns of an older backup and of another datacenter', () => {
    const older = backup({ version: '1.9.17', datacenter: 'west' });
    const plan = planRestore(healthy, request, older)!;
    expect(plan.refusedBy).toBeUndefined();
    expect(plan.guards[1].sentence).toContain('only into the same version');
    expect(plan.loss!.sentence).toContain('datacenter west');
  });

  it('says that a prefix without a slash matches more than a folder', () => {
    const lossOf = (prefix: string) =>
      planRestore(healthy, { ...request, prefix }, backup())!.loss!.sentence;
    expect(lossOf('app')).toMatch(
      /keys that start with the selected prefix.*other folders/,
    );
    expect(lossOf('app/')).toContain('the keys under the selected prefix');
    expect(lossOf('app/')).not.toContain('app2');
  });

  it('says what to restart only if the backup has auth methods', () => {
    const lossOf = (counts: object) =>
      planRestore(healthy, request, backup({}, { counts }))!.loss!.sentence;
    expect(lossOf({ authMethods: 1 })).toMatch(/client agents.*injector/);
    expect(lossOf({ tokens: 1 })).not.toContain('injector');
  });

  describe('in a federation', () => {
    const federated = (more = {}) =>
      withProbe(healthy, 0, it => ({ ...it, isFederated: true, ...more }));

    it.each([
      [federated(), {}, 'Every secondary datacenter replicates'],
      [federated({ primaryDatacenter: 'hq' }), {}, 'primary datacenter hq'],
      [healthy, { counts: { federationStates: 2 } }, 'Every secondary'],
    ])('names the effect on other datacenters (%#)', (inputs, more, effect) => {
      const plan = planRestore(inputs, request, backup({}, more))!;
      expect(plan.guards.at(-1)).toMatchObject({
        guard: 'FederationKept',
        outcome: 'pass',
      });
      expect(plan.loss!.sentence).toContain(effect);
    });

    it("refuses another datacenter's backup, but not its keys", () => {
      const west = backup({ datacenter: 'west' });
      expect(planRestore(federated(), request, west)!.refusedBy).toBe(
        'FederationKept',
      );
      const partial = { ...request, prefix: 'a/' };
      expect(
        planRestore(federated(), partial, west)!.refusedBy,
      ).toBeUndefined();
    });
  });

  it('refuses while a survivor of a lost quorum has the data', () => {
    const plan = planRestore(quorumLostInputs(), request, backup())!;
    expect(plan.refusedBy).toBe('Applies');
    expect(plan.guards[0].sentence).toContain('Repair the quorum first');
  });

  it('names the way out if the missing servers cannot read their data', () => {
    const away = loadFixture('consul-quorum-away');
    expect(planRestore(away, request, backup())!.guards[0]).toMatchObject({
      outcome: 'fail',
      sentence: expect.stringMatching(
        /unreadable, copy it, then delete the PVC and the pod.*then restore/,
      ),
    });
  });

  it.each(['consul-all-lost', 'consul-recreated-empty'] as const)(
    'can be approved for %s',
    fixture => {
      const plan = planRestore(loadFixture(fixture), request, backup())!;
      expect(plan.guards.filter(it => it.outcome !== 'pass')).toEqual([]);
    },
  );

  it('has no plan for a web server', () => {
    const web = loadFixture('web-two-identities');
    expect(planRestore(web, request, backup())).toBeUndefined();
  });

  it('requires a separate confirmation for a foreign backup', () => {
    const plan = planRestore(
      healthy,
      request,
      backup({}, { isForeign: true }),
    )!;
    const approval = { name: 'consul', acceptsLoss: true };
    expect(whyNoConsent('consul', plan, approval)).toContain('another app');
    expect(
      whyNoConsent('consul', plan, { ...approval, acceptsForeignBackup: true }),
    ).toBeUndefined();
  });

  it('only names the source of a foreign backup of the same owners', () => {
    const source = backup({}, { isForeign: true, hasSameOwners: true });
    const plan = planRestore(healthy, request, source)!;
    const approval = { name: 'consul', acceptsLoss: true };
    expect(whyNoConsent('consul', plan, approval)).toBeUndefined();
    expect(plan.loss!.sentence).toMatch(/belongs to another app: \S+ on /);
    // The client agents of another cluster must not be joined.
    expect(plan.backup!.isForeign).toBe(true);
  });
});

describe('nextMove of a restore', () => {
  const RESTORE = 3;

  function runAt(step: number, current = {}, more = {}): RepairRun {
    const plan = planRestore(healthy, request, backup())!;
    const at = healthy.now;
    const done = { startedAt: at, endedAt: at, outcome: 'done' as const };
    return approvedRun(plan, {
      request,
      setUid: healthy.statefulSet.uid,
      steps: plan.steps.map((_, index) => ({
        notes: [],
        ...(index < step && done),
        ...(index === step && current),
      })),
      ...more,
    });
  }

  const started = { startedAt: healthy.now };
  const failed = {
    outcome: 'failed',
    notes: [{ at: healthy.now, text: 'It broke.' }],
  };
  const leaderless = [0, 1, 2].reduce<AppInputs>(
    (inputs, ordinal) =>
      withProbe(inputs, ordinal, probe => ({
        ...probe,
        leader: '',
        autopilot: undefined,
        raft: { ...probe.raft!, state: 'Candidate' },
        raftServers: probe.raftServers!.map(it => ({ ...it, leader: false })),
      })),
    healthy,
  );

  it('waits for a leader before each step that precedes the restore', () => {
    for (let step = 0; step <= RESTORE; step++) {
      expect(nextMove(runAt(step), leaderless)).toMatchObject({
        move: 'wait',
        step,
      });
    }
    expect(nextMove(runAt(RESTORE), healthy)).toEqual({
      move: 'do',
      step: RESTORE,
    });
  });

  it('stops if a server was downgraded after the approval', () => {
    expect(nextMove(runAt(RESTORE), running('1.14.11'))).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining('runs the older 1.14.11'),
    });
  });

  it('never restores into a recreated StatefulSet', () => {
    const run = runAt(RESTORE, {}, { setUid: 'earlier' });
    expect(nextMove(run, healthy)).toMatchObject({ state: 'stopped' });
  });

  it('can be cancelled only before the point of no return', () => {
    const cancelled = { isCancelled: true };
    expect(nextMove(runAt(RESTORE, {}, cancelled), healthy)).toMatchObject({
      state: 'stopped',
    });
    expect(nextMove(runAt(RESTORE, started, cancelled), healthy)).toEqual({
      move: 'do',
      step: RESTORE,
    });
  });

  it('says that nothing was restored only if the restore did not begin', () => {
    const early = runAt(RESTORE - 1, { ...started, ...failed });
    expect(nextMove(early, healthy)).toMatchObject({
      state: 'stopped',
      why: 'It broke. Nothing was restored.',
    });
    expect(describeRun({ ...early, state: 'stopped' })).toContain(
      'left no partial changes',
    );
    const late = runAt(
      RESTORE,
      { ...started, ...failed },
      { safetyBackup: 's1' },
    );
    expect(nextMove(late, healthy)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining('undo it with the safety backup s1'),
    });
  });

  it('is done only if the result was verified', () => {
    const run = runAt(Infinity);
    expect(nextMove(run, healthy)).toMatchObject({ state: 'done' });
    run.steps[RESTORE + 1].outcome = 'unfinished';
    expect(nextMove(run, healthy)).toMatchObject({ state: 'needs-person' });
  });

  it('does not say "verified" while work is left', () => {
    const run = runAt(Infinity);
    run.steps[RESTORE + 3] = {
      outcome: 'unfinished',
      notes: [{ at: healthy.now, text: 'Destroy 2 sessions.' }],
    };
    expect(nextMove(run, healthy)).toMatchObject({
      why: expect.stringMatching(
        /^The data was restored, but work is left to do\. Destroy 2 sessions\. Run manually: .*session\/destroy/,
      ),
    });
  });

  it.each([
    ['vault', /^The data was restored, but work is left/],
    ['auth-methods', /^The data was restored, but work is left/],
    ['access-returns', /^The data was restored and matches.*Revoke/],
    ['services-vanish', /^The data was restored and matches.*Register/],
    ['ca-changes', /^The data was restored and matches.*auto-encrypt/],
    ['prefix-siblings', /^The backup was restored and verified.$/],
  ])('ends after the warning %s with %s', (code, why) => {
    const run = runAt(Infinity, {}, { changes: { warnings: [{ code }] } });
    expect(nextMove(run, healthy)).toMatchObject({
      state: 'done',
      why: expect.stringMatching(why),
    });
  });

  it.each(['keys-held', 'token-rejected'] as const)(
    'reports the note %s as work',
    code => {
      const run = runAt(Infinity);
      run.steps[RESTORE + 1].notes = [
        { at: healthy.now, text: 'Do it.', code },
      ];
      expect(nextMove(run, healthy)).toMatchObject({
        why: 'The data was restored, but work is left to do. Do it.',
      });
    },
  );

  it.each([
    [healthy.now, /work is left.*-0 ran out of memory/],
    ['2020-01-01T00:00:00Z', /verified/],
  ])('reports an OOM kill at %s with %s', (finishedAt, why) => {
    const pods = structuredClone(healthy.pods);
    pods[1].containers.push({
      ...pods[1].containers[0],
      name: 'exporter',
      reason: 'OOMKilled',
    });
    pods[0].containers[0].lastTermination = { reason: 'OOMKilled', finishedAt };
    const run = runAt(Infinity, {}, { approvedAt: healthy.now });
    expect(nextMove(run, { ...healthy, pods })).toMatchObject({
      why: expect.stringMatching(why),
    });
  });

  it('reports the changes, and what Vault needs afterwards', () => {
    const changes = {
      warnings: [{ code: 'vault', message: 'Stop Vault.', count: 1 }],
      keys: { added: 2, changed: 0, removed: 0 },
      records: [
        {
          title: 'ACL tokens',
          totals: { added: 0, changed: 0, removed: 3 },
          items: [{ name: '<b>', change: 'removed' }],
        },
      ],
    };
    const run = runAt(Infinity, {}, { changes });
    expect(nextMove(run, healthy)).toMatchObject({
      why: expect.stringContaining('Start Vault and unseal it.'),
    });
    expect(describeRun(run)).toContain(
      '- **Warning:** Stop Vault. Affected: 1.\n- Keys added: 2.\n- ACL tokens removed: 3 (&lt;b> and 2 more).',
    );
  });

  it('reports an unknown outcome after half an hour of retries', () => {
    const startedAt = new Date(Date.parse(healthy.now) - 31 * 60_000);
    const run = runAt(RESTORE, { startedAt: startedAt.toISOString() });
    expect(nextMove(run, healthy)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining('is unknown'),
    });
    expect(nextMove(run, healthy, 1_000)).toMatchObject({ move: 'do' });
  });
});
