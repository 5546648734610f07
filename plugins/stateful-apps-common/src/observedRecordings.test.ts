import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { advise } from './advise';
import { AppInputs, MemberProbe } from './model';
import { assessApp } from './assess/assessApp';
import { completedSet } from './assess/completedSet';
import { summarizeApp } from './assess/summarizeApp';

/** Recorded on a real cluster with Consul 1.14.11; see the README of the fixtures. */
function recorded(name: string): AppInputs {
  const file = join(__dirname, '__fixtures__/observed', `${name}.json`);
  const inputs = JSON.parse(readFileSync(file, 'utf8'));
  const probes: MemberProbe[] = inputs.probes;
  return { ...inputs, probes: new Map(probes.map(it => [it.podUid, it])) };
}

const adviceOn = (inputs: AppInputs) =>
  advise(inputs).items.map(({ reason }) => reason);

describe('recordings of Consul 1.14.11 and nginx', () => {
  it.each([
    ['start-script', 'consul', 'QuorumLost'],
    ['dev-mode', 'consul', 'Healthy'],
    ['host-ports', 'consul', 'Healing'],
    ['client-sidecar', 'other', 'Healthy'],
    ['lone-client', 'other', 'Healthy'],
    ['caching-proxy', 'web', 'Healthy'],
  ])('%s is %s and %s', (name, kind, reason) => {
    const view = assessApp(recorded(name), 1);
    expect([view.kind, view.verdict.reason]).toEqual([kind, reason]);
  });

  it.each([
    [
      'claim-at-parent',
      'dies-with-container',
      /declares \/consul\/data as a VOLUME/,
    ],
    ['dev-mode', 'dies-with-container', /in memory/],
    ['sub-path', 'dies-with-pod', /subPathExpr/],
  ])('%s loses its data despite a PVC', (name, survival, cause) => {
    const inputs = recorded(name);
    const view = assessApp(inputs, 1);
    expect(summarizeApp(view).storage).toBe(survival);
    expect(view.identities[0].volumes[0].sentence).toMatch(cause);
    expect(adviceOn(inputs)).toContain('NoPersistence');
  });

  it('driver-key loses its data with its node', () => {
    const [volume] = assessApp(recorded('driver-key'), 1).identities[0].volumes;
    expect(volume.sentence).toBe('Survives the pod; lost with node-1.');
  });

  it('start-script keeps its data directory while no server answers', () => {
    const inputs = { ...recorded('start-script'), probes: new Map() };
    expect(inputs.statefulSet.app.data).toBeUndefined();
    expect(completedSet(inputs).app.data?.path).toBe('/srv/consul');
  });

  it('host-ports accepts writes once new servers vote at the old addresses', () => {
    const { quorum } = assessApp(recorded('host-ports'), 1);
    expect(quorum).toMatchObject({ leader: 'consul-0', aliveVoters: 2 });
  });

  it('host-ports may recover while it has no leader', () => {
    const { verdict } = assessApp(recorded('host-ports-electing'), 1);
    expect(verdict.next?.sentence).toMatch(
      /new servers may restore the quorum/,
    );
  });

  it.each([
    ['client-sidecar', 'EvenServers'],
    ['caching-proxy', 'NoIndexPage'],
  ])('%s gets no %s advice', (name, reason) => {
    expect(adviceOn(recorded(name))).not.toContain(reason);
  });
});
