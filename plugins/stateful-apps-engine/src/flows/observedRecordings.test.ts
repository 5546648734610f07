import { readRecording } from '../__testUtils__/readRecording';
import { AppInputs, summarizeApp } from '../common';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { completedSet } from '../status/createContext';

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
    const view = assessApp(readRecording(name), 1);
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
    const inputs = readRecording(name);
    const view = assessApp(inputs, 1);
    expect(summarizeApp(view).storage).toBe(survival);
    expect(view.identities[0].volumes[0].sentence).toMatch(cause);
    expect(adviceOn(inputs)).toContain('NoPersistence');
  });

  it('driver-key loses its data with its node', () => {
    const [volume] = assessApp(readRecording('driver-key'), 1).identities[0]
      .volumes;
    expect(volume.sentence).toBe('Survives the pod; lost with node-1.');
  });

  it('start-script keeps its data directory while no server answers', () => {
    const inputs = { ...readRecording('start-script'), probes: new Map() };
    expect(inputs.statefulSet.app.data).toBeUndefined();
    expect(completedSet(inputs).app.data?.path).toBe('/srv/consul');
  });

  it('host-ports accepts writes once new servers vote at the old addresses', () => {
    const { quorum } = assessApp(readRecording('host-ports'), 1);
    expect(quorum).toMatchObject({ leader: 'consul-0', aliveVoters: 2 });
  });

  it('host-ports may recover while it has no leader', () => {
    const { verdict } = assessApp(readRecording('host-ports-electing'), 1);
    expect(verdict.next?.sentence).toMatch(
      /new servers may restore the quorum/,
    );
  });

  it.each([
    ['client-sidecar', 'EvenServers'],
    ['caching-proxy', 'NoIndexPage'],
  ])('%s gets no %s advice', (name, reason) => {
    expect(adviceOn(readRecording(name))).not.toContain(reason);
  });
});
