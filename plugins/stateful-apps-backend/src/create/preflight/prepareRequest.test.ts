import { ConfigReader } from '@backstage/config';
import {
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { setOf } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { assessPreflight, resolveUpdate } from '@stateful-apps/engine/create';
import { FakeCreateGateway } from '../../__testUtils__/FakeCreateGateway';
import { readCreateSettings } from '../settings';
import { explainFailure } from '../write/errors';
import { prepareRequest } from './prepareRequest';

const ref = { cluster: 'one', namespace: 'shop', name: 'app' };
const DEFAULTS = {
  defaultLabels: { team: 'shop' },
  defaultAnnotations: { 'example.com/contact': 'anna' },
};
const CHANGED = { defaultLabels: { team: 'other', tier: 'gold' } };
const DENIED = new GatewayError(
  'invalid',
  'denied request: The label team is required.',
);

it.each([
  [{}, 'warning'],
  [{ nginx: 'nginx:1.29' }, 'warning'],
  [{ consul: 'hashicorp/consul:1.22' }, 'pass'],
])('with the default images %j, Consul’s is a %s', async (images, level) => {
  const { facts } = await prepareRequest(parseConsulInput(ref), {
    gateway: new FakeCreateGateway(),
    settings: { clusters: new Map(), defaultImages: images },
    store: { get: () => undefined },
  });
  expect(assessPreflight(facts).findings).toContainEqual(
    expect.objectContaining({ check: 'image', level }),
  );
});

describe.each([
  ['Consul', parseConsulInput({ ...ref, tls: true, backupSchedule: 'off' })],
  ['nginx', parseNginxInput(ref)],
])('the default labels and annotations of %s', (_, request) => {
  /** Prepares the request in a namespace that requires a label on PVCs. */
  function prepare(defaults, existing = undefined) {
    const gateway = new FakeCreateGateway();
    gateway.dryRunAdmission = async (_where, object) => {
      if (
        object.kind === 'PersistentVolumeClaim' &&
        !object.metadata.labels.team
      )
        throw DENIED;
      return { object, warnings: [] };
    };
    gateway.put('namespaces', { metadata: { name: 'shop' } });
    for (const object of existing?.objects ?? [])
      gateway.put(`${object.kind.toLowerCase()}s`, structuredClone(object));
    const create = {
      enabled: true,
      clusters: [{ name: 'one', namespaces: ['shop'] }],
    };
    const settings = readCreateSettings(
      new ConfigReader({
        permission: { enabled: true },
        statefulApps: { create, ...defaults },
      }),
    );
    return prepareRequest(request, {
      gateway,
      settings,
      store: { get: () => undefined },
    });
  }

  it('reach every object and template, and no selector', async () => {
    const { manifests } = await prepare(DEFAULTS);
    const { template, volumeClaimTemplates } = setOf(manifests).spec;
    const objects = [...manifests.objects, template, volumeClaimTemplates[0]];
    for (const metadata of [
      ...objects.map(it => it.metadata),
      ...manifests.secrets,
    ]) {
      expect(metadata).toMatchObject({
        labels: DEFAULTS.defaultLabels,
        annotations: DEFAULTS.defaultAnnotations,
      });
    }
    expect(
      JSON.stringify([objects.map(it => it.spec?.selector), template.spec]),
    ).not.toContain('team');
  });

  it('are the fix for a rejected PVC', async () => {
    const refusals = async defaults =>
      assessPreflight((await prepare(defaults)).facts).findings.filter(
        it => it.check === 'admission' && it.level !== 'pass',
      );
    expect(await refusals({})).toMatchObject([
      {
        level: 'refusal',
        sentence: expect.stringContaining(DENIED.message),
        next: expect.stringContaining('statefulApps.defaultLabels'),
      },
    ]);
    expect(await refusals(DEFAULTS)).toEqual([]);
  });

  it.each([
    ['added', {}, DEFAULTS],
    ['changed', DEFAULTS, CHANGED],
    ['removed', DEFAULTS, {}],
  ])(
    'leave an existing app alone when they are %s',
    async (_how, before, after) => {
      const { manifests: created } = await prepare(before);
      const { manifests, app } = await prepare(after, created);
      expect(manifests).toEqual(created);
      expect(setOf(resolveUpdate(ref, app, {}).manifests)).toEqual(
        setOf(created),
      );
    },
  );

  it('keep an edited value, and claim no other label', async () => {
    const { manifests: created } = await prepare(DEFAULTS);
    Object.assign(setOf(created).metadata.labels, {
      team: 'edited',
      theirs: 'yes',
    });
    const { metadata, spec } = setOf(
      (await prepare(DEFAULTS, created)).manifests,
    );
    expect(metadata.labels.team).toBe('edited');
    expect(metadata.labels.theirs).toBeUndefined();
    expect(spec.template.metadata.labels.team).toBe('shop');
  });
});

it('names the settings if a policy rejects another object', () => {
  expect(explainFailure(DENIED, { kind: 'Service' }, '', true).next).toContain(
    'statefulApps.defaultLabels',
  );
});

it.each([
  [false, { name: 'other', token: 't' }, [/enable `useAppSecrets` for one/]],
  [true, { name: 'other' }, []],
  [false, { token: 't' }, []],
  [false, { snapshotTokenFile: 'token.txt' }, []],
  [true, { ca: 'c' }, [/Add a token to the entry/]],
])(
  'checks for an ACL token with useAppSecrets: %s and the entry %j',
  async (useAppSecrets, entry, fixes) => {
    const statefulApps = {
      create: {
        enabled: true,
        clusters: [{ name: 'one', namespaces: ['shop'], useAppSecrets }],
      },
      clusters: [
        {
          name: 'one',
          consul: [{ namespace: 'shop', name: ref.name, ...entry }],
        },
      ],
    };
    const { facts } = await prepareRequest(
      parseConsulInput({ ...ref, acls: true, tls: true }),
      {
        gateway: new FakeCreateGateway(),
        settings: readCreateSettings(
          new ConfigReader({ permission: { enabled: true }, statefulApps }),
        ),
        store: { get: () => undefined },
      },
    );
    expect(
      assessPreflight(facts).findings.filter(
        it => it.check === 'secrets' && it.level === 'refusal',
      ),
    ).toMatchObject(fixes.map(it => ({ next: expect.stringMatching(it) })));
  },
);
