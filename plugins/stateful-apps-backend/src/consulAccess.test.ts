import { mockServices } from '@backstage/backend-test-utils';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import request from 'supertest';
import { consulRequest } from './__testUtils__/createRequests';
import { openFileDatabase } from './__testUtils__/openFileDatabase';
import { OutputRecorder } from './__testUtils__/OutputRecorder';
import { BACKUP_KEY, startChain } from './__testUtils__/startChain';

// Real HTTP and TLS all the way to the servers, which run in this process.
jest.setTimeout(180_000);

const APP = '/apps/practice/course/safe';
/** Servers that came up at once look for each other again after 30 s. */
const COMES_UP_MS = 90_000;

describe('a Consul cluster that was created here, with TLS and access control', () => {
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

  /** Waits until the verdict says what it should. */
  async function verdict(words: RegExp): Promise<AppView> {
    for (;;) {
      const { status, body } = await get();
      if (status === 200 && words.test(body.verdict.sentence)) return body;
      await new Promise(resolve => setTimeout(resolve, 50));
    }
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'consul-access-'));
    // Its time is ours once it has come up: pods that get ready in the future
    // count as available when we are there.
    cluster = await startPracticeCluster({ now: Date.now() - COMES_UP_MS });
    // Nothing is repaired with a database that is in memory.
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

  it('gets a whole verdict with a token that may read', async () => {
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

  it('says so when the token is revoked, or the authority is another', async () => {
    await write('token', '00000000-0000-0000-0000-000000000000');
    const revoked = await verdict(/does not know the token/);
    expect(revoked.verdict.state).toBe('unknown');
    await write('ca.crt', secret('safe-tls', 'tls.crt'));
    const strange = await verdict(/not signed by an authority/);
    expect(strange.verdict.state).toBe('unknown');
    // Who leads is told to everybody.
    expect(strange.quorum?.leader).toMatch(/^safe-\d$/);
  });

  it('is not known to be healthy without one, and tells what it tells to everybody', async () => {
    await rm(join(folder, 'token'));
    const view = await verdict(/Quorum unknown: .*cannot be read/);
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      sentence: expect.stringMatching(/safe-\d leads; 3 servers are in raft/),
    });
  });

  it('is repaired with a token that may, and not begun with another', async () => {
    await write('ca.crt', secret('safe-tls', 'ca.crt'));
    await write('token', secret('safe-acl', 'token'));
    const { identities } = await verdict(/^Healthy\./);
    const { ordinal } = identities.find(it => it.member?.raft === 'leader')!;
    const repair = { repair: 'restart-pod', ordinal } as const;
    /** The plan once the leader has answered itself: it has to hand over, for which Consul is asked. */
    const planned = async () => {
      for (;;) {
        const { body: plan } = await get(
          `/repair-plan?repair=restart-pod&ordinal=${ordinal}`,
        );
        if (plan.steps[0]?.action.type === 'transfer-leader') return plan;
        await new Promise(resolve => setTimeout(resolve, 50));
      }
    };
    /** As its dialog has one do: a plan whose ground has changed is read again. */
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
        if (!/another one by now/.test(message)) return answer;
      }
    };
    await write('repairToken', '00000000-0000-0000-0000-000000000000');
    const refused = await begin();
    expect(refused.status).toBe(409);
    expect(refused.body.error.message).toMatch(
      /token .* is refused: .*ACL not found.* Nothing was changed/,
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
      notes: [{ text: expect.stringMatching(/has handed over/) }],
    });
  });

  it('has not told the tokens by which it was asked and repaired, nor kept them', async () => {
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
