import {
  ANNOTATION_BACKUP_SCHEDULE,
  LABEL_GOSSIP_KEY,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { NOT_PRUNED } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairDriver } from '../__testUtils__/RepairDriver';
import released from './__fixtures__/releasedSets.json';

jest.setTimeout(120_000);

const place = { cluster: 'practice', namespace: 'course' };
const html = {
  source: 'git',
  repository: 'https://github.com/course/two-sites',
};
const kv = (input = {}) => parseConsulInput({ ...place, name: 'kv', ...input });
const sites = (input = {}) =>
  parseNginxInput({ ...place, name: 'sites', html, ...input });

let stage;
afterEach(() => stage.stop());

const set = () => stage.world.store.get('statefulsets', 'course', stage.set);
const shape = () => {
  const { template, volumeClaimTemplates, replicas } = set().spec;
  return { template, volumeClaimTemplates, replicas };
};

async function create(request) {
  const result = await stage.create(request);
  expect(
    result.preflight.findings.filter(it => it.level === 'refusal'),
  ).toEqual([]);
  expect(result.outcome).toBe('done');
  return result;
}

async function remove(choices = {}) {
  const { body } = await stage.api('/deletion', {
    deleteClaims: false,
    deleteSecrets: false,
    ...choices,
  });
  expect(body.outcome).toBe('done');
  await stage.pass(60_000);
  return body;
}

async function removeWithKubectl() {
  stage.world.store.delete('statefulsets', 'course', stage.set);
  await stage.pass(60_000);
}

async function refusals(request) {
  const { preflight } = await stage.create(request);
  return preflight.findings
    .flatMap(it => (it.level === 'refusal' ? it.sentence : []))
    .join(' ');
}

/** The fixture has the StatefulSets that 0.9.0 applied for these requests. Do not edit it. */
async function startReleased(request) {
  const { name } = request.ref;
  // The backend generates the Secrets, and the other objects have not changed.
  stage = await RepairDriver.start('claim', name, { create: request });
  const { store } = stage.world;
  store.delete('statefulsets', 'course', name);
  await stage.pass(60_000);
  const [{ metadata }] = released[name].spec.volumeClaimTemplates;
  for (let ordinal = 0; ordinal < released[name].spec.replicas; ordinal += 1)
    store.delete(
      'persistentvolumeclaims',
      'course',
      `${metadata.name}-${name}-${ordinal}`,
    );
  await stage.pass(10_000);
  await stage.write('stateful-apps', released[name]);
  await stage.pass(120_000);
  return shape();
}

const PLAIN = { tls: false, acls: false };

describe('an app of 0.9.0', () => {
  it('stays a plain Consul in a rerun, an update and a recreation', async () => {
    const before = await startReleased(kv(PLAIN));
    expect(await create(kv())).toMatchObject({ security: PLAIN });
    const settings = { backupSchedule: '6h' };
    await stage.ended(await stage.repair({ repair: 'update', settings }));
    expect(shape()).toEqual(before);
    await remove();
    expect(await create(kv())).toMatchObject({ security: PLAIN });
    expect(shape()).toEqual(before);

    await removeWithKubectl();
    for (const name of [0, 1, 2].map(it => `data-kv-${it}`))
      stage.world.store.update(
        'persistentvolumeclaims',
        'course',
        name,
        draft => delete draft.metadata.labels[LABEL_GOSSIP_KEY],
      );
    await remove({ deleteSecrets: true });
    expect(await refusals(kv())).toMatch(
      /^image, datacenter, tls, acls: required/,
    );
    const last = { ...PLAIN, image: '1.22', datacenter: 'dc1' };
    expect(await create(kv(last))).toMatchObject({ security: PLAIN });
    expect(set().spec.template.spec.volumes).toBeUndefined();
  });

  it('keeps its way to pull Git and its PVC template', async () => {
    const before = await startReleased(sites());
    await create(sites());
    expect(shape()).toEqual(before);
    const settings = { replicas: 1 };
    await stage.ended(await stage.repair({ repair: 'update', settings }));
    expect(shape()).toEqual({ ...before, replicas: 1 });
    await remove();
    await create(sites({ overwritePages: true }));
    expect(shape()).toEqual({ ...before, replicas: 1 });
  });
});

describe('a new app', () => {
  it('has protected PVCs and pulls Git once, also after a rerun and a recreation', async () => {
    stage = await RepairDriver.start('claim', 'sites', { create: sites() });
    const before = shape();
    expect(before.template.spec.initContainers[0].imagePullPolicy).toBe(
      'IfNotPresent',
    );
    expect(
      stage.world.store.get('persistentvolumeclaims', 'course', 'html-sites-0')
        .metadata.annotations,
    ).toMatchObject(NOT_PRUNED);
    await create(sites());
    expect(shape()).toEqual(before);
    // The kept PVCs need no command for Argo CD.
    expect((await remove()).followUp).toBeUndefined();
    await create(sites({ overwritePages: true }));
    expect(shape()).toEqual(before);
  });

  it('returns with the settings that it last had, or asks for them', async () => {
    const first = { ...PLAIN, servers: 1, image: '1.21.5', datacenter: 'eu1' };
    const schedule = () =>
      set().metadata.annotations[ANNOTATION_BACKUP_SCHEDULE];
    // The driver waits for a healthy app, so it starts with the usual image.
    const plain = kv({ ...PLAIN, servers: 1 });
    stage = await RepairDriver.start('claim', 'kv', { create: plain });
    await remove({ deleteClaims: true, deleteSecrets: true });
    await create(kv({ ...first, backupSchedule: 'off' }));
    await stage.pass(30_000);
    stage.world.store.update('statefulsets', 'course', 'kv', draft => {
      draft.spec.template.spec.containers[0].image = 'hashicorp/consul:1.22.5';
      draft.metadata.annotations[ANNOTATION_BACKUP_SCHEDULE] = '1h';
    });
    const { template } = shape();
    expect((await remove()).followUp).toBeUndefined();
    expect(await refusals(kv({ image: '1.21.5' }))).toMatch(/downgrade/i);
    await create(kv());
    expect([shape().template, schedule()]).toEqual([template, '1h']);

    // The stored settings are those of an earlier StatefulSet.
    await stage.pass(10_000);
    await removeWithKubectl();
    expect(await refusals(kv())).toMatch(/^image, backupSchedule: required/);
    await create(kv({ image: '1.22.5', backupSchedule: '1h' }));
    expect(shape().template).toEqual(template);
  });

  it('returns with its settings over its PVCs, even without its Secrets', async () => {
    const request = kv({
      servers: 1,
      image: '1.21.5',
      datacenter: 'eu1',
      gossipEncryption: false,
      tls: true,
      acls: false,
      persistence: { type: 'claim', size: '2Gi' },
    });
    // The driver waits for a status, which it cannot get from servers with TLS.
    const plain = kv({ ...PLAIN, servers: 1 });
    stage = await RepairDriver.start('claim', 'kv', { create: plain });
    await remove({ deleteClaims: true, deleteSecrets: true });
    await create(request);
    await stage.pass(30_000);
    const before = shape();
    await remove({ deleteSecrets: true });
    await create(kv());
    expect(shape()).toEqual(before);
  });
});
