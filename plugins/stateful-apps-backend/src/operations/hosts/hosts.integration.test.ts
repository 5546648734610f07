import {
  mockCredentials,
  mockErrorHandler,
  mockServices,
} from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { ANNOTATION_MACHINES_OFF } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { planRepair } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import express from 'express';
import request from 'supertest';
import { expectDescribed } from '../../__testUtils__/openApi';
import { AccessControl } from '../../auth/AccessControl';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { RouteTable } from '../../auth/RouteTable';
import { AuthorizedRepairService } from '../AuthorizedRepairService';
import { HostConfirmer } from './HostConfirmer';
import { addHostRoute } from './routes';

const ROUTE = 'POST /apps/{cluster}/{namespace}/{name}/host-confirmations';
const ADA = 'user:default/ada';
const ADMIN = mockCredentials.user(ADA);
const RULES = { adminGroups: [ADA] };

/** Two of three Nodes are deleted, under a policy that gives one answer for confirmations. */
function prepare({ access = RULES, policy = AuthorizeResult.ALLOW } = {}) {
  const inputs = quorumLostInputs();
  const { ref, statefulSet } = inputs;
  const all = inputs.nodes;
  inputs.nodes = all.filter(it => it.name === inputs.pods[0].nodeName);
  const metadata = {
    uid: statefulSet.uid,
    resourceVersion: 1,
    annotations: {},
  };
  const auth = mockServices.auth();
  const permissions = {
    authorizeConditional: async ([{ permission }]) => [
      { result: permission.name.endsWith('confirm') ? policy : 'ALLOW' },
    ],
  };
  const audited = [];
  const options = {
    auth,
    settings: { clusters: new Map([[ref.cluster, [ref.namespace]]]) },
    authorizer: new AppAuthorizer({
      permissions,
      store: { get: () => undefined },
      owners: { of: () => [], load: async () => {} },
      matches: ({ result }) => result === AuthorizeResult.ALLOW,
      control: new AccessControl({
        auth,
        permissions,
        config: mockServices.rootConfig({
          data: { statefulApps: { ...(access && { access }) } },
        }),
        userInfo: mockServices.userInfo(),
      }),
    }),
    apps: { record: () => inputs, inputsOf: () => inputs },
    auditor: {
      createEvent: async ({ meta }) => ({
        success: async () => audited.push(meta),
        fail: async ({ error }) => audited.push({ ...meta, error: error.name }),
      }),
    },
    repairGateway: {
      getObject: jest.fn(async () => ({ metadata: structuredClone(metadata) })),
      patchObject: async (_, patch) => {
        if (patch.metadata.resourceVersion !== metadata.resourceVersion)
          throw new GatewayError('conflict', 'The object has been modified.');
        Object.assign(metadata, patch.metadata);
        statefulSet.annotations = metadata.annotations;
      },
    },
  };
  const repairer = new AuthorizedRepairService({
    ...options,
    inner: { plan: async () => planRepair(inputs) },
  });
  const plan = (credentials = ADMIN) =>
    repairer.plan(ref, { repair: 'quorum' }, { credentials });
  const listed = () => planRepair(inputs).guards.flatMap(it => it.hosts ?? []);
  async function confirm(hosts, credentials = ADMIN, names = undefined) {
    const routes = new RouteTable({
      ...options,
      httpAuth: { credentials: async () => credentials },
    });
    addHostRoute(routes, options, new HostConfirmer({ ...options, repairer }));
    const { status, body } = await request(
      express().use(routes.router).use(mockErrorHandler()),
    )
      .post(
        `/apps/${ref.cluster}/${ref.namespace}/${ref.name}/host-confirmations`,
      )
      .send({
        request: { repair: 'quorum' },
        hosts: hosts.map(it => it.id),
        names: names ?? hosts.map(it => ` ${it.node.toUpperCase()}`),
      });
    expectDescribed(ROUTE, status, body);
    return { status, message: body.error?.message };
  }
  return { ...options, inputs, all, metadata, audited, plan, listed, confirm };
}

it('lets an administrator confirm each host, and audits that', async () => {
  const { listed, confirm, plan, audited } = prepare();
  const [first, second] = listed();
  expect((await plan()).cannotConfirm).toBeUndefined();
  expect((await confirm([first])).status).toBe(200);
  expect(listed()).toEqual([second]);
  await confirm([second]);
  expect(
    (await plan()).guards.find(it => it.guard === 'LostServersFenced'),
  ).toMatchObject({ outcome: 'pass', sentence: expect.stringContaining(ADA) });
  expect(audited).toMatchObject([
    { actionType: 'confirm-hosts', initiator: ADA, hosts: [first.id] },
    { hosts: [second.id] },
  ]);
});

it.each([
  ['another user', {}, mockCredentials.user(), `Ask a member of ${ADA}`],
  ['a denied administrator', { policy: 'DENY' }, ADMIN, 'host.confirm'],
  ['everyone without rules', { access: null }, ADMIN, 'names no group'],
  ['everyone without groups', { access: {} }, ADMIN, 'names no group'],
  ['a service', {}, mockCredentials.service(), 'Service tokens'],
  [
    "a template with an administrator's token",
    {},
    mockCredentials.user(ADA, { actor: { subject: 'plugin:scaffolder' } }),
    'templates cannot confirm',
  ],
])('refuses %s', async (_, settings, credentials, why) => {
  const { listed, confirm, metadata, audited } = prepare(settings);
  expect(await confirm(listed(), credentials)).toEqual({
    status: 403,
    message: expect.stringContaining(why),
  });
  expect(metadata.annotations).toEqual({});
  expect(audited).toMatchObject([{ error: 'NotAllowedError' }]);
});

it('tells other users in the plan whom to ask', async () => {
  const { cannotConfirm } = await prepare().plan(mockCredentials.user());
  expect(cannotConfirm).toContain(`Ask a member of ${ADA}`);
});

it('confirms nothing if a name is missing, an outage has changed or the app is another', async () => {
  const { inputs, all, listed, confirm, metadata } = prepare();
  const hosts = listed();
  expect((await confirm(hosts, ADMIN, [hosts[0].node])).status).toBe(400);
  metadata.uid = 'recreated';
  expect((await confirm(hosts)).status).toBe(409);
  metadata.uid = inputs.statefulSet.uid;
  const returned = all.find(it => it.name === hosts[1].node);
  inputs.nodes.push({ ...returned, ready: 'Unknown' });
  expect((await confirm(hosts)).status).toBe(409);
  expect(metadata.annotations).toEqual({});
});

it('keeps an entry that is written at the same time', async () => {
  const { listed, confirm, metadata, repairGateway } = prepare();
  const [host] = listed();
  repairGateway.getObject.mockImplementationOnce(async () => {
    const read = structuredClone(metadata);
    metadata.resourceVersion += 1;
    metadata.annotations[ANNOTATION_MACHINES_OFF] = 'node-9@1 by eve';
    return { metadata: read };
  });
  await confirm([host]);
  expect(metadata.annotations[ANNOTATION_MACHINES_OFF]).toBe(
    `node-9@1 by eve,${host.id} by ${ADA}`,
  );
});

it('writes nothing if valid entries fill the annotation', async () => {
  const { listed, confirm, metadata } = prepare();
  const full = 'raft-id@42 by '.padEnd(2040, 'e');
  metadata.annotations[ANNOTATION_MACHINES_OFF] = full;
  const { status, message } = await confirm(listed());
  expect(status).toBe(409);
  expect(message).toContain('would exceed 2048 characters');
  expect(metadata.annotations[ANNOTATION_MACHINES_OFF]).toBe(full);
});
