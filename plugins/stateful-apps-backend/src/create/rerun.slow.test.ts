import { parseNginxInput } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../__testUtils__/RepairDriver';

jest.setTimeout(90_000);

const INDEX = '/usr/share/nginx/html/index.html';
const ref = { cluster: 'practice', namespace: 'course', name: 'app' };
const nginx = (input = {}) => parseNginxInput({ ...ref, ...input });
const inline = pages => ({ html: { source: 'inline', pages } });
const GIT = {
  html: { source: 'git', repository: 'https://github.com/course/two-sites' },
};
const GENERATED = { html: { source: 'generated' } };

let stage;
afterEach(() => stage.stop());

async function sh(ordinal, script) {
  const { stdout } = await stage.during(
    stage.world.runtime.exec('course', `app-${ordinal}`, {
      command: ['sh', '-c', script],
    }),
  );
  return Buffer.from(stdout).toString().trim();
}
const page = ordinal => sh(ordinal, `cat ${INDEX}`);
const set = () => stage.world.store.get('statefulsets', 'course', 'app');

async function startEdited(input) {
  stage = await RepairDriver.start('claim', 'app', { create: nginx(input) });
  await sh(0, `echo edited > ${INDEX}`);
}

/** Returns the refusals, after the pods have settled. */
async function create(input) {
  const { preflight } = await stage.create(nginx(input));
  const refusals = preflight.findings.filter(it => it.level === 'refusal');
  if (refusals.length === 0) await stage.pass(60_000);
  return refusals.map(it => `${it.sentence} ${it.next}`).join('\n');
}

async function remove() {
  await stage.api('/deletion', { deleteClaims: false, deleteSecrets: false });
  await stage.pass(40_000);
}

it('keeps the pages and pods of an app when a rerun gives only replicas', async () => {
  await startEdited({
    ...inline({ 0: 'first', 1: 'second' }),
    entityRef: 'component:default/App',
    entity: { owner: 'group:default/guests' },
  });
  const { spec, metadata } = set();
  expect(await create({ replicas: 3 })).toBe('');
  expect(set().spec).toEqual({ ...spec, replicas: 3 });
  expect(set().metadata.annotations).toEqual(metadata.annotations);
  expect(await create({ image: 'nginx:alpine' })).toBe('');
  expect([await page(0), await page(1)]).toEqual(['edited', 'second']);

  expect(await create(GENERATED)).toMatch(/app-0, app-1.*overwritePages/);
  expect(await create({ ...GENERATED, overwritePages: true })).toBe('');
  expect(await page(0)).toContain('<h1>app-0</h1>');
});

it('replaces pods without PVCs only with consent to lose their edits', async () => {
  await startEdited({ volume: { type: 'emptyDir' } });
  const image = 'nginx:alpine';
  expect(await create({ image })).toContain('overwritePages');
  expect(await create({ image, overwritePages: true })).toBe('');
  expect(await page(0)).toContain('<h1>app-0</h1>');
});

it.each([
  ['inline', inline({ 0: 'first' })],
  ['Git', GIT],
])('keeps the %s pages on the PVCs of a deleted app', async (_, input) => {
  await startEdited(input);
  await remove();
  expect(await create(inline({ 0: 'other' }))).toContain('overwritePages');
  const other = { html: { ...GIT.html, ref: 'other' } };
  expect(await create(other)).toContain('overwritePages');
  expect(await create({ replicas: 3, ...GENERATED })).toBe('');
  expect(await page(0)).toBe('edited');
  expect(await page(2)).toContain('<h1>app-2</h1>');

  expect(await create({ image: 'nginx:alpine', overwritePages: true })).toBe(
    '',
  );
  const settings = { image: 'nginx:stable' };
  await stage.ended(await stage.repair({ repair: 'update', settings }));
  expect(await page(0)).toBe('edited');

  await remove();
  expect(await create({ overwritePages: true })).toBe('');
  expect(await page(0)).toContain('<h1>app-0</h1>');
});

it.each([
  ['inline', inline({ 0: 'first', 2: 'third' })],
  ['Git', GIT],
])('returns with its last replicas and %s pages', async (_, input) => {
  await startEdited({ ...input, replicas: input === GIT ? 1 : 3 });
  const { replicas, template } = set().spec;
  await remove();
  expect(await create({})).toBe('');
  expect(set().spec).toMatchObject({ replicas, template });
  expect(await page(0)).toBe('edited');
});

it('is refused where an update is', async () => {
  await startEdited({});
  stage.world.store.update('poddisruptionbudgets', 'course', 'app', draft => {
    draft.spec.maxUnavailable = 0;
  });
  await stage.pass(20_000);
  const settings = { image: 'nginx:alpine' };
  const { body } = await stage.api('/repair-plan', {
    repair: 'update',
    settings,
  });
  expect(body.refusedBy).toBe('DisruptionAllowed');
  const { sentence } = body.guards.find(it => it.guard === body.refusedBy);
  expect(await create(settings)).toContain(sentence);
});
