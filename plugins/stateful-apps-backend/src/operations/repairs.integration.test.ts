import { mockCredentials } from '@backstage/backend-test-utils';
import {
  RepairApproval,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { onEmptyDir, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import request from 'supertest';
import { approvedRun } from '../__testUtils__/approvedRun';
import { expectDescribed } from '../__testUtils__/openApi';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { startRepairs } from '../__testUtils__/startRepairs';

const REPAIRS = '/apps/{cluster}/{namespace}/{name}/repairs';
const BACKUP = `${REPAIRS}/{id}/backups/{file}`;
const LATER = '2026-11-22T14:45:00.000Z';

jest.setTimeout(60_000);

describe('the repair API', () => {
  let database: Awaited<ReturnType<typeof openFileDatabase>>;
  let app: Awaited<ReturnType<typeof startRepairs>>;

  beforeEach(async () => {
    database = await openFileDatabase();
    app = await startRepairs(database);
  });

  afterEach(async () => {
    await app.stop();
    await database.close();
  });

  async function approval(
    changes: Partial<RepairApproval> = {},
  ): Promise<RepairApproval> {
    const { body } = await request(app.url).get('/repair-plan');
    return {
      request: { repair: 'quorum' },
      planId: body.id,
      expiresAt: body.expiresAt,
      name: 'consul',
      acceptsLoss: true,
      reason: 'Two nodes burned down.',
      ...changes,
    };
  }

  async function approve(changes: Partial<RepairApproval> = {}) {
    const answer = await request(app.url)
      .post('/repairs')
      .send(await approval(changes));
    expectDescribed(`POST ${REPAIRS}`, answer.status, answer.body);
    return answer;
  }

  it('starts an approved plan and reports its progress', async () => {
    const { status, body } = await approve();
    expect(status).toBe(202);
    expect(body).toMatchObject({
      state: 'running',
      approvedBy: 'user:default/mock',
      reason: 'Two nodes burned down.',
      isCancelled: false,
    });
    expect(body.steps).toHaveLength(body.plan.steps.length);
    const one = await request(app.url).get(`/repairs/${body.id}`);
    expectDescribed(`${REPAIRS}/{id}`, one.status, one.body);
    expect(one.body).toEqual(body);
    const all = await request(app.url).get('/repairs');
    expectDescribed(REPAIRS, all.status, all.body);
    expect(all.body).toEqual({ repairs: [body] });
  });

  it('pages through all repairs, also those of the same instant', async () => {
    const run = approvedRun(quorumLostInputs(), { state: 'done' });
    const ids = Array.from({ length: 40 }, () => randomUUID()).sort();
    for (const id of ids) await app.journal.add({ ...run, id });
    const get = (cursor?: string) =>
      request(app.url).get('/repairs').query({ cursor });
    const { body: first } = await get();
    expectDescribed(REPAIRS, 200, first);
    await app.journal.add({ ...run, approvedAt: LATER });
    const { body: last } = await get(first.nextCursor);
    expect([...first.repairs, ...last.repairs].map(it => it.id)).toEqual(
      ids.reverse(),
    );
    expect(last.nextCursor).toBeUndefined();
    for (const bad of ['x', randomUUID()])
      expect((await get(bad)).status).toBe(400);
  });

  it('records a cancellation', async () => {
    const { body } = await approve();
    const path = `/repairs/${body.id}/cancel`;
    const cancelled = await request(app.url).post(path);
    const { status } = cancelled;
    expectDescribed(`POST ${REPAIRS}/{id}/cancel`, status, cancelled.body);
    expect(cancelled.body).toEqual({ ...body, isCancelled: true });
  });

  it('blames nobody for the cancellation of a task', async () => {
    const { body } = await approve();
    const token = mockCredentials.user.token('user:default/ada', {
      actor: { subject: 'plugin:scaffolder' },
    });
    const cancelled = await request(app.url)
      .post(`/repairs/${body.id}/cancel`)
      .auth(token, { type: 'bearer' });
    expect(cancelled.body).toMatchObject({
      isCancelled: true,
      isTaskCancelled: true,
    });
    expect(app.audited.at(-1)).toEqual({
      actionType: 'task-cancelled',
      app: body.ref,
      repair: body.id,
    });
  });

  it('starts one repair for a repeated approval', async () => {
    const body = await approval({ id: randomUUID() });
    const send = () => request(app.url).post('/repairs').send(body);
    const answers = await Promise.all(Array.from({ length: 20 }, send));
    for (const { status, body: run } of answers) {
      expect({ status, id: run.id }).toEqual({ status: 202, id: body.id });
    }
    const [seen] = await app.journal.open();
    const hold = (await app.journal.take(seen, 'one'))!;
    const end = { state: 'done', why: 'Done.', endedAt: LATER } as const;
    await app.journal.end(hold, end);
    // The plan has changed since.
    app.see(onEmptyDir(quorumLostInputs()));
    const late = await send();
    expect(late.status).toBe(202);
    expect(late.body).toMatchObject({ id: body.id, ...end });
    const { repairs } = (await request(app.url).get('/repairs')).body;
    expect(repairs).toEqual([late.body]);
  });

  it.each<[string, (run: RepairRun) => Partial<RepairRun>]>([
    ['of another user', () => ({ approvedBy: 'user:default/ada' })],
    ['of another app', ({ ref }) => ({ ref: { ...ref, name: 'other' } })],
    [
      'of another plan',
      ({ plan }) => ({ plan: { ...plan, steps: plan.steps.slice(1) } }),
    ],
  ])(
    'does not return a repair %s to a caller who sends its ID',
    async (_, change) => {
      const approvedBy = 'user:default/mock';
      const run = approvedRun(quorumLostInputs(), { approvedBy });
      await app.journal.add({ ...run, ...change(run) });
      const { status, body } = await approve({ id: run.id });
      expect(status).toBe(409);
      expect(body.error).toEqual({
        name: 'ConflictError',
        message: expect.stringMatching(
          /^Another approval already has the ID .* new ID/,
        ),
      });
    },
  );

  it.each<[string, Partial<RepairApproval>, RegExp]>([
    ['an id that is no UUID', { id: 'one' }, /id: must be a UUID/],
    ['another name', { name: 'consul-2' }, /Type consul\./],
    [
      'a loss that nobody accepts',
      { acceptsLoss: false },
      /Accept the data loss/,
    ],
    ['no reason', { reason: ' ' }, /reason: must give a reason/],
    ['a reason of two lines', { reason: 'one\ntwo' }, /reason: must be one/],
    ['an overlong reason', { reason: 'x'.repeat(501) }, /reason/],
    ['no plan', { planId: 'latest' }, /planId/],
  ])('refuses an approval with %s', async (_, changes, message) => {
    const { status, body } = await approve(changes);
    expect(status).toBe(400);
    expect(body.error.message).toMatch(message);
    const { repairs } = (await request(app.url).get('/repairs')).body;
    expect(repairs).toEqual([]);
  });

  it('refuses an approval that does not accept a stale survivor', async () => {
    const highest = { lastTerm: 3, lastIndex: 50, nodeId: 'lost', ordinal: 1 };
    const inputs = quorumLostInputs();
    const raft = { highest: { ...highest, at: inputs.now }, servers: [] };
    app.see(onEmptyDir({ ...inputs, raft }));
    const { status, body } = await approve();
    expect(status).toBe(400);
    expect(body.error.message).toMatch(/A later leader wrote/);
    const { repairs } = (await request(app.url).get('/repairs')).body;
    expect(repairs).toEqual([]);
    expect((await approve({ acceptsStaleSurvivor: true })).status).toBe(202);
  });

  it('refuses a plan that has changed', async () => {
    const read = await approval();
    app.see(onEmptyDir(quorumLostInputs()));
    const answer = await request(app.url).post('/repairs').send(read);
    expect(answer.status).toBe(409);
    expect(answer.body.error.message).toMatch(/Review it again/);
  });

  it('names the precheck that has blocked a plan since it was read', async () => {
    const read = await approval();
    app.see({ ...quorumLostInputs(), previous: undefined });
    const answer = await request(app.url).post('/repairs').send(read);
    expect(answer.status).toBe(409);
    expect(answer.body.error.message).toMatch(
      /has changed.* QuorumLost blocks it: .* confirmed after 30 s/,
    );
  });

  it('refuses an expired plan', async () => {
    const answer = await approve({ expiresAt: '2026-01-01T00:00:00Z' });
    expect(answer.status).toBe(409);
    expect(answer.body.error.message).toMatch(/has expired\. Review it again/);
  });

  it('refuses an expiry later than any plan can have', async () => {
    const answer = await approve({ expiresAt: '2026-11-22T14:54:00Z' });
    expect(answer.status).toBe(409);
    expect(answer.body.error.message).toMatch(
      /until .* Request the plan again/,
    );
  });

  it('accepts a plan from a replica whose clock is a few minutes ahead', async () => {
    const { status } = await approve({ expiresAt: '2026-11-22T14:52:00Z' });
    expect(status).toBe(202);
  });

  it('starts nothing without the RBAC permissions to finish it', async () => {
    app.forbidden.add('create leases');
    const answer = await approve();
    expect(answer.status).toBe(409);
    expect(answer.body.error.message).toMatch(
      /cannot create leases in namespace .*repair.yaml.* Nothing was changed/,
    );
    const { repairs } = (await request(app.url).get('/repairs')).body;
    expect(repairs).toEqual([]);
  });

  it("accepts a role that is limited to the app's pods", async () => {
    app.forbidden.add('create pods/exec *');
    expect((await approve()).status).toBe(202);
  });

  it('starts one of fifty concurrent requests, and names that repair to the others', async () => {
    const body = await approval();
    const answers = await Promise.all(
      Array.from({ length: 50 }, () =>
        request(app.url).post('/repairs').send(body),
      ),
    );
    const [first, ...more] = answers.filter(it => it.status === 202);
    expect(more).toEqual([]);
    const { id, approvedBy, approvedAt, ref } = first.body;
    const { cluster, namespace, name } = ref;
    const page = `/stateful-apps/${cluster}/${namespace}/${name}?repair=${id}`;
    for (const answer of answers.filter(it => it !== first)) {
      expect(answer.status).toBe(409);
      expectDescribed(`POST ${REPAIRS}`, answer.status, answer.body);
      const { message, repair } = answer.body.error;
      expect(message).toContain(`${approvedBy} approved repair ${id}`);
      expect(repair).toEqual({ id, approvedBy, approvedAt, page });
    }
  });

  it('reports saved data that can no longer be read', async () => {
    const { body } = await approve();
    const [seen] = await app.journal.open();
    const hold = (await app.journal.take(seen, 'one'))!;
    await app.backups.save(
      hold,
      'consul-0.snap',
      Readable.from([Buffer.from('all keys')]),
    );
    await database.knex('repair_backup_chunks').update({ bytes: 'else' });
    const { status, body: said } = await request(app.url).get(
      `/repairs/${body.id}/backups/consul-0.snap`,
    );
    expect(status).toBe(500);
    expect(said.error.message).toMatch(/backupKey/);
  });

  it('returns saved files and lists them', async () => {
    const { body } = await approve();
    const saved = `/repairs/${body.id}/backups`;
    const nothing = await request(app.url).get(`${saved}/consul-0.snap`);
    expectDescribed(BACKUP, nothing.status, nothing.body);
    expect(nothing.body.error.message).toMatch(/has no saved files/);
    const [seen] = await app.journal.open();
    const hold = (await app.journal.take(seen, 'one'))!;
    const content = Buffer.alloc(1_000_000, 'all keys ');
    const bytes = Readable.from([content]);
    const kept = await app.backups.save(hold, 'consul-0.snap', bytes);
    const list = await request(app.url).get(saved);
    expectDescribed(`${REPAIRS}/{id}/backups`, list.status, list.body);
    expect(list.body).toEqual({ backups: [kept] });
    const found = await request(app.url)
      .get(`${saved}/consul-0.snap`)
      .responseType('blob');
    expect(found.status).toBe(200);
    expect(content.equals(found.body)).toBe(true);
    const other = await request(app.url).get(`${saved}/consul-1.snap`);
    expect(other.status).toBe(404);
    expect(other.body.error.message).toMatch(/Its files are: consul-0\.snap/);
  });

  it('does not find a repair under another name', async () => {
    const { body } = await approve();
    const otherDigit = body.id.startsWith('0') ? '1' : '0';
    for (const [path, status] of [
      [`/repairs/${body.id.replace(/^./, 'x')}`, 400],
      [`/repairs/${body.id.replace(/^./, otherDigit)}`, 404],
    ] as const) {
      expect((await request(app.url).get(path)).status).toBe(status);
    }
  });
});
