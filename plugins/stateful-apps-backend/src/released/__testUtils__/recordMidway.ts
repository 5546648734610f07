// Writes format-7-<run>.json. Runs on the released code: see ../__fixtures__/README.md.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { RepairGatewayClient } from '../../gateway/RepairGatewayClient';
import { repairGatewayServiceRef } from '../../gateway/serviceRefs';
import { CLAIMS, drawnIdentifiers, MIDWAY, startBeforeRun } from './midway';
import { dumpTables } from './snapshot';

jest.setTimeout(300_000);

const CHANGES = /^(run|load|(create|patch|delete|evict)\w+)$/;
const WRITTEN = [
  'statefulsets',
  'services',
  'leases',
  'pods',
  CLAIMS,
  'persistentvolumes',
];

/** The objects that a run can write. The replicas' pods are the controller's. */
function manifestsOf({ world: { store } }) {
  return WRITTEN.flatMap(resource =>
    store.list(resource).flatMap(({ apiVersion, kind, metadata, spec }) => {
      const { name, namespace, labels, annotations, ownerReferences } =
        metadata;
      if ((namespace ?? 'course') !== 'course') return [];
      if (resource === 'pods' && /-\d+$/.test(name)) return [];
      const kept = { name, namespace, labels, annotations, ownerReferences };
      return [[resource, { apiVersion, kind, metadata: kept, spec }]];
    }),
  );
}

/** A gateway that calls `before` ahead of each change. */
function gatewayWith(before: () => Promise<void>) {
  return createServiceFactory({
    service: repairGatewayServiceRef,
    deps: { auth: coreServices.auth, discovery: coreServices.discovery },
    factory: deps =>
      new Proxy(RepairGatewayClient.create(deps), {
        get: (gateway, call) =>
          CHANGES.test(String(call))
            ? (...all) => before().then(() => gateway[call](...all))
            : gateway[call]?.bind(gateway),
      }),
  });
}

it.each(Object.keys(MIDWAY))('records %s', async name => {
  const { app, request, at } = MIDWAY[name];
  let onChange = async () => {};
  const features = [gatewayWith(() => onChange())];
  const stage = await startBeforeRun(name, { features });
  const { knex } = stage;
  const api = async (path, body?) =>
    (await stage.api(path, body, { app })).body;
  await stage.pass(20_000);
  const before = manifestsOf(stage);
  const first = await drawnIdentifiers(stage, name);
  if (name === 'rebuild') await stage.killPods(1, 2);

  const plan = await stage.until(async () => {
    const found = await api(`/repair-plan?${new URLSearchParams(request)}`);
    return found.steps?.length > 0 && found;
  }, 180_000);
  const step = plan.steps.findLastIndex(it => it.action.type === at);
  let recording;
  onChange = async () => {
    const row = await knex('repair_steps').where({ step }).first();
    if (recording || !row?.started_at) return;
    const now = await drawnIdentifiers(stage, name);
    const replaced = [0, 1, 2]
      .map(ordinal => `${app}-${ordinal}`)
      .filter(pod => now[pod] !== first[pod]);
    recording ??= {
      at: new Date(stage.now()).toISOString(),
      identifiers: replaced.length > 0 ? now : first,
      replaced,
      written: manifestsOf(stage).filter(
        it => !before.some(old => isDeepStrictEqual(old, it)),
      ),
      migrations: await knex('knex_migrations').orderBy('id').pluck('name'),
      tables: await dumpTables(knex),
    };
  };
  expect(
    await api('/repairs', {
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: app,
      acceptsLoss: true,
      acceptsStaleSurvivor: true,
      acceptsRisks: plan.risks?.map(({ code }) => code),
      reason: 'A test.',
    }),
  ).toMatchObject({ state: 'running' });
  writeFileSync(
    join(__dirname, `../__fixtures__/format-7-${name}.json`),
    `${JSON.stringify(await stage.until(() => recording, 400_000))}\n`,
  );
  await stage.stop();
});
