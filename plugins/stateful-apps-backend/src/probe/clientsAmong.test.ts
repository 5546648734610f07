import {
  ConsulMemberFacts,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ManualClock } from '../__testUtils__/ManualClock';
import { MemberProber } from './MemberProber';
import { ViewerTracker } from './ViewerTracker';

describe('MemberProber.clientsAmong', () => {
  it.each<[string, Partial<ConsulMemberFacts>, string[]]>([
    ['a client at its address', {}, ['uid']],
    ['a server', { role: 'server' }, []],
    ['another agent on the same host', { name: 'node-1' }, []],
    ['a namesake elsewhere', { address: '10.0.0.2' }, []],
    ['a failed client', { status: 'failed' }, []],
  ])('of a pod where gossip has %s', async (_, change, expected) => {
    const clock = new ManualClock();
    const member: ConsulMemberFacts = {
      name: 'app-0',
      address: '10.0.0.1',
      port: 8301,
      role: 'client',
      status: 'alive',
      ...change,
    };
    const prober = new MemberProber({
      clock,
      viewers: new ViewerTracker(clock),
      ask: async ({ podUid }) => ({
        kind: 'consul',
        podUid,
        at: '',
        errors: [],
        members: [member],
      }),
      onProbe: () => {},
      onError: () => {},
    });
    const ref = { cluster: 'one', namespace: 'course', name: 'consul' };
    const endpoint = {
      container: 'consul',
      scheme: 'http',
      port: 8500,
    } as const;
    prober.setTargets(ref, [
      { ref, kind: 'consul', pod: 'consul-0', podUid: 'server', endpoint },
    ]);
    await clock.advance(1);
    const pod = { uid: 'uid', name: 'app-0', podIP: '10.0.0.1' } as PodFacts;
    expect(prober.clientsAmong([pod])).toEqual(expected);
    prober.stop();
  });
});
