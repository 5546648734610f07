import { createMockDirectory } from '@backstage/backend-test-utils';
import { AuthenticationError } from '@backstage/errors';
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';

const CREATE = 'stateful-apps:consul:create';
const OPERATION = 'stateful-apps:operation';
const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const restart = { operation: 'restart', reason: 'Folded\ntext\n' };

const workspace = createMockDirectory();
let rig;
beforeEach(() => {
  workspace.clear();
  rig = createHealthyHarness('consul');
});

describe('input', () => {
  async function requestOf(input) {
    const { apps } = (rig = createHealthyHarness('consul'));
    const create = jest.spyOn(apps, 'createApp');
    await rig.run(CREATE, {
      ...ref,
      entityRef: 'component:default/consul',
      ...input,
    });
    return create.mock.lastCall[0];
  }

  it.each([
    [
      { persistence: { size: '2Gi', storageClass: '' } },
      { persistence: { type: 'claim', size: '2Gi' } },
    ],
    [
      { persistence: { storageClassName: 'ssd' } },
      { persistence: { type: 'claim', storageClass: 'ssd' } },
    ],
    [
      { servers: ' 5', tls: 'True' },
      { servers: 5, tls: true },
    ],
    [
      { resources: { requests: { cpu: 1, memory: '' } } },
      { resources: { requests: { cpu: '1' } } },
    ],
    [
      { entity: { owner: 'guests', system: '' } },
      { entity: { owner: 'group:default/guests' } },
    ],
    [{ labels: { center: 4711 } }, { labels: { center: '4711' } }],
    [{ antiAffinity: {}, datacenter: null }, {}],
  ])('reads %j as %j', async (given, clean) => {
    expect(await requestOf(given)).toEqual(await requestOf(clean));
  });

  it.each([
    [
      'stateful-apps:consul:restore',
      { ...ref, prefix: ' ' },
      'prefix: is blank',
    ],
    [
      'stateful-apps:consul:remove-peer',
      { ...ref, nodeId: '', reason: 'Gone' },
      'nodeId: is blank',
    ],
    ['stateful-apps:consul:restore', { ...ref, keys: '' }, 'keys: is blank'],
    [
      OPERATION,
      { ...ref, ...restart, operation: ' Restore-Volumes', ordinal: '' },
      'ordinal: is blank',
    ],
    [OPERATION, { ...restart, entityRef: '' }, 'Give entityRef'],
    [CREATE, { ...ref, extraConfig: { watches: [] } }, 'extraConfig'],
    [CREATE, { ...ref, labels: { app: 'other' } }, 'labels'],
    [
      CREATE,
      { ...ref, labels: { 'backstage.io/kubernetes-id': 'other' } },
      'labels',
    ],
  ])('refuses %s with %j', async (action, input, message) => {
    await expect(rig.run(action, input)).rejects.toThrow(message);
    expect(rig.apps.calls).toEqual([]);
  });
});

describe('an entity as the target', () => {
  function run(clusters, state, input = {}) {
    rig.apps.listApps = async () => ({
      items: clusters.map(it => ({ id: `${it}/course/consul` })),
      clusters: [
        { name: 'practice', state: 'live' },
        { name: 'prod', state },
      ],
    });
    return rig.run(OPERATION, { ...restart, entityRef: 'consul', ...input });
  }

  it.each([
    [['practice'], 'live', { cluster: '' }],
    [['prod', 'practice'], 'live', { cluster: 'practice' }],
    [['practice'], 'unreachable', { cluster: 'practice' }],
  ])(
    'is one of %j while prod is %s, with %j',
    async (clusters, state, input) => {
      const read = jest.spyOn(rig.apps, 'getApp');
      await run(clusters, state, input);
      expect(read.mock.calls[0][0]).toEqual(ref);
      expect(rig.outputs.changed).toBe(true);
    },
  );

  it.each([
    [[], 'live', 'Candidates: none'],
    [
      ['prod', 'practice'],
      'live',
      'Candidates: practice/course/consul, prod/course/consul',
    ],
    [['practice'], 'unreachable', 'prod cannot be read'],
  ])('is none of %j while prod is %s', async (clusters, state, message) => {
    await expect(run(clusters, state)).rejects.toThrow(message);
    expect(rig.apps.calls).toEqual([]);
  });
});

describe('a task', () => {
  it.each([false, true])(
    'succeeds with nothing to change (dry run: %s)',
    async isDryRun => {
      await rig.run(
        OPERATION,
        { ...ref, operation: 'scale', replicas: '3', reason: 'Same' },
        { isDryRun },
      );
      expect(rig.outputs.changed).toBe(false);
    },
  );

  it('follows its run through an outage and past its token, and then writes nothing', async () => {
    const expired = new AuthenticationError('Failed plugin token verification');
    jest
      .spyOn(rig.apps, 'getRepair')
      .mockImplementation(async (_ref, id, { credentials }) => {
        if (credentials.principal.type === 'user') throw expired;
        return rig.apps.repairs.look(id);
      });
    rig.onSleep = jest
      .fn()
      .mockImplementationOnce(() =>
        rig.apps.getRepair.mockRejectedValueOnce(new TypeError('fetch failed')),
      );
    await rig.run(OPERATION, { ...ref, ...restart });
    expect(rig.log).toContain('fetch failed');
    expect(rig.outputs.changed).toBe(true);

    const create = jest.spyOn(rig.apps, 'createApp').mockRejectedValue(expired);
    await expect(rig.run(CREATE, ref)).rejects.toThrow(/sign-in.*expired/);
    expect(create).toHaveBeenCalledTimes(1);
  });
});

describe('rendering', () => {
  async function render(input, kind = 'nginx') {
    await rig.run(
      `stateful-apps:${kind}:create`,
      {
        ...ref,
        mode: 'render',
        useDefaults: false,
        protectClaims: true,
        ...input,
      },
      { workspacePath: workspace.path },
    );
    return parseAllDocuments(
      readFileSync(workspace.resolve(rig.outputs.files[0]), 'utf8'),
    )
      .map(it => it.toJSON())
      .find(it => it.kind === 'StatefulSet');
  }

  it('takes the default requests only if asked', async () => {
    const requests = set =>
      set.spec.template.spec.containers[0].resources?.requests;
    expect(requests(await render({}))).toBeUndefined();
    expect(requests(await render({ useDefaults: true }))).toEqual({
      cpu: '10m',
      memory: '16Mi',
    });
  });

  it('changes the clone script for Git LFS only if asked', async () => {
    const html = { source: 'git', repository: 'https://a.example/b' };
    const text = async input =>
      JSON.stringify(await render({ html, ...input }));
    await expect(text({})).rejects.toThrow('gitLfs: required');
    expect(await text({ gitLfs: 'false' })).not.toContain('git remote');
    expect(await text({ gitLfs: true })).toContain('git remote');
  });

  it.each([
    [{ gitLfs: true }, 'IfNotPresent'],
    [{ gitLfs: false, useDefaults: true }, 'IfNotPresent'],
    [{ gitLfs: false }, undefined],
  ])('pulls Git with %j by the policy %s', async (input, policy) => {
    const html = { source: 'git', repository: 'https://a.example/b' };
    const { spec } = await render({ html, ...input });
    expect(spec.template.spec.initContainers[0].imagePullPolicy).toBe(policy);
  });

  it.each([
    ['nginx', {}, { volume: { type: 'emptyDir' } }],
    ['consul', { tls: true, acls: true }, { preset: 'course' }],
  ])(
    "protects the PVCs of a new %s, and changes no existing app's template",
    async (kind, settings, withoutClaims) => {
      const templateOf = async input =>
        (await render({ ...settings, ...input }, kind)).spec
          .volumeClaimTemplates?.[0];
      const unset = { protectClaims: undefined };
      await expect(templateOf(unset)).rejects.toThrow(
        'protectClaims: required',
      );
      expect(await templateOf({ ...unset, ...withoutClaims })).toBeUndefined();
      const existing = await templateOf({ protectClaims: false });
      expect(existing.metadata.annotations).toBeUndefined();
      const marked = await templateOf({});
      expect(marked.metadata.annotations).toMatchObject({
        'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
      });
      expect(await templateOf({ image: '1.21.5' })).toEqual(marked);
    },
  );

  it('keeps Flux from substituting the variables of scripts', async () => {
    expect((await render({})).metadata.annotations).toMatchObject({
      'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
    });
  });

  it('warns if it replaces the file of another app', async () => {
    await render({});
    await render({});
    expect(rig.log).not.toContain('targetPath');
    await render({ namespace: 'lab' });
    expect(rig.log).toContain('targetPath');
  });
});
