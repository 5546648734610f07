import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { probeClusterId } from './probeClusterId';

const TARGET: any = {
  ref: { cluster: 'one', namespace: 'course', name: 'consul' },
  pod: 'consul-0',
  podUid: 'uid-0',
  endpoint: { scheme: 'http', port: 8500 },
};
const ID = '6b1e8c0e-2f4b-5d0b-8a53-0f6f3c1d7a19.consul';
const respond = (status: number, body: string) => async () => ({
  status,
  body: Buffer.from(body),
});

let gateway: FakeGateway;
let known: object;
let seconds: number;

/** Probes ten seconds after the last time, and returns the ID. */
async function probe(facts = {}): Promise<string | undefined> {
  seconds += 10;
  const found = await probeClusterId(
    gateway,
    TARGET,
    {
      kind: 'consul',
      podUid: 'uid-0',
      at: new Date(seconds * 1000).toISOString(),
      leader: '10.0.0.1:8300',
      raft: { state: 'Follower', term: 2, lastLogIndex: seconds },
      errors: [],
      ...facts,
    },
    known,
    new AbortController().signal,
  );
  known = found;
  return found.clusterId;
}

async function requestsInAnHour(): Promise<number> {
  const before = gateway.asked.length;
  for (let turn = 0; turn < 360; turn++) await probe();
  return gateway.asked.length - before;
}

beforeEach(() => {
  gateway = new FakeGateway();
  gateway.members = respond(200, JSON.stringify({ TrustDomain: ID }));
  known = {};
  seconds = 0;
});

it('asks once in a steady app, in a request of its own', async () => {
  expect(await requestsInAnHour()).toBe(1);
  expect(await probe()).toBe(ID);
  expect(gateway.asked[0].operations).toEqual(['consul-ca-roots']);
});

it.each([
  ['another leader', { leader: '10.0.0.2:8300' }],
  ['a snapshot', { raft: { term: 2, snapshotIndex: 7 } }],
  ['other peers', { raft: { term: 2, servers: [{ nodeId: 'new' }] } }],
])('asks again after %s, and forgets the old ID', async (_, facts) => {
  await probe();
  gateway.members = respond(500, 'CA has not finished initializing');
  expect(await probe(facts)).toBeUndefined();
  gateway.members = respond(200, '{"TrustDomain":"other.consul"}');
  expect(await probe(facts)).toBe('other.consul');
});

it.each([
  ['without a leader', { leader: '' }],
  ['in a secondary datacenter', { primaryDatacenter: 'dc1' }],
])('does not ask %s', async (_, facts) => {
  expect(await probe(facts)).toBeUndefined();
  expect(gateway.asked).toEqual([]);
});

it.each([
  [
    'a disabled service mesh',
    respond(500, 'Connect must be enabled in order to use this endpoint'),
  ],
  ['a Consul without the endpoint', respond(404, '')],
])('does not repeat the request to %s', async (_, members) => {
  gateway.members = members;
  expect(await requestsInAnHour()).toBe(1);
});

it('retries another failure ever less often', async () => {
  gateway.members = respond(200, '{"TrustDomain":""}');
  expect(await requestsInAnHour()).toBeLessThan(15);
  expect(await requestsInAnHour()).toBe(1);
});
