import { ConsulConfigFacts } from '../common';
import { askedInputs } from '../recommendations/__testUtils__/askedInputs';
import { createContext } from '../status/createContext';
import { leavesGracefully } from './replicaFacts';

const OFF = { acl: false, minQuorum: 0, leavesOnTerminate: false };

describe('leavesGracefully', () => {
  it.each<[string, string, ConsulConfigFacts]>([
    ['unknown', 'consul-k8s', {}],
    ['yes', 'consul-k8s', { leavesOnTerminate: true }],
    ['no', 'consul-k8s', OFF],
    ['unknown', 'kelseyhightower', {}],
    ['yes', 'kelseyhightower', OFF],
    ['no', 'kelseyhightower', { ...OFF, acl: true }],
  ])('is %s for %s whose servers report %j', (answer, manifest, config) => {
    const { set } = createContext(askedInputs(manifest, config));
    expect(leavesGracefully(set)).toBe(answer);
  });
});
