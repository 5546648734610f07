import { startTestCluster, TestCluster } from './testing/startTestCluster';

const SETS = '/apis/apps/v1/namespaces/course/statefulsets';
const PREFIX =
  'StatefulSet in version "v1" cannot be handled as a StatefulSet: ';

const MANIFEST = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'w' },
  spec: {
    replicas: 0,
    selector: { matchLabels: { app: 'w' } },
    template: {
      metadata: { labels: { app: 'w' } },
      spec: {
        containers: [
          {
            name: 'n',
            image: 'nginx',
            resources: { requests: { cpu: '0.5' } },
          },
        ],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: 'v' },
        spec: {
          accessModes: ['ReadWriteOnce'],
          resources: { requests: { storage: '1024Mi' } },
        },
      },
    ],
  },
});
const QUANTITY =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

describe('fields of what is written', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
  });
  afterEach(() => cluster.close());

  const create = (query: string, from = '', to = '') =>
    cluster.ask('POST', `${SETS}?${query}`, {
      body: MANIFEST.replace(from, to),
    });

  const bad = [
    '"image":"nginx"',
    '"image":"a","image":"nginx","bar":1',
  ] as const;

  it('are refused, warned about or passed over where the kind has none of them', async () => {
    const strict = await create('fieldValidation=Strict', ...bad);
    expect(strict).toMatchObject({
      status: 400,
      body: {
        reason: 'BadRequest',
        message: `${PREFIX}strict decoding error: duplicate field "spec.template.spec.containers[0].image", unknown field "spec.template.spec.containers[0].bar"`,
      },
    });
    const warned = await create('dryRun=All', ...bad);
    expect(warned.headers.get('warning')).toBe(
      '299 - "duplicate field \\"spec.template.spec.containers[0].image\\"", 299 - "unknown field \\"spec.template.spec.containers[0].bar\\""',
    );
    const ignored = await create('fieldValidation=Ignore', ...bad);
    expect(ignored.status).toBe(201);
    expect(ignored.headers.get('warning')).toBeNull();
    expect(ignored.body.spec.template.spec.containers[0].bar).toBeUndefined();
    const unknown = await create('fieldValidation=Some');
    expect(unknown.body.message).toBe(
      'CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Some": supported values: "", "Ignore", "Strict", "Warn"',
    );
  });

  it.each([
    [
      '"replicas":0',
      '"replicas":"a"',
      'json: cannot unmarshal string into Go struct field StatefulSetSpec.spec.replicas of type int32',
    ],
    [
      '"replicas":0',
      '"replicas":1.5',
      'json: cannot unmarshal number 1.5 into Go struct field StatefulSetSpec.spec.replicas of type int32',
    ],
    [
      '"image":"nginx"',
      '"image":5',
      'json: cannot unmarshal number into Go struct field Container.spec.template.spec.containers.image of type string',
    ],
    [
      '"containers":[',
      '"containers":["x",',
      'json: cannot unmarshal string into Go struct field PodSpec.spec.template.spec.containers of type v1.Container',
    ],
    [
      '{"app":"w"}',
      '{"app":1}',
      'json: cannot unmarshal number into Go struct field LabelSelector.spec.selector.matchLabels of type string',
    ],
    [
      '"metadata":{"name":"w"}',
      '"metadata":{"labels":["a"]}',
      'json: cannot unmarshal array into Go struct field ObjectMeta.metadata.labels of type map[string]string',
    ],
    ['1024Mi', '10Gb', QUANTITY],
    ['"0.5"', 'true', QUANTITY],
  ])('have types: %s as %s', async (from, to, why) => {
    const { status, body } = await create('', from, to);
    expect([status, body.message]).toEqual([400, PREFIX + why]);
  });

  it('are checked in patches, too', async () => {
    await create('');
    const patch = (query: string, body: object) =>
      cluster.ask('PATCH', `${SETS}/w?${query}`, {
        body,
        type: 'application/strategic-merge-patch+json',
      });
    const unknown = await patch('fieldValidation=Strict', {
      spec: { foo: [1, true, null] },
    });
    expect(unknown).toMatchObject({
      status: 422,
      body: {
        message:
          ' "" is invalid: patch: Invalid value: "map[spec:map[foo:[1 true <nil>]]]": strict decoding error: unknown field "spec.foo"',
      },
    });
    const size = await patch('', {
      spec: { template: { spec: { overhead: { cpu: '1x' } } } },
    });
    expect(size.body.message).toBe(
      ` "" is invalid: patch: Invalid value: "map[spec:map[template:map[spec:map[overhead:map[cpu:1x]]]]]": ${QUANTITY}`,
    );
    const quiet = await patch('', { spec: { foo: 1 } });
    expect(quiet.headers.get('warning')).toBe(
      '299 - "unknown field \\"spec.foo\\""',
    );
  });

  it('in YAML are read as YAML 1.1, duplicates included', async () => {
    const post = (body: string) =>
      cluster.ask('POST', `${SETS}?fieldValidation=Strict`, {
        body,
        type: 'application/yaml',
      });
    const yes = await post('metadata: {name: y}\n');
    expect(yes.body.message).toBe(
      `${PREFIX}json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.name of type string`,
    );
    const twice = await post(
      'metadata: {name: a}\nspec:\n  foo: 1\n  foo: 2\n',
    );
    expect(twice.body.message).toContain(
      'yaml: unmarshal errors:\n  line 4: key "foo" already set in map',
    );
  });

  it('get their short form where they are quantities', async () => {
    const { body } = await create('');
    const [{ resources }] = body.spec.template.spec.containers;
    expect(resources.requests.cpu).toBe('500m');
    expect(body.spec.volumeClaimTemplates[0].spec.resources.requests).toEqual({
      storage: '1Gi',
    });
  });
});
