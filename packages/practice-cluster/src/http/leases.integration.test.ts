import { startTestCluster, TestCluster } from './testing/startTestCluster';

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/course/leases';
const LEASE = `${LEASES}/repair`;
const MERGE = 'application/merge-patch+json';

/** The messages of a real Kubernetes 1.34 cluster, for the `repair` user. */
describe('leases', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
  });
  afterEach(() => cluster.close());

  const create = (spec: object) =>
    cluster.ask('POST', LEASES, {
      body: { metadata: { name: 'repair' }, spec },
      as: 'repair',
    });
  const patch = (body: object) =>
    cluster.ask('PATCH', LEASE, { body, type: MERGE, as: 'repair' });

  it('let one of two take over, and tell the other that it came too late', async () => {
    const made = await create({
      holderIdentity: 'one',
      leaseDurationSeconds: 15,
      renewTime: '2026-01-01T00:00:00.123000Z',
    });
    expect(made.status).toBe(201);
    const { resourceVersion, uid } = made.body.metadata;
    const take = (holderIdentity: string) =>
      patch({ metadata: { resourceVersion }, spec: { holderIdentity } });
    const answers = await Promise.all([take('two'), take('three')]);
    expect(answers.map(({ status }) => status).sort()).toEqual([200, 409]);
    expect(answers.find(({ status }) => status === 409)?.body.message).toBe(
      'Operation cannot be fulfilled on leases.coordination.k8s.io "repair": the object has been modified; please apply your changes to the latest version and try again',
    );
    const other = await patch({ metadata: { uid: `${uid}0` } });
    expect(other.status).toBe(422);
    expect(other.body.message).toContain('metadata.uid: Invalid value');
    const deleted = await cluster.ask('DELETE', LEASE, {
      body: { preconditions: { resourceVersion } },
    });
    expect(deleted.status).toBe(409);
    expect((await create({ holderIdentity: 'four' })).body.reason).toBe(
      'AlreadyExists',
    );
  });

  it('are strict with their instants and numbers', async () => {
    const renewTime = '2026-01-01T00:00:00.123Z';
    expect((await create({ renewTime })).body.message).toBe(
      'Lease in version "v1" cannot be handled as a Lease: parsing time "2026-01-01T00:00:00.123Z" as "2006-01-02T15:04:05.000000Z07:00": cannot parse ".123Z" as ".000000"',
    );
    const numbers = { leaseDurationSeconds: 0, leaseTransitions: -1 };
    expect((await create(numbers)).body.message).toBe(
      'Lease.coordination.k8s.io "repair" is invalid: [spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0, spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0]',
    );
  });
});
