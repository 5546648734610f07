import { mockServices } from '@backstage/backend-test-utils';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import request from 'supertest';
import { consulRequest } from '../__testUtils__/createRequests';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { OutputRecorder } from '../__testUtils__/OutputRecorder';
import { BACKUP_KEY, startChain } from '../__testUtils__/startChain';

// Real HTTP and TLS all the way to the servers, which run in this process.
jest.setTimeout(180_000);

const APP = '/apps/practice/course/safe';
/** Servers that start together retry their join after 30 s. */
const COMES_UP_MS = 90_000;

describe('a created Consul cluster with TLS and ACLs', () => {
  const told = new OutputRecorder();
  let folder: string;
  let database: Awaited<ReturnType<typeof openFileDatabase>>;
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  const write = (name: 'token' | 'repairToken' | 'ca.crt', text: string) =>
    writeFile(join(folder, name), text);

  function secret(name: string, key: string): string {
    const { data } = cluster.store.get('secrets', 'course', name)!;
    return Buffer.from(data[key], 'base64').toString();
  }

  async function get(path = ''): Promise<{ status: number; body: any }> {
    const { status, body } = await request(chain.url).get(`${APP}${path}`);
    told.tell(body);
    return { status, body };
  }

  /** Waits until the status message matches. */
  async function verdict(words: RegExp): Promise<AppView> {
    for (;;) {
      const { status, body } = await get();
      if (status === 200 && words.test(body.verdict.sentence)) return body;
      await new Promise(resolve => setTimeout(resolve, 50));
    }
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'consul-access-'));
    // Start in the past, so the cluster's time equals ours after startup. Pods
    // that become ready in our future would not count as available yet.
    cluster = await startPracticeCluster({ now: Date.now() - COMES_UP_MS });
    // Repairs require a persistent database.
    database = await openFileDatabase();
    const { knex } = database;
    chain = await startChain(cluster, {
      features: [
        mockServices.database.factory({ knex, migrations: { skip: false } }),
        ...told.services(),
      ],
      consul: [
        {
          namespace: 'course',
          name: 'safe',
          tokenFile: join(folder, 'token'),
          repairTokenFile: join(folder, 'repairToken'),
          caFile: join(folder, 'ca.crt'),
        },
      ],
    });
    const asked = consulRequest();
    const ref = { cluster: 'practice', namespace: 'course', name: 'safe' };
    const { body } = await request(chain.url)
      .post('/create')
      .send({ ...asked, ref });
    if (body.outcome !== 'done') throw new Error(JSON.stringify(body));
    cluster.advance(COMES_UP_MS);
  });

  afterAll(async () => {
    await chain.stop();
    await cluster.close();
    await database.close();
    await rm(folder, { recursive: true });
  });

  it('gets a complete status with a read token', async () => {
    await write('ca.crt', secret('safe-tls', 'ca.crt'));
    await write('token', secret('safe-acl', 'token'));
    const view = await verdict(/^Healthy\./);
    expect(view.quorum).toMatchObject({ voters: 3, canLose: 1 });
    expect(view.identities.map(({ member }) => member?.voter)).toEqual([
      true,
      true,
      true,
    ]);
  });

  it('reports a revoked token or the wrong CA', async () => {
    await write('token', '00000000-0000-0000-0000-000000000000');
    const revoked = await verdict(/does not recognize the token/);
    expect(revoked.verdict.state).toBe('unknown');
    await write('ca.crt', rootCertificates[0]);
    const strange = await verdict(/not signed by a trusted CA/);
    expect(strange.verdict.state).toBe('unknown');
    // The leader can be queried without a token.
    expect(strange.quorum?.leader).toMatch(/^safe-\d$/);
  });

  it('is not reported healthy without a token, but shows what needs none', async () => {
    await rm(join(folder, 'token'));
    const view = await verdict(/Quorum unknown: .*Cannot read a file/);
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      sentence: expect.stringMatching(
        /safe-\d is the leader; 3 servers are in Raft/,
      ),
    });
  });

  it('is repaired with a sufficient token, and no repair starts with a weaker one', async () => {
    await write('ca.crt', secret('safe-tls', 'ca.crt'));
    await write('token', secret('safe-acl', 'token'));
    const { identities } = await verdict(/^Healthy\./);
    const { ordinal } = identities.find(it => it.member?.raft === 'leader')!;
    const repair = { repair: 'restart-pod', ordinal } as const;
    /**
     * Waits for the plan that includes the leader's own probe: the leadership
     * transfer is what calls Consul.
     */
    const planned = async () => {
      for (;;) {
        const { body: plan } = await get(
          `/repair-plan?repair=restart-pod&ordinal=${ordinal}`,
        );
        if (plan.steps[0]?.action.type === 'transfer-leader') return plan;
        await new Promise(resolve => setTimeout(resolve, 50));
      }
    };
    /** Like the dialog, reloads the plan if its basis has changed. */
    const begin = async () => {
      for (;;) {
        const plan = await planned();
        const answer = await request(chain.url)
          .post(`${APP}/repairs`)
          .send({
            ...{ request: repair, planId: plan.id, expiresAt: plan.expiresAt },
            ...{ name: 'safe', acceptsLoss: true, reason: 'It has to be.' },
          });
        told.tell(answer.body);
        const message = answer.body.error?.message ?? '';
        if (!/plan for .* has changed/.test(message)) return answer;
      }
    };
    await write('repairToken', '00000000-0000-0000-0000-000000000000');
    const refused = await begin();
    expect(refused.status).toBe(409);
    expect(refused.body.error.message).toMatch(
      /token .* was refused: .*ACL not found.* Nothing was changed/,
    );
    await write('repairToken', secret('safe-acl', 'token'));
    const { body } = await begin();
    let run = body;
    while (run.state === 'running' && !run.steps[0].outcome) {
      await new Promise(resolve => setTimeout(resolve, 50));
      run = (await get(`/repairs/${body.id}`)).body;
    }
    expect(run.steps[0]).toMatchObject({
      outcome: 'done',
      notes: [{ text: expect.stringMatching(/transferred leadership/) }],
    });
  });

  it('has not leaked or stored its read and repair tokens', async () => {
    await get('/timeline');
    const secrets = [
      secret('safe-acl', 'token'),
      JSON.parse(secret('safe-gossip', 'gossip.json')).encrypt,
      BACKUP_KEY,
      ...Object.values(cluster.tokens),
    ];
    expect(await told.findSecrets(database.knex, secrets)).toEqual([]);
  });
});
