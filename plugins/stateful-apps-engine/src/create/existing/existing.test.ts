import {
  AppManifests,
  buildApp,
  checkGitRepository,
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
  setOf,
} from '../../common';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { assessPreflight } from '../preflight/assessPreflight';
import { fitManifests, fitRequest } from './fitToApp';
import { keepOmittedOfApp } from './keepOmitted';
import { ExistingApp, readOptions } from './readOptions';
import { resolveUpdate } from './resolveUpdate';

const ref = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (input = {}) =>
  parseConsulInput({ ...ref, tls: false, acls: false, ...input });
const nginx = (input = {}) => parseNginxInput({ ...ref, ...input });
const inline = (pages: object) => ({ html: { source: 'inline', pages } });
const pagesIn = ({ objects }: AppManifests) =>
  objects.find(it => it.metadata.name === 'web-html')?.data;

function created(request: CreateAppRequest): ExistingApp {
  const manifests = fitManifests(request, undefined);
  return { set: setOf(manifests), pages: pagesIn(manifests) };
}

function findings(
  before: CreateAppRequest,
  asked: CreateAppRequest,
  level: string,
): string {
  const app = created(before);
  const objects = existingObjects(before, set =>
    Object.assign(set.metadata, app.set.metadata),
  );
  const facts = preflightFacts(fitRequest(keepOmittedOfApp(asked, app), app), {
    objects,
    current: readOptions(app),
    verdict: { state: 'healthy', sentence: '' },
  });
  return assessPreflight(facts)
    .findings.filter(it => it.level === level)
    .map(it => [it.sentence, it.next, it.page].join(' '))
    .join('\n');
}

const OWN = {
  image: 'hashicorp/consul:1.14',
  backupSchedule: '6h',
  resources: { requests: { cpu: '10m' }, limits: { memory: '1Gi' } },
  imagePullSecrets: ['registry'],
};

describe('a rerun', () => {
  it('keeps the running image, and only a new app gets the configured one', () => {
    const images = { consul: 'mirror/consul:2.1' };
    const imageOf = (asked: CreateAppRequest, app?: ExistingApp) =>
      fitRequest(asked, app, images).options.image;
    expect(imageOf(consul({ image: ' ' }))).toBe(images.consul);
    expect(imageOf(consul(), created(consul(OWN)))).toBe(OWN.image);
    expect(
      imageOf(consul({ image: 'hashicorp/consul:1.22' }), created(consul(OWN))),
    ).toBe('hashicorp/consul:1.22');
  });

  it('warns of each setting that it changes, and of nothing else', () => {
    const asked = consul({ backupSchedule: '1h', imagePullSecrets: [] });
    expect(
      findings(consul(OWN), asked, 'warning').match(/(?<=This changes )\w+/g),
    ).toEqual(['backupSchedule', 'imagePullSecrets']);
    expect(findings(consul(OWN), consul(), 'warning')).toBe('');
  });

  it('overwrites pages only with consent', () => {
    const before = nginx(inline({ 1: 'é' }));
    const html = { source: 'generated' };
    expect(findings(before, nginx({ html }), 'refusal')).toMatch(
      /pages of web-1 are overwritten.*overwritePages/,
    );
    expect(
      findings(before, nginx({ html, overwritePages: true }), 'warning'),
    ).toMatch(/pages of web-1 are overwritten/);
  });

  it('checks a page against the replicas that the app has', () => {
    const asked = nginx({ ...inline({ 2: 'a' }), overwritePages: true });
    expect(findings(nginx(), asked, 'refusal')).toMatch(/no replica "2"/);
    expect(findings(nginx({ replicas: 3 }), asked, 'refusal')).not.toMatch(
      /no replica/,
    );
  });

  it.each([
    ['1.7', /downgrade.*backup/],
    ['2.1.0', /skips.*1.16 first/],
  ])('refuses the step to %s', (tag, refusal) => {
    expect(
      findings(
        consul(OWN),
        consul({ image: `hashicorp/consul:${tag}` }),
        'refusal',
      ),
    ).toMatch(refusal);
  });

  it('is refused with ifExists, unless it retries the same task', () => {
    const task = (taskId?: string) => ({
      ...nginx({ ifExists: 'refuse' }),
      taskId,
    });
    expect(findings(task('a'), task('b'), 'refusal')).toMatch(
      /exists already.*one\/course\/web/,
    );
    expect(findings(task(), task(), 'refusal')).toMatch(/exists already/);
    expect(findings(task('a'), task('a'), 'refusal')).toBe('');
  });

  it('accepts the StorageClass that the PVCs have, and shows it otherwise', () => {
    const asked = consul({
      persistence: { type: 'claim', storageClass: 'standard' },
    });
    expect(
      fitRequest(asked, { ...created(consul()), storageClasses: ['standard'] })
        .options,
    ).toEqual(consul().options);
    expect(
      findings(asked, consul({ persistence: { type: 'none' } }), 'refusal'),
    ).toMatch(/ReadWriteOnce, with StorageClass standard/);
  });

  it('keeps a rotated gossip Secret', () => {
    const app = created(consul({ gossipSecret: 'web-gossip-2' }));
    expect(fitManifests(fitRequest(consul(), app), app).secrets).toMatchObject([
      { name: 'web-gossip-2' },
    ]);
  });

  it('says that deleting a cluster without PVCs destroys its data', () => {
    expect(
      findings(
        consul({ preset: 'course' }),
        consul({ preset: 'course', gossipEncryption: true }),
        'refusal',
      ),
    ).toMatch(/destroys all its data/);
  });

  it('refuses one server over the PVCs of three', () => {
    const { labels } = created(consul()).set.metadata;
    const claims = {
      known: true,
      items: [0, 1, 2].map(n => ({ name: `data-web-${n}`, labels })),
    };
    expect(
      [1, 3].map(
        servers =>
          assessPreflight(preflightFacts(consul({ servers }), { claims }))
            .allowed,
      ),
    ).toEqual([false, true]);
  });

  it('adds a charset after the doctype, but not to a page that is already stored', () => {
    const page = '<!DOCTYPE html><h1>Привет café</h1>';
    const request = nginx(inline({ 0: page }));
    expect(created(request).pages[0]).toMatch(
      /^<!DOCTYPE html><meta charset="utf-8"/,
    );
    expect(
      pagesIn(
        fitManifests(request, { ...created(request), pages: { 0: page } }),
      )[0],
    ).toBe(page);
  });

  it.each([
    'github.com/a/b/tree/main',
    'gitlab.com/a/b/-/tree/main/docs',
    'bitbucket.org/a/b/src/main/',
    'codeberg.org/a/b/src/branch/main',
  ])('refuses the web page %s', url => {
    expect(checkGitRepository(`https://${url}`)).toMatch(
      /\/a\/b` and the ref `main`/,
    );
  });
});

describe('an update', () => {
  const linked = {
    entityRef: 'component:default/Web',
    entity: { owner: 'group:default/a' },
  };

  it.each([
    consul({ ...OWN, ...linked, tls: true, acls: true }),
    consul({
      preset: 'course',
      podSecurity: 'arbitrary-uid',
      antiAffinity: { type: 'off' },
      leave: { enabled: false },
    }),
    nginx({ ...linked, ...inline({ 0: 'é' }), podSecurity: 'restricted' }),
    nginx({
      html: {
        source: 'git',
        repository: 'https://a.example/b',
        ref: 'c',
        image: 'git:1',
      },
      volume: { type: 'emptyDir' },
    }),
  ])('reads back every setting of app %#', request => {
    const app = created(request);
    const { manifests } = resolveUpdate(ref, app, {});
    expect(setOf(manifests).spec.template).toEqual(app.set.spec.template);
    const { objects, secrets } = buildApp(request);
    expect(objects.map(it => it.metadata)).toEqual(
      expect.arrayContaining(manifests.objects.map(it => it.metadata)),
    );
    expect(manifests.secrets).toEqual(secrets);
    expect(pagesIn(manifests)).toEqual(app.pages);
  });

  it('merges nested settings, and resets those that are null', () => {
    const { request } = resolveUpdate(ref, created(consul(OWN)), {
      resources: { limits: { memory: '2 GiB' } },
      backupSchedule: null,
    });
    expect(request.options).toEqual(
      consul({
        ...OWN,
        backupSchedule: '',
        resources: { requests: { cpu: '10m' }, limits: { memory: '2Gi' } },
      }).options,
    );
  });

  it('keeps the pods and the page of a removed replica', () => {
    const app = created(nginx(inline({ 0: 'a', 1: 'b' })));
    const { manifests } = resolveUpdate(ref, app, { replicas: 1 });
    expect(setOf(manifests).spec.template).toEqual(app.set.spec.template);
    expect(pagesIn(manifests)).toEqual(app.pages);
  });

  it.each([
    [consul(), { tls: true }, /tls is false, and update cannot/],
    [consul(), { namespace: 'other' }, /not a setting/],
    [consul(), { servers: 4 }, /Must be odd/],
    [
      consul(OWN),
      { resources: { requests: { memory: '2Gi' } } },
      /exceeds the limit/,
    ],
    [nginx(), inline({ 0: '<script>a</script>' }), /html.pages.0/],
    [nginx(), inline({ 7: 'a' }), /no replica "7"/],
  ])('refuses invalid settings %#', (request, settings, message) => {
    expect(() => resolveUpdate(ref, created(request), settings)).toThrow(
      message,
    );
  });
});

describe('the clone script', () => {
  const html = { source: 'git', repository: 'https://a.example/b' };
  const scriptOf = set => set.spec.template.spec.initContainers[0].command[2];
  const released = { set: setOf(buildApp(nginx({ html }))) };

  it.each([
    ['a new clone', created(nginx({ html })), true],
    ['a released clone', released, false],
    ['an app that starts to clone', created(nginx()), true],
  ])('of %s is the same after any rerun or update', (_, app, hasRemote) => {
    for (const input of [{ html }, { html: { ...html, ref: 'other' } }]) {
      const { manifests, overwritten } = resolveUpdate(ref, app, input);
      expect(overwritten).toEqual([]);
      for (const each of [manifests, fitManifests(nginx(input), app)])
        expect(scriptOf(setOf(each)).includes('git remote')).toBe(hasRemote);
    }
  });
});
