import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startCreationService } from '../__testUtils__/startCreationService';

const MEMBERS = '/apps/{cluster}/{namespace}/{name}/consul-members';
const VOTERS = '/apps/{cluster}/{namespace}/{name}/consul-voters';
const OURS = {
  'app.kubernetes.io/managed-by': 'stateful-apps',
  'app.kubernetes.io/instance': 'consul',
};

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('the creation API', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  beforeAll(async () => {
    creator = await startCreationService();
    const { gateway } = creator;
    const image = 'hashicorp/consul:1.22';
    for (const [name, labels] of [
      ['consul', OURS],
      ['theirs', {}],
    ] as const) {
      const set = rawStatefulSet(name, { replicas: 3, image, labels });
      gateway.put('statefulsets', set);
      for (const ordinal of [0, 1, 2]) {
        const ready = ordinal > 0;
        gateway.put('pods', rawPod(name, ordinal, { ready }));
      }
    }
    await creator.plugin.ready('/apps/one/course/consul');
    await creator.plugin.ready('/apps/one/course/theirs');
  });

  afterAll(() => creator.stop());

  const consul = consulRequest();
  const web = nginxRequest();

  it.each<[string, unknown, RegExp]>([
    ['nothing', {}, /ref: Required/],
    ['unknown fields', { ...web, force: true }, /force/],
    [
      'unknown options',
      { ...consul, options: { ...consul.options, privileged: true } },
      /privileged/,
    ],
    ['an even number of servers', consulRequest({ servers: 4 }), /odd/],
    [
      'an invalid size',
      nginxRequest({
        volume: { type: 'claim', size: '10Gb', accessMode: 'ReadWriteOnce' },
      }),
      /Did you mean `10Gi`\?/,
    ],
    [
      'a name of 300 letters',
      { ...web, ref: { ...web.ref, name: 'x'.repeat(300) } },
      /characters; the limit is 52/,
    ],
    [
      'a path as a name',
      { ...web, ref: { ...web.ref, namespace: '../kube-system' } },
      /not a valid namespace name/,
    ],
    [
      'a page with a script',
      nginxRequest({
        html: { source: 'inline', pages: { '0': '<script>x()</script>' } },
      }),
      /script/,
    ],
    [
      'a repository with a password',
      nginxRequest({
        html: {
          source: 'git',
          repository: 'https://anna:pass@git.example/two',
          image: 'alpine/git',
        },
      }),
      /user or password/,
    ],
    [
      'an image of 600 letters',
      nginxRequest({ image: 'x'.repeat(600) }),
      /options\.image: /,
    ],
    [
      'requests above their limits',
      nginxRequest({
        resources: { requests: { cpu: '2' }, limits: { cpu: '1' } },
      }),
      /exceeds the limit/,
    ],
  ])('refuses %s and names the problem', async (_, body, why) => {
    for (const send of [creator.create, creator.preflight]) {
      const { status, body: answer } = await send(body as object);
      expect(status).toBe(400);
      expect(answer.error.message).toMatch(why);
      expect(answer.error.message).not.toMatch(/anna:pass/);
    }
    expect(creator.cluster.writes).toEqual([]);
  });

  it('accepts only JSON of at most 1 MB', async () => {
    const { url } = creator.plugin;
    const pages = { '0': 'x'.repeat(1_100_000) };
    const large = await creator.create(
      nginxRequest({ html: { source: 'inline', pages } }),
    );
    expect(large.status).toBe(413);
    const broken = await request(url)
      .post('/create')
      .set('Content-Type', 'application/json')
      .send('{"ref":');
    expect(broken.status).toBe(400);
    // A cross-site form can send this without a CORS preflight.
    const text = await request(url)
      .post('/create')
      .set('Content-Type', 'text/plain')
      .send(JSON.stringify(web));
    expect(text.status).toBe(400);
    expect(creator.cluster.writes).toEqual([]);
  });

  it('refuses an unknown or invalid dry-run parameter', async () => {
    for (const query of ['dryRun=yes', 'dryRun=1', 'dryrun=true']) {
      const { status, body } = await request(creator.plugin.url)
        .post(`/create?${query}`)
        .send(web);
      expect(status).toBe(400);
      expect(body.error.message).toMatch(/dryRun|dryrun/);
    }
    const choices = await creator.remove('web', { deleteClaims: true });
    expect(choices.status).toBe(400);
    expect(choices.body.error.message).toMatch(/deleteSecrets/);
    expect(creator.cluster.writes).toEqual([]);
  });

  describe('consul voters', () => {
    const ask = () =>
      creator.ask('GET', '/apps/one/course/consul/consul-voters', VOTERS);
    const peers = [
      'Node      ID    Address        State     Voter  RaftProtocol',
      'consul-0  id-0  10.0.0.1:8300  leader    true   3',
      'consul-1  id-1  10.0.0.2:8300  follower  false  3',
    ].join('\n');

    it('come from the first pod with valid output', async () => {
      const { cluster } = creator;
      cluster.commands.length = 0;
      cluster.run = async ({ pod }) => ({
        exitCode: 0,
        stdout: pod === 'consul-1' ? 'Node  ID' : peers,
        stderr: '',
      });
      const { body } = await ask();
      expect(body).toEqual({ voters: ['consul-0'], pod: 'consul-2' });
      expect(cluster.commands.map(({ operation }) => operation)).toEqual([
        'consul-raft-peers',
        'consul-raft-peers',
      ]);
    });

    it('are unknown while Raft has no leader', async () => {
      creator.cluster.run = async () => ({
        exitCode: 1,
        stdout: '',
        stderr: 'Error getting peers: 500 (No cluster leader)',
      });
      const { status, body } = await ask();
      expect(status).toBe(503);
      expect(body.error.message).toMatch(/consul-2.*No cluster leader/);
    });
  });

  describe('consul members', () => {
    const ask = (name: string) =>
      creator.ask('GET', `/apps/one/course/${name}/consul-members`, MEMBERS);

    it('are queried only in a ready pod', async () => {
      const { cluster } = creator;
      cluster.commands.length = 0;
      cluster.run = async () => ({
        exitCode: 0,
        stdout: 'Node  Status\nconsul-1\u001b[31m  alive\u202e\n',
        stderr: '',
      });
      const { body } = await ask('consul');
      expect(body).toEqual({
        text: 'Node  Status\nconsul-1  alive[U+202E]',
        pod: 'consul-1',
      });
      expect(cluster.commands).toMatchObject([
        {
          namespace: 'course',
          pod: 'consul-1',
          uid: 'course-consul-1',
          container: 'consul',
          operation: 'consul-members',
        },
      ]);
    });

    it('are queried in the next pod if one does not respond', async () => {
      creator.cluster.run = async ({ pod }) => {
        if (pod === 'consul-1') throw new GatewayError('timeout', 'Too late.');
        return { exitCode: 0, stdout: 'Node', stderr: '' };
      };
      expect((await ask('consul')).body.pod).toBe('consul-2');
    });

    it('fail with the reason if no pod responds', async () => {
      creator.cluster.run = async () => ({
        exitCode: 1,
        stdout: '',
        stderr: 'Error retrieving members: 403 (ACL not found)',
      });
      const { status, body } = await ask('consul');
      expect(status).toBe(503);
      expect(body.error.message).toMatch(/consul-2.*ACL not found/);
    });

    it('are not queried in foreign or non-Consul apps', async () => {
      creator.cluster.commands.length = 0;
      for (const name of ['theirs', 'nothing']) {
        const { status, body } = await ask(name);
        expect(status).toBe(404);
        expect(body.error.message).toMatch(
          /not a Consul cluster that this plugin created/,
        );
      }
      expect(creator.cluster.commands).toEqual([]);
    });
  });
});
