import { loadFixture } from '../../__fixtures__';
import { assessApp } from '../assessApp';

function adviceWhen(message: string, ready = true) {
  const inputs = loadFixture('consul-all-hang');
  for (const pod of inputs.pods) {
    pod.conditions = [{ type: 'Ready', status: ready ? 'True' : 'False' }];
  }
  for (const probe of inputs.probes.values()) {
    probe.errors = probe.errors.map(error => ({ ...error, message }));
  }
  const { verdict } = assessApp(inputs, 1);
  expect(verdict.state).toBe('unknown');
  return verdict.next?.sentence;
}

describe('members that pods/proxy does not reach', () => {
  const denied = 'The request used pods/proxy; port-forward is not permitted.';

  it('names the blocked path and both fixes', () => {
    expect(adviceWhen(denied)).toMatch(
      /is Ready.*pods\/proxy.*port 8500.*stateful-apps-probe-connect/,
    );
  });

  it('points to the log first if the pod is not Ready', () => {
    expect(adviceWhen(denied, false)).not.toMatch(/is Ready/);
  });

  it('does not recommend port-forward if that failed too', () => {
    expect(adviceWhen('No answer.')).not.toMatch(/port-forward/);
  });
});
