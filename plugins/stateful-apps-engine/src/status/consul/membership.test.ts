import { readRecording } from '../../__testUtils__/readRecording';
import { ConsulProbe } from '../../common';
import { assessApp } from '../assessApp';

describe('a Consul replica', () => {
  it.each(['same-node-id', 'no-bootstrap-expect', 'unpublished-names'])(
    'is not healthy in %s, where no cluster has formed',
    name => {
      const { identities } = assessApp(readRecording(name), 1);
      expect(identities.map(({ state }) => state)).not.toContain('healthy');
    },
  );

  it("is not matched to another pod's member that has its node ID", () => {
    const { identities } = assessApp(readRecording('same-node-id'), 1);
    expect(identities.map(({ member }) => member?.name)).toEqual(
      identities.map(({ name }) => name),
    );
  });

  it('is not healthy if it responds and matches no member', () => {
    const inputs = readRecording('no-bootstrap-expect');
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      delete probe.nodeId;
      delete probe.members;
    }
    const { identities } = assessApp(inputs, 1);
    expect(identities.map(({ state }) => state)).not.toContain('healthy');
  });
});
