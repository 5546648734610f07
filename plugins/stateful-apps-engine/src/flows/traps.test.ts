import { readRecording } from '../__testUtils__/readRecording';
import { AdviceReason } from '../common';
import { forecast } from '../forecast/forecast';
import { quorumLostInputs } from '../operations/__testUtils__/quorumLostInputs';
import { runOf } from '../operations/__testUtils__/runOf';
import { planRepair } from '../operations/plan/planRepair';
import { votersCondition } from '../operations/run/conditions';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';

function adviceOn(name: string, reason: AdviceReason) {
  return advise(readRecording(name)).items.find(it => it.reason === reason);
}

describe('causes in recordings of Consul 1.14.11 and nginx', () => {
  it.each([
    [
      'liveness-port',
      /liveness probe fails.*port 8500.*port 18500/,
      /CONSUL_HTTP_ADDR=http:\/\/127.0.0.1:18500/,
    ],
    ['startup-probe', /startup probe fails. Port 8080 refuses/, /startupProbe/],
    [
      'no-bootstrap-expect',
      /see each other, but none has bootstrap-expect/,
      /-bootstrap-expect=3/,
    ],
    [
      'joins-only-first',
      /retry-join of consul-0 names only itself/,
      /Run consul join/,
    ],
    [
      'unpublished-names',
      /publishes only ready pods/,
      /publishNotReadyAddresses: true/,
    ],
    ['same-node-id', /have the same node ID/, /remove -node-id/],
    [
      'shared-claim',
      /share PVC consul-data, and consul-\d runs on it/,
      /^Do not delete.*volumeClaimTemplates/,
    ],
    [
      'shared-directory',
      /cannot use the same data directory/,
      /^Do not delete.*volumeClaimTemplates/,
    ],
  ])('%s has its cause and its fix', (name, cause, fix) => {
    const { verdict } = assessApp(readRecording(name), 1);
    expect(verdict.state).toBe('needs-person');
    expect(verdict.sentence).toMatch(cause);
    expect(verdict.next?.sentence).toMatch(fix);
  });

  it.each<[string, AdviceReason]>([
    ['liveness-port', 'ProbeOnWrongPort'],
    ['no-bootstrap-expect', 'NoBootstrapExpect'],
    ['joins-only-first', 'CannotRejoin'],
    ['unpublished-names', 'ReadinessBlocksStart'],
    ['shared-claim', 'SharedVolume'],
    ['retention-delete', 'RetentionDeletesData'],
  ])('%s gets the recommendation %s', (name, reason) => {
    expect(adviceOn(name, reason)).toBeDefined();
    expect(adviceOn('one-set-per-server', reason)).toBeUndefined();
  });
});

describe('advice and plans in recordings of Consul 1.14.11 and other apps', () => {
  it('count the servers of other StatefulSets', () => {
    const name = 'one-set-per-server';
    expect(adviceOn(name, 'BootstrapExpectUnlikeReplicas')).toBeUndefined();
    expect(adviceOn(name, 'MinQuorumZero')?.remedy).toContain('-min-quorum=2');

    const inputs = readRecording(name);
    const request = { repair: 'restart-pod', ordinal: 0 } as const;
    expect(planRepair(inputs, request)?.steps.at(-1)?.expects).toMatch(
      /^3 servers are voters/,
    );
    const run = { ...runOf(quorumLostInputs()), request };
    expect(votersCondition.check(inputs, run).sentence).toMatch(
      /^All (3 )?servers are (healthy )?voters/,
    );
    expect(
      forecast(inputs, { type: 'scale', replicas: 0 }).sentence,
    ).not.toMatch(/No pods run|data is lost/);
  });

  it('finish a restart if the leader runs in another StatefulSet', () => {
    const inputs = readRecording('leader-outside');
    const request = { repair: 'restart-pod', ordinal: 0 } as const;
    const run = { ...runOf(quorumLostInputs()), request };
    expect(votersCondition.check(inputs, run).isMet).toBe(true);
    for (const probe of inputs.probes.values()) {
      if (probe.kind === 'consul') probe.raft!.lastContactMs = 20_000;
    }
    expect(votersCondition.check(inputs, run).isMet).toBe(false);
  });

  it('name the PVC that scaling down deletes', () => {
    const plan = planRepair(readRecording('retention-delete'), {
      repair: 'scale',
      replicas: 2,
    });
    expect(plan?.loss?.sentence).toContain('PVC data-consul-2 is deleted');
    expect(plan?.untouched).toEqual(['the remaining pods and their PVCs']);
    expect(plan?.steps.some(step => step.isPointOfNoReturn)).toBe(true);
  });

  it.each([
    ['operator-owned', 'ConfigMap queue'],
    ['tracked-by-label', 'Argo CD’s Application shop'],
  ])('point to what manages %s', (name, source) => {
    const inputs = readRecording(name);
    const plan = planRepair(inputs, { repair: 'scale', replicas: 2 });
    expect(plan?.refusedBy).toBe('NobodyElseActs');
    expect(plan?.guards[0].sentence).toContain(source);
    expect(adviceOn(name, 'ManagedBySource')?.where).toContain(source);
  });
});
