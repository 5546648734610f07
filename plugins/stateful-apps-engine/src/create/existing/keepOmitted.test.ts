import {
  parseConsulInput,
  parseCreateAppRequest,
  parseNginxInput,
  setOf,
} from '../../common';
import { overwrittenReplicas } from '../../operations/judge/overwrittenPages';
import { createCases } from '../__testUtils__';
import { fitManifests, fitRequest } from './fitToApp';
import { keepOmittedOfApp } from './keepOmitted';

const ref = { cluster: 'one', namespace: 'course', name: 'web' };
const consul = (input = {}) => parseConsulInput({ ...ref, ...input });
const nginx = (input = {}) => parseNginxInput({ ...ref, ...input });
const inline = pages => ({ html: { source: 'inline', pages } });
const git = more => ({
  html: { source: 'git', repository: 'https://a.example/b', ...more },
});

function created(request) {
  const manifests = fitManifests(request, undefined);
  const named = name =>
    manifests.objects.filter(it => it.metadata.name === name);
  const { name } = request.ref;
  const service = named(name).find(it => it.kind === 'Service');
  return {
    manifests,
    set: setOf(manifests),
    pages: named(`${name}-html`)[0]?.data,
    hasBudget: true,
    publishNotReadyAddresses: Boolean(service.spec.publishNotReadyAddresses),
  };
}

/** The request as the backend completes it, after it has crossed the API. */
const complete = (asked, app) =>
  fitRequest(
    keepOmittedOfApp(
      parseCreateAppRequest(JSON.parse(JSON.stringify(asked))),
      app,
    ),
    app,
  );

it('changes no object of any app in a rerun that gives only its name', () => {
  for (const request of createCases({ cluster: 'one', namespace: 'course' })) {
    const app = created(request);
    const parse = request.options.kind === 'consul' ? consul : nginx;
    const asked = complete(parse(request.ref), app);
    expect(fitManifests(asked, app)).toEqual(app.manifests);
  }
});

it.each([
  [
    consul,
    { leave: { enabled: false, gracePeriodSeconds: 60 } },
    { leave: { gracePeriodSeconds: 90 } },
    { leave: { enabled: false, gracePeriodSeconds: 90 } },
  ],
  [
    consul,
    { antiAffinity: { type: 'preferred' } },
    { antiAffinity: { topologyKey: 'zone' } },
    { antiAffinity: { type: 'preferred', topologyKey: 'zone' } },
  ],
  [
    consul,
    { persistence: { type: 'claim', size: '5Gi', storageClass: 'fast' } },
    { persistence: { type: 'claim' } },
    { persistence: { size: '5Gi', storageClass: 'fast' } },
  ],
  [
    consul,
    { servers: 5, tls: false, acls: false, backupSchedule: '6h' },
    { preset: 'recommended', backupSchedule: '' },
    { servers: 5, tls: false, acls: false, backupSchedule: '6h' },
  ],
  [consul, { tls: false, acls: true }, { acls: true }, { tls: false }],
  [consul, { servers: 7 }, { minQuorum: 5 }, { servers: 7, minQuorum: 5 }],
  [consul, {}, { preset: 'course' }, { podSecurity: 'restricted' }],
  [
    nginx,
    { resources: { limits: { memory: '1Gi' } }, labels: { a: 'b' } },
    { resources: { requests: { cpu: '1' }, limits: {} }, labels: {} },
    {
      resources: { requests: { cpu: '1' }, limits: { memory: '1Gi' } },
      labels: { a: 'b' },
    },
  ],
  [
    nginx,
    { replicas: 3, ...inline({ 0: 'a' }) },
    inline({ 2: 'c' }),
    { replicas: 3, ...inline({ 0: 'a', 2: 'c' }) },
  ],
  [
    nginx,
    git({ ref: 'v1', image: 'git:1' }),
    git({}),
    git({ ref: 'v1', image: 'git:1' }),
  ],
])('keeps the omitted parts of a setting %#', (parse, before, input, after) => {
  expect(complete(parse(input), created(parse(before))).options).toMatchObject(
    after,
  );
});

it('removes what the input sets to its default or to an empty list', () => {
  const app = created(
    nginx({ podSecurity: 'restricted', imagePullSecrets: ['a'] }),
  );
  expect(
    complete(nginx({ podSecurity: 'default', imagePullSecrets: [] }), app)
      .options,
  ).toEqual(nginx().options);
});

it('keeps the optional settings that an API request omits', () => {
  const before = consul({ backupSchedule: '6h', imagePullSecrets: ['a'] });
  const { options } = consul({ servers: 5 });
  expect(complete({ ref, options }, created(before)).options).toEqual({
    ...before.options,
    ...options,
  });
});

it('keeps the description of a component that the input gives in part', () => {
  const link = entity => ({
    entityRef: 'component:default/web',
    entity: { owner: 'group:default/a', ...entity },
  });
  const app = created(nginx(link({ title: 'Shop' })));
  expect(complete(nginx(link({ tags: ['new'] })), app).entity).toMatchObject({
    title: 'Shop',
    tags: ['new'],
  });
});

it('leaves a stopped cluster stopped, and waiting for its servers', () => {
  const app = created(consul());
  app.set.spec.replicas = 0;
  const asked = complete(consul({ imagePullSecrets: ['a'] }), app);
  const { replicas, template } = setOf(fitManifests(asked, app)).spec;
  expect(replicas).toBe(0);
  expect(template.spec.containers[0].args).toContain('-bootstrap-expect=3');
});

it('counts the pages of removed replicas that another source overwrites', () => {
  const stopped = { ...nginx(git({})).options, replicas: 0 };
  const wanted = { ...nginx(git({ ref: 'v2' })).options, replicas: 0 };
  expect(overwrittenReplicas('web', stopped, wanted, [0, 1])).toEqual([
    'web-0',
    'web-1',
  ]);
  const before = nginx(inline({ 0: 'a', 1: 'b' })).options;
  const shrunk = nginx({ replicas: 1, ...inline({ 0: 'a' }) }).options;
  expect(overwrittenReplicas('web', before, shrunk, [0, 1])).toEqual([]);
});
