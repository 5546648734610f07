import { once } from 'node:events';
import { createServer } from 'node:http';
import {
  buildApp,
  parseConsulInput,
} from '@stateful-apps/backstage-plugin-common';
import { tryAdmission } from './tryAdmission';
import { startGateway } from '../../gateway/__testUtils__/startGateway';

jest.setTimeout(60_000);

const ref = { cluster: 'one', namespace: 'course', name: 'app' };
const manifests = buildApp(parseConsulInput(ref));
let refusal;
let stack;

const server = createServer((_, response) => {
  const [code, body] = refusal;
  response.writeHead(code).end(JSON.stringify(body));
});

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const clusters = [
    { name: 'one', namespaces: ['course'], serviceAccountToken: 'creating' },
  ];
  stack = await startGateway({
    clusters: [
      {
        name: 'one',
        url: `http://127.0.0.1:${server.address().port}`,
        authProvider: 'test',
      },
    ],
    config: {
      permission: { enabled: true },
      statefulApps: { create: { enabled: true, clusters } },
    },
  });
});

afterAll(async () => {
  await stack.stop();
  server.close();
});

const FORBIDDEN = 'pods "app-0" is forbidden:';

it.each([
  [403, `${FORBIDDEN} exceeded quota`, 'rejected'],
  [403, `${FORBIDDEN} status unknown for quota`, 'rejected'],
  [400, 'admission webhook "a" denied the request', 'rejected'],
  [422, 'Pod "app-0" is invalid: spec', 'rejected'],
  [500, 'Internal error occurred: failed calling webhook', 'rejected'],
  [403, 'pods is forbidden: User "a" cannot create resource "pods"', 'unknown'],
  [400, 'admission webhook "a" does not support dry run', 'unknown'],
  [503, 'overloaded', 'unknown'],
  [403, `${FORBIDDEN} error looking up service account`, 'unknown'],
])('reads %d %s as %s', async (code, message, outcome) => {
  refusal = [code, { message }];
  const { pod } = await tryAdmission(stack.createGateway, {
    ref,
    manifests,
    objects: [],
    namespace: {},
  });
  expect(pod.outcome).toBe(outcome);
});

it("leaves a named webhook's rejection open, unless it concerns the StatefulSet", async () => {
  refusal = [400, { message: 'admission webhook "a" denied the request' }];
  const { statefulSet, pod, claim } = await tryAdmission(stack.createGateway, {
    ref,
    manifests,
    objects: [],
    namespace: {},
    senderOnlyPolicies: ['a'],
  });
  expect([statefulSet, pod, claim].map(it => it.outcome)).toEqual([
    'rejected',
    'unknown',
    'unknown',
  ]);
});

it('sends the PVC as a dry run', async () => {
  refusal = [422, { message: 'denied request: The label team is required.' }];
  const urls = [];
  server.on('request', ({ method, url }) => urls.push(`${method} ${url}`));
  const { claim } = await tryAdmission(stack.createGateway, {
    ref,
    manifests,
    objects: [],
    namespace: {},
  });
  expect(claim.outcome).toBe('rejected');
  expect(urls).toContainEqual(
    expect.stringContaining(
      'POST /api/v1/namespaces/course/persistentvolumeclaims?dryRun=All',
    ),
  );
});
