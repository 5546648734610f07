import { loadFixture } from '../__fixtures__';
import { parseConsulAnswer } from '../probe/consul/parseConsulAnswer';
import { assessApp } from './assessApp';

function adviceWhen(cause: object, ready = true) {
  const inputs = loadFixture('consul-all-hang');
  for (const pod of inputs.pods) {
    pod.conditions = [{ type: 'Ready', status: ready ? 'True' : 'False' }];
  }
  for (const probe of inputs.probes.values()) {
    probe.errors = probe.errors.map(error => ({ ...error, ...cause }));
  }
  const { verdict } = assessApp(inputs, 1);
  expect(verdict.state).toBe('unknown');
  return verdict.next?.sentence;
}

describe('members that pods/proxy does not reach', () => {
  const denied = { isForwardDenied: true };

  it('names the blocked path and both fixes', () => {
    expect(adviceWhen(denied)).toMatch(
      /is Ready.*pods\/proxy.*port 8500.*stateful-apps-probe-connect/,
    );
  });

  it('points to the log first if the pod is not Ready', () => {
    expect(adviceWhen(denied, false)).not.toMatch(/is Ready/);
  });

  it('does not recommend port-forward if that failed too', () => {
    expect(adviceWhen({})).not.toMatch(/port-forward/);
  });
});

describe('a port that returns an HTTP error', () => {
  it.each([
    [404, true],
    [500, false],
  ])('with status %i is taken for another program: %s', (status, expected) => {
    const inputs = loadFixture('consul-all-hang');
    const { error } = parseConsulAnswer('consul-agent-self', status, 'Error');
    for (const probe of inputs.probes.values()) probe.errors = [error!];
    const { next } = assessApp(inputs, 1).verdict;
    expect(next?.sentence.includes("is not Consul's HTTP API")).toBe(expected);
  });
});
