import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import request from 'supertest';
import { startChain } from '../../__testUtils__/startChain';

jest.setTimeout(60_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'shop' };
let cluster: PracticeCluster;

beforeAll(async () => {
  cluster = await startPracticeCluster();
});

afterAll(() => cluster.close());

it.each([
  [{ useAppSecrets: true }, []],
  [{ useAppSecrets: true, probe: 'read' }, [/port-forwarding/]],
  [{}, [/no ACL token/]],
] as const)(
  'a default Consul under %j is refused for %s, and an open one is not',
  async (options, problems) => {
    const chain = await startChain(cluster, options);
    const refusals = async (input: object) => {
      const { body } = await request(chain.url)
        .post('/create/preflight')
        .send(parseConsulInput({ ...ref, ...input }));
      return body.findings.filter(it => it.level === 'refusal');
    };
    try {
      expect(await refusals({})).toMatchObject(
        problems.map(it => ({ sentence: expect.stringMatching(it) })),
      );
      expect(await refusals({ tls: false, acls: false })).toEqual([]);
    } finally {
      await chain.stop();
    }
  },
);
