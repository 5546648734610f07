import { startTestCluster, TestCluster } from './testing/startTestCluster';

const CORE = '/api/v1/namespaces/course';
const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/course';
const BUDGETS = '/apis/policy/v1/namespaces/course/poddisruptionbudgets';
const MERGE = 'application/merge-patch+json';
const CONFIG_KEY =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

const claim = (spec: object) => ({
  metadata: { name: 'k' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    ...spec,
  },
});

/** The expected messages are those of a real Kubernetes 1.34 cluster. */
describe('objects that apps are made of', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
  });
  afterEach(() => cluster.close());

  const post = (path: string, body: object) =>
    cluster.ask('POST', path, { body });
  const patch = (path: string, body: object) =>
    cluster.ask('PATCH', path, { body, type: MERGE });

  it.each([
    [
      `${CORE}/secrets`,
      { metadata: { name: 's' }, data: { c: 'not base64!' } },
      400,
      'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 3',
    ],
    [
      `${CORE}/secrets`,
      { metadata: { name: 's' }, data: { 'c d/': 'ZA==' } },
      422,
      `Secret "s" is invalid: data[c d/]: Invalid value: "c d/": ${CONFIG_KEY}`,
    ],
    [
      `${CORE}/secrets`,
      { metadata: { name: 's' }, type: 'kubernetes.io/tls' },
      422,
      'Secret "s" is invalid: [data[tls.crt]: Required value, data[tls.key]: Required value]',
    ],
    [
      `${CORE}/secrets`,
      { metadata: { name: 's' }, type: 'kubernetes.io/basic-auth' },
      422,
      'Secret "s" is invalid: [data[username]: Required value, data[password]: Required value]',
    ],
    [
      `${CORE}/configmaps`,
      { metadata: { name: 'c' }, data: { a: 'b' }, binaryData: { a: 'ZA==' } },
      422,
      'ConfigMap "c" is invalid: data[a]: Invalid value: "a": duplicate of key present in binaryData',
    ],
    [
      `${CORE}/configmaps`,
      { metadata: { name: 'c' }, data: { '..': 'b' } },
      422,
      `ConfigMap "c" is invalid: data[..]: Invalid value: "..": must not be '..'`,
    ],
    [
      `${CORE}/configmaps`,
      { metadata: { name: 'x'.repeat(300) } },
      422,
      'must be no more than 253 characters',
    ],
    [
      `${RBAC}/roles`,
      { metadata: { name: 'r' }, rules: [{ verbs: [] }] },
      422,
      'Role.rbac.authorization.k8s.io "r" is invalid: [rules[0].verbs: Required value: verbs must contain at least one value, rules[0].apiGroups: Required value: resource rules must supply at least one api group, rules[0].resources: Required value: resource rules must supply at least one resource]',
    ],
    [
      `${RBAC}/rolebindings`,
      {
        metadata: { name: 'b' },
        roleRef: { kind: 'Rolle', name: '' },
        subjects: [{ kind: 'Usr', name: 'u', apiGroup: '' }],
      },
      422,
      'RoleBinding.rbac.authorization.k8s.io "b" is invalid: [roleRef.kind: Unsupported value: "Rolle": supported values: "Role", "ClusterRole", roleRef.name: Required value, subjects[0].kind: Unsupported value: "Usr": supported values: "ServiceAccount", "User", "Group"]',
    ],
    [
      BUDGETS,
      { metadata: { name: 'p' }, spec: { maxUnavailable: 1, minAvailable: 2 } },
      422,
      'minAvailable and maxUnavailable cannot be both set',
    ],
    [
      BUDGETS,
      { metadata: { name: 'p' }, spec: { maxUnavailable: '150%' } },
      422,
      'PodDisruptionBudget.policy "p" is invalid: spec.maxUnavailable: Invalid value: "150%": must not be greater than 100%',
    ],
    [
      `${CORE}/persistentvolumeclaims`,
      claim({ resources: { requests: { storage: '10Gb' } } }),
      400,
      'quantities must match the regular expression',
    ],
    [
      `${CORE}/persistentvolumeclaims`,
      claim({ resources: { requests: { storage: '0' } } }),
      422,
      'PersistentVolumeClaim "k" is invalid: spec.resources[storage]: Invalid value: "0": must be greater than zero',
    ],
    [
      `${CORE}/persistentvolumeclaims`,
      claim({ accessModes: ['Foo'] }),
      422,
      'spec.accessModes: Unsupported value: "Foo": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"',
    ],
    [
      `${CORE}/services`,
      {
        metadata: { name: 'v' },
        spec: {
          ports: [
            { port: 80, name: 'a' },
            { port: 81, name: 'a' },
          ],
        },
      },
      422,
      'Service "v" is invalid: spec.ports[1].name: Duplicate value: "a"',
    ],
    [
      `${CORE}/services`,
      {
        metadata: { name: 'v' },
        spec: { clusterIP: '999.1.1.1', ports: [{ port: 80 }] },
      },
      422,
      'spec.clusterIPs[0]: Invalid value: "999.1.1.1": must be a valid IP address',
    ],
    [
      '/api/v1/namespaces',
      { metadata: { name: 'Foo_' } },
      422,
      'metadata.name: Invalid value: "Foo_": a lowercase RFC 1123 label must consist of',
    ],
  ])('at %s: refuses %j', async (path, body, status, message) => {
    const answer = await post(path, body);
    expect(answer.status).toBe(status);
    expect(answer.body.message).toContain(message);
  });

  it('keeps text of Secrets as data, and shows it in no other way', async () => {
    const created = await post(`${CORE}/secrets`, {
      metadata: { name: 's' },
      stringData: { a: 'b' },
      data: { c: 'ZA==' },
    });
    expect(created.body).toMatchObject({
      type: 'Opaque',
      data: { a: 'Yg==', c: 'ZA==' },
    });
    expect(created.body.stringData).toBeUndefined();
    const applied = await cluster.ask(
      'PATCH',
      `${CORE}/secrets/t?fieldManager=x`,
      {
        body: {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name: 't' },
          stringData: { a: 'b' },
        },
        type: 'application/apply-patch+yaml',
      },
    );
    expect(applied.body.data).toEqual({ a: 'Yg==' });
    expect(applied.body.metadata.managedFields[0].fieldsV1).toEqual({
      'f:stringData': { 'f:a': {} },
    });
    const type = await patch(`${CORE}/secrets/s`, { type: 'other' });
    expect(type.body.message).toBe(
      'Secret "s" is invalid: type: Invalid value: "other": field is immutable',
    );
  });

  it.each(['secrets', 'configmaps'])('keeps immutable %s', async resource => {
    const path = `${CORE}/${resource}`;
    await post(path, {
      metadata: { name: 'x' },
      immutable: true,
      data: { a: 'ZA==' },
    });
    const data = await patch(`${path}/x`, { data: { a: 'ZQ==' } });
    expect(data.body.message).toContain(
      'data: Forbidden: field is immutable when `immutable` is set',
    );
    const immutable = await patch(`${path}/x`, { immutable: null });
    expect(immutable.body.message).toContain(
      'immutable: Forbidden: field is immutable when `immutable` is set',
    );
    const labels = await patch(`${path}/x`, {
      metadata: { labels: { a: 'b' } },
    });
    expect(labels.status).toBe(200);
  });

  it('binds another role by another binding only', async () => {
    await post(`${RBAC}/roles`, { metadata: { name: 'r' } });
    await post(`${RBAC}/rolebindings`, {
      metadata: { name: 'b' },
      roleRef: { kind: 'Role', name: 'r' },
      subjects: [
        { kind: 'User', name: 'u' },
        { kind: 'ServiceAccount', name: 'sa' },
      ],
    });
    expect(cluster.store.get('rolebindings', 'course', 'b')?.subjects).toEqual([
      { kind: 'User', name: 'u', apiGroup: 'rbac.authorization.k8s.io' },
      { kind: 'ServiceAccount', name: 'sa' },
    ]);
    const { body } = await patch(`${RBAC}/rolebindings/b`, {
      roleRef: { name: 'other' },
    });
    expect(body.message).toBe(
      'RoleBinding.rbac.authorization.k8s.io "b" is invalid: roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"other"}: cannot change roleRef',
    );
  });

  it('gives namespaces their service account, and empties them before they go', async () => {
    const created = await post('/api/v1/namespaces', {
      metadata: { name: 'lab' },
    });
    expect(created.body).toMatchObject({
      metadata: { labels: { 'kubernetes.io/metadata.name': 'lab' } },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
    cluster.advance(1);
    const account = () =>
      cluster.store.get('serviceaccounts', 'lab', 'default');
    const first = account()?.metadata.uid;
    expect(first).toBeDefined();
    await cluster.ask(
      'DELETE',
      '/api/v1/namespaces/lab/serviceaccounts/default',
    );
    cluster.advance(1);
    expect(account()?.metadata.uid).not.toBe(first);
    await post('/api/v1/namespaces/lab/configmaps', {
      metadata: { name: 'held', finalizers: ['a.b/c'] },
    });
    await patch('/api/v1/namespaces/lab', { spec: { finalizers: [] } });
    const deleted = await cluster.ask('DELETE', '/api/v1/namespaces/lab');
    expect(deleted.body.status.phase).toBe('Terminating');
    cluster.advance(1);
    expect(account()).toBeUndefined();
    const late = await post('/api/v1/namespaces/lab/secrets', {
      metadata: { name: 's' },
    });
    expect(late.body.message).toContain('because it is being terminated');
    await patch('/api/v1/namespaces/lab/configmaps/held', {
      metadata: { finalizers: null },
    });
    cluster.advance(1);
    const gone = await cluster.ask('GET', '/api/v1/namespaces/lab');
    expect(gone.status).toBe(404);
  });
});
