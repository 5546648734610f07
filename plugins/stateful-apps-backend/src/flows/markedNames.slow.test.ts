import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  LABEL_HELD,
  parseConsulInput,
} from '@stateful-apps/backstage-plugin-common';
import {
  ALL_OPERATIONS,
  OPERATIONS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { approvalOf } from '../__testUtils__/approvalOf';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';
import { RepairGatewayClient } from '../gateway/RepairGatewayClient';

jest.setTimeout(600_000);

const APP = '/apps/{cluster}/{namespace}/{name}';
const read = path => readFileSync(join(__dirname, path));

const SNAPSHOT = read(
  '../consulBackups/archive/__fixtures__/consul-1.14.11.tgz',
);

/** The keys of this test, and a token, a policy, a lock and an address of the uploaded snapshot. */
const MARKED =
  /.{0,120}(marked\/|marked"|77e82982|read-app|lock2|192\.0\.2\.1).{0,40}/g;

/** Every route that answers a GET and ends. The streams send the same views. */
const ROUTES = Object.entries<object>(
  parse(`${read('../schema/routes.yaml')}`).paths,
)
  .filter(([path, methods]) => 'get' in methods && !path.endsWith('/events'))
  .map(([path]) => path);

let stage: BackupDriver;
beforeAll(async () => {
  stage = await BackupDriver.start({
    data: 'claim',
    snapshots: true,
    chain: { repair: 'admin', useAppSecrets: true },
  });
});
afterAll(() => stage.stop());

const allow = (names: RegExp) => {
  stage.policy = name => ({
    result: names.test(name) ? AuthorizeResult.ALLOW : AuthorizeResult.DENY,
  });
};

beforeEach(() => allow(/./));

const backUp = () =>
  stage.until(async () => {
    const { status, body } = await stage.api('/backups?wait=true', {});
    return status === 202 && body.backupId;
  });

/** The marked names in all that a user with only the read permission gets. */
async function leaks(app = stage.set): Promise<string[]> {
  const ids = [
    ...(await stage.api('/repairs', undefined, { app })).body.repairs,
    ...(await stage.api('/backups', undefined, { app })).body.items,
  ].map(it => it.id);
  const paths = new Set([
    ...ROUTES.flatMap(path => ids.map(id => path.replace('{id}', id))),
    ...Object.keys(OPERATIONS).map(it => `${APP}/repair-plan?repair=${it}`),
    ...ids.map(id => `${APP}/repair-plan?repair=restore&backup=${id}`),
  ]);
  allow(/app\.read$/);
  const texts = [JSON.stringify(stage.notifications)];
  for (const path of paths) {
    const url =
      stage.backends[0].url + path.replace(APP, `/apps/practice/course/${app}`);
    texts.push(await stage.during(fetch(url).then(it => it.text())));
  }
  allow(/./);
  expect(texts.join()).toContain('"approvedBy"');
  return texts.join().match(MARKED) ?? [];
}

/** Calls `hook` after each of the gateway's commands and uploads. */
function after(method: 'run' | 'load', hook: (argument: any) => unknown) {
  const real: Function = RepairGatewayClient.prototype[method];
  return jest
    .spyOn(RepairGatewayClient.prototype, method)
    .mockImplementation(async function spy(this: unknown, ...args: any[]) {
      const result = await real.apply(this, args);
      await hook(args[1]);
      return result;
    });
}

const write = (key: string) =>
  stage.ask(`${stage.set}-0`, `/v1/kv/${key}`, `${stage.now()}`);

async function restoreKey(backup: string, key: string) {
  const query = `repair=restore&backup=${backup}&key=${key}`;
  const request = { repair: 'restore', backup, keys: [key] } as const;
  const { id } = await stage.until(async () => {
    const { body: plan } = await stage.api(`/repair-plan?${query}`);
    const approval = approvalOf(plan, {
      request,
      name: stage.set,
      reason: 'A test.',
    });
    const { status, body } = await stage.api('/repairs', approval);
    return status === 202 && body;
  });
  return stage.until(async () => {
    const { body } = await stage.api(`/repairs/${id}`);
    return body.endedAt && body;
  }, 3_600_000);
}

it('shows a viewer no name of a key, a token or a service', async () => {
  await stage.put('marked/a', 'old');
  const backup = await backUp();

  // A client writes during each restore.
  let spy = after('load', () => write('marked/late'));
  const whole = await stage.repair({ repair: 'restore', backup });
  spy.mockRestore();
  expect(JSON.stringify(whole.steps)).toContain('marked/late');

  await stage.put('marked/a', 'new');
  spy = after('run', it => it.command === 'write-keys' && write('marked/a'));
  const raced = await stage.repair({
    repair: 'restore',
    backup,
    prefix: 'marked',
  });
  spy.mockRestore();
  expect(raced.why).toContain('differ from the backup again: 1 (marked/a)');
  expectDescribed(`${APP}/repairs/{id}`, 200, raced);

  await stage.put('marked/a', 'newer');
  spy = after('run', ({ command }) => {
    if (command === 'write-keys') throw new Error('Cannot set key "marked/a".');
  });
  const failed = await restoreKey(backup, 'marked/a');
  spy.mockRestore();
  await stage.verdict('OperationUnfinished');
  expect((await stage.api(`/repairs/${failed.id}`)).body.next).toMatchObject([
    { backup, keys: ['marked/a'] },
    { backup: failed.safetyBackup, keys: ['marked/a'] },
  ]);
  expect(await leaks()).toEqual([]);
  await restoreKey(backup, 'marked/a');

  await stage.api(`/backups/${backup}/rehearsals`, {});
  const { body: upload } = await stage.api('/backups/upload', SNAPSHOT);
  const foreign = await stage.repair({ repair: 'restore', backup: upload.id });
  expect(JSON.stringify(foreign)).toMatch(MARKED);
  expect(await leaks()).toEqual([]);
});

it('does not tell a viewer whether a key exists', async () => {
  const query = `repair=restore&backup=${await backUp()}&prefix=absent/`;
  const isRefused = async () =>
    JSON.stringify(await stage.api(`/repair-plan?${query}`)).includes(
      'No key in the backup',
    );
  await stage.until(isRefused);
  allow(/app\.read$/);
  expect(await isRefused()).toBe(false);
});

describe('each operation', () => {
  /** The Consuls with PVCs, without volumes, and from the create action. */
  const [KEPT, PLAIN, CREATED] = ['consul-persistent', 'consul', 'created'];
  const IMAGE = 'hashicorp/consul:1.22';
  let backup: string;

  const get = async (app: string, path = '') =>
    (await stage.api(path, undefined, { app })).body;
  const kubectl = async (words: string) => {
    const result = await stage.during(stage.type(`kubectl -n course ${words}`));
    expect(result).toMatchObject({ code: 0 });
  };
  const kill = (...pods: string[]) =>
    stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
  const otherMember = (matches: (member: any) => boolean) =>
    stage.until(async () => (await get(KEPT)).otherMembers?.find(matches));
  const podOf = (name: string) =>
    stage.world.store.get('pods', 'course', name)!;
  const claimOf = (pod: string) =>
    stage.world.store.get('persistentvolumeclaims', 'course', `data-${pod}`)!;
  const setImage = (image: string) => {
    const containers = [{ name: 'consul', image }];
    const patch = { spec: { template: { spec: { containers } } } };
    return stage.act({ kind: 'patch-set', patch });
  };

  /** Runs an operation to its end. Returns what a viewer has read of it meanwhile. */
  async function operate(app: string, request: object): Promise<string> {
    let answer;
    const { id } = await stage
      .until(async () => {
        answer = (await stage.api('/repair-plan', request, { app })).body;
        if (!answer.steps?.length) return undefined;
        const approval = {
          ...approvalOf(answer, { request, name: app, reason: 'A test.' }),
          acceptsForeignBackup: true,
        };
        answer = (await stage.api('/repairs', approval, { app })).body;
        return answer.state && answer;
      }, 180_000)
      .catch(() => {
        const refusal = answer.guards?.filter(it => it.outcome !== 'pass');
        throw new Error(JSON.stringify(refusal ?? answer));
      });
    allow(/app\.read$/);
    const seen: object[] = [];
    const { state, why } = await stage.until(async () => {
      await stage.pass(2_000, 250);
      const run = await get(app, `/repairs/${id}`);
      seen.push(run, await get(app));
      return run.endedAt && run;
    });
    allow(/./);
    expect({ state, why }).toEqual({ state: 'done', why });
    expect(seen.some(it => 'verdict' in it)).toBe(true);
    return JSON.stringify(seen);
  }

  beforeAll(async () => {
    allow(/./);
    const { body: upload } = await stage.api('/backups/upload', SNAPSHOT);
    await operate(KEPT, { repair: 'restore', backup: upload.id });
    await stage.put('marked/a', 'kept');
    backup = await backUp();
    const request = parseConsulInput({
      cluster: 'practice',
      namespace: 'course',
      name: CREATED,
      image: IMAGE,
      servers: 1,
      tls: true,
      acls: false,
    });
    await stage.api('/../../../../create', request);
    await operate(CREATED, { repair: 'restore', backup });
  });

  const DO_NOT_APPLY = {
    'copy-snapshot': 'It refuses Consul, whose backups are rehearsed instead.',
    'delete-copy': 'No Consul has a copy.',
    'restore-volumes': 'Consul is never restored from volume snapshots.',
  };

  /** In order. Each causes the fault that its operation needs, and returns the parameters. */
  const RUNS: Array<[string, string, (() => unknown)?]> = [
    ['restore', PLAIN, () => ({ backup })],
    ['quorum', PLAIN, () => kill('consul-1', 'consul-2')],
    ['restart-pod', PLAIN, () => ({ ordinal: 1 })],

    ['set-schedule', CREATED, () => ({ schedule: '@daily' })],
    ['renew-certificate', CREATED],
    ['restart', CREATED],
    ['upgrade', CREATED, () => ({ image: `${IMAGE}.5` })],
    ['roll-back', CREATED],
    [
      'update',
      CREATED,
      () => ({ settings: { resources: { limits: { memory: '1Gi' } } } }),
    ],

    ['snapshot-volumes', KEPT, () => ({ name: 'first' })],
    ['delete-snapshot', KEPT, () => ({ snapshot: 'first' })],
    ['expand-volumes', KEPT, () => ({ size: '2Gi' })],
    [
      'refresh-volume',
      KEPT,
      async () => {
        const { quorum } = await get(KEPT);
        return { ordinal: quorum.leader === `${KEPT}-1` ? 2 : 1 };
      },
    ],
    [
      'rescue-claim',
      KEPT,
      async () => {
        await stage.act({ kind: 'delete-claims', pods: [`${KEPT}-1`] });
        return { claim: `data-${KEPT}-1` };
      },
    ],
    [
      'recreate-claim',
      KEPT,
      async () => {
        const { store } = stage.world;
        const { volumeName } = claimOf(`${KEPT}-1`).spec;
        store.delete('persistentvolumes', undefined, volumeName);
        store.update('persistentvolumes', undefined, volumeName, draft => {
          draft.metadata.finalizers = [];
        });
        await kill(`${KEPT}-1`);
        return { ordinal: 1 };
      },
    ],
    [
      'force-leave',
      KEPT,
      async () => {
        await kubectl(
          `run client --image=${IMAGE} --restart=Never -- consul agent -data-dir=/consul/data -retry-join=${podOf(`${KEPT}-0`).status.podIP} '-hcl=leave_on_terminate = false'`,
        );
        await otherMember(it => it.name === 'client');
        await kill('client');
        return { member: 'client' };
      },
    ],
    [
      'remove-peer',
      KEPT,
      async () => {
        await kubectl(
          `exec ${KEPT}-0 -- consul operator autopilot set-config -cleanup-dead-servers=false`,
        );
        await stage.act({ kind: 'delete-claims', pods: [`${KEPT}-2`] });
        await kill(`${KEPT}-2`);
        const { nodeId } = await otherMember(it => it.voter);
        return { nodeId };
      },
    ],
    [
      'finish',
      KEPT,
      () =>
        void stage.world.store.update('services', 'course', KEPT, draft => {
          draft.spec.selector[LABEL_HELD] = 'true';
        }),
    ],
    [
      'free-rollout',
      KEPT,
      async () => {
        const { image } = podOf(`${KEPT}-0`).spec.containers[0];
        await setImage('hashicorp/consul:none');
        await stage.pass(45_000, 250);
        await setImage(image);
      },
    ],
    ['scale', KEPT, () => ({ replicas: 2 })],
    ['delete-claim', KEPT, () => ({ claim: `data-${KEPT}-2` })],

    [
      'release-pod',
      PLAIN,
      async () => {
        const node = podOf('consul-2').spec.nodeName;
        const { uid } = podOf('consul-2').metadata;
        await stage.act({ kind: 'node', node, verb: 'power-cut' });
        await stage.until(async () => {
          await stage.pass(10_000, 500);
          return podOf('consul-2').metadata.deletionTimestamp;
        });
        const request = { repair: 'release-pod', ordinal: 2 };
        const [, name, words] = await stage.until(async () => {
          const plan = await stage.api('/repair-plan', request, { app: PLAIN });
          const commands = plan.body.guards?.map(it => it.command).join('\n');
          return / --overwrite (\S+)='(.* by )'"\$who"/.exec(commands);
        });
        stage.world.store.update('statefulsets', 'course', PLAIN, draft => {
          draft.metadata.annotations![name] = `${words}anna`;
        });
        // Another host replaces the lost one.
        const { clock, store, machines } = stage.world;
        const replace = () =>
          store.get('pods', 'course', 'consul-2')?.metadata.uid === uid
            ? void clock.after(1_000, replace)
            : machines!.start(node);
        replace();
        return request;
      },
    ],
    ['add-storage', PLAIN, () => ({ size: '1Gi' })],
    [
      'form-cluster',
      PLAIN,
      async () => {
        stage.world.store.update('statefulsets', 'course', PLAIN, draft => {
          draft.spec.replicas = 1;
        });
        const pods = ['consul-0', 'consul-1', 'consul-2'];
        await stage.act({ kind: 'delete-claims', pods });
        await kill(...pods);
      },
    ],
  ];

  it('is run, or does not apply to Consul', () => {
    const covered = [...RUNS.map(it => it[0]), ...Object.keys(DO_NOT_APPLY)];
    expect(covered.sort()).toEqual(Object.keys(ALL_OPERATIONS).sort());
  });

  it.each(RUNS)('%s on %s shows a viewer no name', async (...run) => {
    const [repair, app, prepare] = run;
    const request = { repair, ...((await prepare?.()) as object) };
    expect((await operate(app, request)).match(MARKED)).toBeNull();
  });

  it.each([KEPT, PLAIN, CREATED])('leaves no name on %s', async app => {
    expect(await leaks(app)).toEqual([]);
  });
});
