import { ConsulProbe } from '../../common';
import { possibleClients } from '../__testUtils__/possibleClients';
import { assessApp } from '../assessApp';
import { compareServerViews } from './serverViews/compareServerViews';

type Tell = Parameters<typeof possibleClients>[0];

const asClient: Tell = () => ({ isClient: true });

/** For agents whose `agent/self` requires a token that is not configured. */
const asClientInGossip: Tell = ({ members }: ConsulProbe) => ({
  nodeId: undefined,
  members: members!.map(member => ({ ...member, role: 'client' })),
});

describe('agents that may be clients', () => {
  it.each<[string, Tell]>([
    ['they report being clients', asClient],
    ['gossip lists them as clients', asClientInGossip],
  ])('are not a Consul cluster if %s', (_, tell) => {
    const inputs = possibleClients(tell);
    const view = assessApp(inputs, 1);
    expect(view.kind).toBe('other');
    expect(view.quorum).toBeUndefined();
    expect(view.identities.some(({ member }) => member)).toBe(false);
    expect(compareServerViews(inputs).servers).toEqual([]);
  });

  it.each<[string, Tell]>([
    ['all are servers', () => ({})],
    ['one is a server', (_, i) => (i > 0 ? { isClient: true } : {})],
    [
      'none reports its role',
      () => ({ nodeId: undefined, members: undefined }),
    ],
  ])('count as servers if %s', (_, tell) => {
    expect(assessApp(possibleClients(tell), 1).kind).toBe('consul');
  });

  it('are clients by their own answer, whatever the template says', () => {
    const inputs = possibleClients(asClient);
    delete inputs.statefulSet.app.consul!.mayBeClient;
    expect(assessApp(inputs, 1).kind).toBe('other');
  });

  it('are servers if a new template revision says so', () => {
    const inputs = possibleClients(asClient);
    delete inputs.statefulSet.app.consul!.mayBeClient;
    inputs.statefulSet.status.updateRevision = 'next';
    expect(assessApp(inputs, 1).kind).toBe('consul');
  });
});
