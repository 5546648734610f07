import { startTestCluster, TestCluster } from './testing/startTestCluster';

const APPLY = 'application/apply-patch+yaml';
const MERGE = 'application/merge-patch+json';
const MAPS = '/api/v1/namespaces/course/configmaps';
const SETS = '/apis/apps/v1/namespaces/course/statefulsets';

const configMap = (fields: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'c' },
  ...fields,
});

const statefulSet = (podSpec: object, spec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'web' },
  spec: { ...spec, template: { spec: podSpec } },
});

const whole = {
  serviceName: 'web',
  selector: { matchLabels: { app: 'web' } },
};

/** The expected responses are those of a real Kubernetes 1.34 cluster. */
describe('server-side apply', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
  });
  afterEach(() => cluster.close());

  const apply = (path: string, query: string, body: unknown) =>
    cluster.ask('PATCH', `${path}?fieldManager=${query}`, {
      body: body as object,
      type: APPLY,
    });
  const applyMap = (query: string, fields: object) =>
    apply(`${MAPS}/c`, query, configMap(fields));

  /** Managers with their operation and fields, as the object has them. */
  const owners = ({ body }: { body: any }) =>
    (body.metadata.managedFields ?? []).map((entry: any) => [
      entry.manager,
      entry.operation,
      entry.fieldsV1,
    ]);

  it('creates, changes nothing when repeated, and shares what is equal', async () => {
    const created = await applyMap('one', { data: { x: '1', y: '2' } });
    expect(created.status).toBe(201);
    expect(created.body.metadata.managedFields).toEqual([
      {
        manager: 'one',
        operation: 'Apply',
        apiVersion: 'v1',
        time: '2026-01-01T00:00:00Z',
        fieldsType: 'FieldsV1',
        fieldsV1: { 'f:data': { 'f:x': {}, 'f:y': {} } },
      },
    ]);
    cluster.advance(5_000);
    const again = await applyMap('one', { data: { x: '1', y: '2' } });
    expect(again).toMatchObject({ status: 200, body: created.body });

    const shared = await applyMap('two', { data: { x: '1' } });
    expect(shared.body.metadata.resourceVersion).not.toBe(
      created.body.metadata.resourceVersion,
    );
    // A manager that changes no value gets no timestamp.
    expect(shared.body.metadata.managedFields[0]).toEqual({
      manager: 'two',
      operation: 'Apply',
      apiVersion: 'v1',
      fieldsType: 'FieldsV1',
      fieldsV1: { 'f:data': { 'f:x': {} } },
    });
  });

  it('refuses what would change fields of others, and takes them by force', async () => {
    await applyMap('one', { data: { x: '1', y: '2' } });
    const single = await applyMap('two', { data: { x: '9' } });
    expect(single).toMatchObject({
      status: 409,
      body: {
        reason: 'Conflict',
        message: 'Apply failed with 1 conflict: conflict with "one": .data.x',
        details: {
          causes: [
            {
              reason: 'FieldManagerConflict',
              message: 'conflict with "one"',
              field: '.data.x',
            },
          ],
        },
      },
    });
    const both = await applyMap('two', { data: { x: '9', y: '8' } });
    expect(both.body.message).toBe(
      'Apply failed with 2 conflicts: conflicts with "one":\n- .data.x\n- .data.y',
    );
    expect(cluster.store.get('configmaps', 'course', 'c')?.data.x).toBe('1');
    const forced = await applyMap('two&force=true', { data: { x: '9' } });
    expect(forced.body.data).toEqual({ x: '9', y: '2' });
    expect(owners(forced)).toEqual([
      ['one', 'Apply', { 'f:data': { 'f:y': {} } }],
      ['two', 'Apply', { 'f:data': { 'f:x': {} } }],
    ]);
  });

  it('takes away what its manager applies no more and nobody else has', async () => {
    await applyMap('one', { data: { x: '1', y: '2', z: '3' } });
    await applyMap('two', { data: { x: '1' } });
    const less = await applyMap('one', { data: { z: '3' } });
    expect(less.body.data).toEqual({ x: '1', z: '3' });
    const none = await applyMap('one', {});
    expect(none.body.data).toEqual({ x: '1' });
    expect(owners(none)).toEqual([
      ['two', 'Apply', { 'f:data': { 'f:x': {} } }],
    ]);
  });

  it('knows writers that do not apply, by their name or their client', async () => {
    await cluster.ask('POST', `${MAPS}?fieldManager=maker`, {
      body: configMap({ data: { x: '1' } }),
    });
    const conflict = await applyMap('one', { data: { x: '2' } });
    expect(conflict.body.message).toBe(
      'Apply failed with 1 conflict: conflict with "maker" using v1: .data.x',
    );
    await applyMap('one', { data: { x: '1', y: '1' } });
    const patched = await cluster.ask('PATCH', `${MAPS}/c`, {
      body: { data: { y: '2' } },
      type: MERGE,
    });
    expect(owners(patched)).toEqual([
      ['one', 'Apply', { 'f:data': { 'f:x': {} } }],
      ['maker', 'Update', { 'f:data': { '.': {}, 'f:x': {} } }],
      ['node', 'Update', { 'f:data': { 'f:y': {} } }],
    ]);
  });

  it('begins with what was there before anyone was recorded', async () => {
    cluster.store.create('configmaps', {
      metadata: { name: 'c', namespace: 'course' } as any,
      data: { x: '1' },
    });
    const patched = await cluster.ask('PATCH', `${MAPS}/c`, {
      body: { data: { y: '1' } },
      type: MERGE,
    });
    expect(patched.body.metadata.managedFields).toBeUndefined();
    const refused = await applyMap('one', { data: { x: '2' } });
    expect(refused.body.message).toBe(
      'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.x',
    );
  });

  it('matches entries of lists by their keys', async () => {
    const first = await apply(`${SETS}/web`, 'one', {
      ...statefulSet({}),
      spec: {
        ...whole,
        template: {
          metadata: { labels: { app: 'web' } },
          spec: {
            containers: [
              {
                name: 'main',
                image: 'nginx',
                ports: [{ containerPort: 80 }],
                env: [{ name: 'A', value: '1' }],
              },
            ],
            tolerations: [{ key: 'a', operator: 'Exists' }],
          },
        },
      },
    });
    expect(first.status).toBe(201);
    const [, , fields] = owners(first)[0];
    expect(fields['f:spec']['f:selector']).toEqual({});
    expect(fields['f:spec']['f:template']['f:spec']).toEqual({
      'f:containers': {
        'k:{"name":"main"}': {
          '.': {},
          'f:env': {
            'k:{"name":"A"}': { '.': {}, 'f:name': {}, 'f:value': {} },
          },
          'f:image': {},
          'f:name': {},
          'f:ports': {
            'k:{"containerPort":80,"protocol":"TCP"}': {
              '.': {},
              'f:containerPort': {},
            },
          },
        },
      },
      'f:tolerations': {},
    });

    const sidecar = {
      containers: [
        { name: 'side', image: 'alpine' },
        { name: 'main', env: [{ name: 'B', value: '2' }] },
      ],
      volumes: [{ name: 'scratch', emptyDir: {} }],
    };
    const second = await apply(`${SETS}/web`, 'two', statefulSet(sidecar));
    expect(second.body.spec.template.spec).toMatchObject({
      containers: [
        { name: 'side' },
        {
          name: 'main',
          env: [
            { name: 'A', value: '1' },
            { name: 'B', value: '2' },
          ],
        },
      ],
      volumes: [{ name: 'scratch' }],
    });
    // An atomic list has one owner.
    const tolerations = { tolerations: [{ key: 'b', operator: 'Exists' }] };
    const atomic = await apply(`${SETS}/web`, 'two', statefulSet(tolerations));
    expect(atomic.body.message).toBe(
      'Apply failed with 1 conflict: conflict with "one": .spec.template.spec.tolerations',
    );
    const gone = await apply(`${SETS}/web`, 'two', statefulSet({}));
    expect(gone.body.spec.template.spec.volumes).toBeUndefined();
    expect(gone.body.spec.template.spec.containers).toMatchObject([
      { name: 'main', image: 'nginx', env: [{ name: 'A' }] },
    ]);
    expect(gone.body.spec.template.spec.containers[0].env).toHaveLength(1);
  });

  it('keeps sets, default values and the status apart from what is applied', async () => {
    const metadata = (finalizers: string[]) =>
      configMap({ metadata: { name: 'c', finalizers } });
    await apply(`${MAPS}/c`, 'one', metadata(['a.b/c']));
    const both = await apply(`${MAPS}/c`, 'two', metadata(['d.e/f']));
    expect(both.body.metadata.finalizers).toEqual(['a.b/c', 'd.e/f']);
    const one = await apply(`${MAPS}/c`, 'one', metadata([]));
    expect(one.body.metadata.finalizers).toEqual(['d.e/f']);

    const service = await apply(
      '/api/v1/namespaces/course/services/s',
      'one',
      `apiVersion: v1
kind: Service
metadata: {name: s}
spec:
  ports: [{port: 80}]
status: {loadBalancer: {ingress: [{ip: 1.2.3.4}]}}
`,
    );
    expect(service.body.status).toEqual({ loadBalancer: {} });
    expect(service.body.spec.ports).toEqual([
      { port: 80, protocol: 'TCP', targetPort: 80 },
    ]);
    expect(owners(service)[0][2]).toEqual({
      'f:spec': {
        'f:ports': {
          'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {} },
        },
      },
    });
  });

  it.each([
    [
      '',
      configMap({}),
      422,
      'fieldManager: Required value: is required for apply patch',
    ],
    [
      'one',
      configMap({ kind: 'Secret' }),
      400,
      'invalid object type: /v1, Kind=Secret',
    ],
    [
      'one',
      configMap({ metadata: { name: 'c', managedFields: [] } }),
      400,
      'metadata.managedFields must be nil',
    ],
    [
      'one',
      configMap({ foo: 1 }),
      500,
      'failed to create typed patch object (/c; /v1, Kind=ConfigMap): .foo: field not declared in schema',
    ],
    [
      'one',
      configMap({ data: { z: 5 } }),
      500,
      '.data.z: expected string, got &value.valueUnstructured{Value:5}',
    ],
    [
      'one',
      '[]',
      400,
      'error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}',
    ],
    [
      'one',
      'a: [',
      400,
      'error decoding YAML: error converting YAML to JSON: yaml: line',
    ],
    [
      'one&fieldValidation=Strict',
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {z: "1", z: "2"}\n',
      400,
      'error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:\n  line 4: key "z" already set in map',
    ],
    [
      'one',
      configMap({ metadata: { name: 'c', uid: 'abc' } }),
      409,
      'uid mismatch: the provided object specified uid abc, and no existing object was found',
    ],
  ])('refuses fieldManager=%s %j', async (query, body, status, message) => {
    const answer = await apply(`${MAPS}/c`, query, body);
    expect(answer.status).toBe(status);
    expect(answer.body.message).toContain(message);
    expect(cluster.store.list('configmaps')).toEqual([]);
  });

  it('lets clients write the managers themselves, and forget them', async () => {
    await applyMap('one', { data: { x: '1' } });
    const entry = {
      manager: 'mine',
      operation: 'Apply',
      apiVersion: 'v1',
      fieldsType: 'FieldsV1',
      fieldsV1: { 'f:data': { 'f:x': {} } },
    };
    const write = (managedFields: unknown) =>
      cluster.ask('PATCH', `${MAPS}/c`, {
        body: { metadata: { managedFields } },
        type: MERGE,
      });
    expect(owners(await write([entry]))).toEqual([
      ['mine', 'Apply', { 'f:data': { 'f:x': {} } }],
    ]);
    expect(owners(await write([{ ...entry, operation: 'Eat' }]))).toHaveLength(
      1,
    );
    expect(owners(await write([{}]))).toEqual([]);
  });

  it("keeps kubectl's own note of what it applied up to date", async () => {
    const note = 'kubectl.kubernetes.io/last-applied-configuration';
    const annotated = { name: 'c', annotations: { [note]: '{}' } };
    await cluster.ask(
      'POST',
      `${MAPS}?fieldManager=kubectl-client-side-apply`,
      {
        body: configMap({ metadata: annotated }),
      },
    );
    const other = await applyMap('other', { data: { x: '1' } });
    expect(other.body.metadata.annotations[note]).toBe('{}');
    const { body } = await applyMap('kubectl', { data: { x: '1' } });
    expect(body.metadata.annotations[note]).toBe(
      '{"apiVersion":"v1","data":{"x":"1"},"kind":"ConfigMap","metadata":{"name":"c"}}\n',
    );
  });
});
