import { AppInputs } from '../common';
import { consulInputs } from './__testUtils__/consulInputs';
import { assessApp } from './assessApp';

describe.each([
  ['names', ''],
  ['host names', 'host-of-'],
])('volumes whose driver identifies nodes by their %s', (_, prefix) => {
  let inputs: AppInputs;

  beforeEach(() => {
    ({ inputs } = consulInputs());
    for (const node of inputs.nodes) node.hostname = `host-of-${node.name}`;
    for (const volume of inputs.persistentVolumes) {
      volume.pinnedToNodes = volume.pinnedToNodes!.map(
        name => `${prefix}${name}`,
      );
    }
  });

  it('are shown on the nodes that have them', () => {
    const volumesOf = (of: AppInputs) =>
      assessApp(of, 1).identities.map(({ volumes }) => volumes);
    expect(volumesOf(inputs)).toEqual(volumesOf(consulInputs().inputs));
  });

  it('bring servers back', () => {
    const [left] = inputs.pods;
    inputs.pods = [left];
    inputs.probes = new Map([[left.uid, inputs.probes.get(left.uid)!]]);
    expect(assessApp(inputs, 1).verdict.reason).toBe('QuorumAway');
    inputs.nodes = inputs.nodes.filter(({ name }) => name === left.nodeName);
    expect(assessApp(inputs, 1).verdict.reason).toBe('QuorumLost');
  });
});
