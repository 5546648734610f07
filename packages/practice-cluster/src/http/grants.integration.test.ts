import { STANDARD_RULES } from '../machinery/access/standardRules';
import { startTestCluster, TestCluster } from './testing/startTestCluster';

const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/course';
const GROUP = 'rbac.authorization.k8s.io';
const USER = 'system:serviceaccount:stateful-apps:create';

/** The expected messages are those of a real Kubernetes 1.34 cluster. */
describe('rights that are handed out', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster({
      moreTokens: [
        {
          token: 'ann',
          user: 'ann',
          groups: ['friends', 'system:authenticated'],
          rules: STANDARD_RULES.discovery,
        },
      ],
    });
  });
  afterEach(() => cluster.close());

  const post = (resource: string, body: object, as = 'create') =>
    cluster.ask('POST', `${RBAC}/${resource}`, { body, as });
  const role = (name: string, ...rules: object[]) => ({
    metadata: { name },
    rules,
  });
  const binding = (
    name: string,
    kind: string,
    of: string,
    subject: object,
  ) => ({
    metadata: { name },
    roleRef: { apiGroup: GROUP, kind, name: of },
    subjects: [subject],
  });
  const pods = { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] };
  const ann = { kind: 'User', name: 'ann' };

  it('are the ones that whoever hands them out has', async () => {
    expect((await post('roles', role('ok', pods))).status).toBe(201);
    const more = await post(
      'roles',
      role(
        'more',
        {
          ...pods,
          resources: ['pods', 'secrets'],
          verbs: ['get', 'watch', 'update'],
        },
        {
          apiGroups: [''],
          resources: ['configmaps'],
          resourceNames: ['a'],
          verbs: ['update', 'get'],
        },
        { apiGroups: ['apps'], resources: ['deployments'], verbs: ['*'] },
      ),
    );
    expect(more).toMatchObject({
      status: 403,
      body: {
        reason: 'Forbidden',
        details: { name: 'more', group: GROUP, kind: 'roles' },
        message: [
          `roles.rbac.authorization.k8s.io "more" is forbidden: user "${USER}" (groups=["system:serviceaccounts" "system:authenticated"]) is attempting to grant RBAC permissions not currently held:`,
          '{APIGroups:[""], Resources:["configmaps"], ResourceNames:["a"], Verbs:["update"]}',
          '{APIGroups:[""], Resources:["pods"], Verbs:["watch" "update"]}',
          '{APIGroups:[""], Resources:["secrets"], Verbs:["watch" "update"]}',
          '{APIGroups:["apps"], Resources:["deployments"], Verbs:["*"]}',
        ].join('\n'),
      },
    });
    const applied = await cluster.ask(
      'PATCH',
      `${RBAC}/roles/ok?fieldManager=x&force=true`,
      {
        as: 'create',
        type: 'application/apply-patch+yaml',
        body: {
          apiVersion: `${GROUP}/v1`,
          kind: 'Role',
          ...role('ok', { ...pods, verbs: ['delete'] }),
        },
      },
    );
    expect(applied.body.message).toContain('Verbs:["delete"]}');
    expect(cluster.store.get('roles', 'course', 'ok')?.rules).toEqual([pods]);
  });

  it('are bound by those who have them, in the namespace of the binding', async () => {
    await post('roles', role('ok', pods));
    await post(
      'roles',
      role('all', { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }),
      'admin',
    );
    const none = await post(
      'rolebindings',
      binding('none', 'Role', 'nope', ann),
    );
    expect(none.body.message).toBe(
      'rolebindings.rbac.authorization.k8s.io "nope" not found',
    );
    const all = await post('rolebindings', binding('all', 'Role', 'all', ann));
    expect(all.status).toBe(403);

    const listPods = () =>
      cluster.ask('GET', '/api/v1/namespaces/course/pods', { as: 'ann' });
    expect((await listPods()).status).toBe(403);
    const bound = await post('rolebindings', binding('ok', 'Role', 'ok', ann));
    expect(bound.status).toBe(201);
    expect((await listPods()).status).toBe(200);
    const elsewhere = await cluster.ask('GET', '/api/v1/pods', { as: 'ann' });
    expect(elsewhere.status).toBe(403);
    await cluster.ask('DELETE', `${RBAC}/rolebindings/ok`);
    expect((await listPods()).status).toBe(403);
  });

  it('may be bound or widened by those who may bind and escalate', async () => {
    await post(
      'roles',
      role('all', { apiGroups: ['*'], resources: ['*'], verbs: ['*'] }),
      'admin',
    );
    await post(
      'roles',
      role('warden', {
        apiGroups: [GROUP],
        resources: ['roles', 'rolebindings'],
        verbs: ['create', 'bind', 'escalate'],
      }),
      'admin',
    );
    await post(
      'rolebindings',
      binding('warden', 'Role', 'warden', { kind: 'Group', name: 'friends' }),
      'admin',
    );
    const wide = { apiGroups: ['x'], resources: ['y'], verbs: ['z'] };
    expect((await post('roles', role('wide', wide), 'ann')).status).toBe(201);
    const bound = binding('all', 'Role', 'all', ann);
    expect((await post('rolebindings', bound, 'ann')).status).toBe(201);
  });

  it('are told by reviews, those by bindings as well', async () => {
    const review = async (as: string, resourceAttributes: object) => {
      const { body } = await cluster.ask(
        'POST',
        '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
        { body: { spec: { resourceAttributes } }, as },
      );
      return body.status.allowed;
    };
    const secrets = { verb: 'create', resource: 'secrets' };
    expect(await review('create', { ...secrets, namespace: 'course' })).toBe(
      true,
    );
    expect(await review('create', { ...secrets, namespace: 'lab' })).toBe(true);
    expect(await review('create', { ...secrets, namespace: 'default' })).toBe(
      false,
    );
    expect(await review('create', secrets)).toBe(false);
    expect(
      await review('create', { verb: 'create', resource: 'namespaces' }),
    ).toBe(true);
    expect(
      await review('create', {
        verb: 'get',
        resource: 'pods',
        subresource: 'exec',
        namespace: 'course',
      }),
    ).toBe(true);
    expect(
      await review('ann', {
        verb: 'list',
        resource: 'pods',
        namespace: 'course',
      }),
    ).toBe(false);
    await post('roles', role('ok', pods));
    await post('rolebindings', binding('ok', 'Role', 'ok', ann));
    expect(
      await review('ann', {
        verb: 'list',
        resource: 'pods',
        namespace: 'course',
      }),
    ).toBe(true);

    const rules = (spec: object) =>
      cluster.ask(
        'POST',
        '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
        {
          body: { spec },
          as: 'ann',
        },
      );
    const { body } = await rules({ namespace: 'course' });
    expect(body.status.resourceRules).toContainEqual(pods);
    expect((await rules({})).body.message).toBe('no namespace on request');
  });

  it('are not asked for in two ways at once, nor in none', async () => {
    const ask = (spec: object) =>
      cluster.ask(
        'POST',
        '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews?fieldValidation=Strict',
        { body: { spec } },
      );
    expect((await ask({})).body.message).toBe(
      '.authorization.k8s.io "" is invalid: spec.resourceAttributes: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified',
    );
    const both = await ask({
      nonResourceAttributes: { verb: 'get', path: '/api' },
      resourceAttributes: { verb: 'get' },
    });
    expect(both.body.message).toContain(
      'Invalid value: {"Path":"/api","Verb":"get"}: cannot be specified in combination with resourceAttributes',
    );
    const odd = await ask({ resourceAttributes: { verb: 5 } });
    expect(odd.body.message).toContain(
      'cannot unmarshal number into Go struct field ResourceAttributes.spec.resourceAttributes.verb of type string',
    );
    const more = await ask({ resourceAttributes: { verb: 'get' }, foo: 1 });
    expect(more.body.message).toContain(
      'strict decoding error: unknown field "spec.foo"',
    );
  });

  it('let the creating user make a namespace that is not there, and apps in it', async () => {
    const apply = (path: string, object: object) =>
      cluster.ask('PATCH', `${path}?fieldManager=stateful-apps`, {
        body: object,
        type: 'application/apply-patch+yaml',
        as: 'create',
      });
    const map = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'c' },
    };
    const early = await apply('/api/v1/namespaces/lab/configmaps/c', map);
    expect(early.body.message).toBe('namespaces "lab" not found');
    const made = await apply('/api/v1/namespaces/lab', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'lab' },
    });
    expect(made.status).toBe(201);
    const late = await apply('/api/v1/namespaces/lab/configmaps/c', map);
    expect(late.status).toBe(201);
    const elsewhere = await apply(
      '/api/v1/namespaces/default/configmaps/c',
      map,
    );
    expect(elsewhere.status).toBe(403);
    const update = await cluster.ask(
      'PUT',
      '/api/v1/namespaces/lab/configmaps/c',
      {
        body: map,
        as: 'create',
      },
    );
    expect(update.body.message).toBe(
      `configmaps "c" is forbidden: User "${USER}" cannot update resource "configmaps" in API group "" in the namespace "lab"`,
    );
    const noCreate = await cluster.ask(
      'PATCH',
      '/api/v1/namespaces/lab/persistentvolumeclaims/p?fieldManager=x',
      {
        body: {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name: 'p' },
        },
        type: 'application/apply-patch+yaml',
        as: 'create',
      },
    );
    expect(noCreate.status).toBe(403);
  });

  it('are those of the user that a request is made as', async () => {
    const as = async (user: string, headers: Record<string, string>) => {
      const response = await fetch(
        `${cluster.url}/api/v1/namespaces/course/pods`,
        {
          headers: {
            Authorization: `Bearer ${cluster.tokens[user as 'admin']}`,
            ...headers,
          },
        },
      );
      return { status: response.status, body: await response.json() };
    };
    const refused = await as('admin', { 'Impersonate-User': 'bob' });
    expect(refused.body.message).toBe(
      'pods is forbidden: User "bob" cannot list resource "pods" in API group "" in the namespace "course"',
    );
    const read = await as('admin', {
      'Impersonate-User': 'system:serviceaccount:stateful-apps:read',
    });
    expect(read.status).toBe(200);
    await post('roles', role('ok', pods));
    const friends = { kind: 'Group', name: 'friends' };
    await post('rolebindings', binding('ok', 'Role', 'ok', friends));
    const friend = {
      'Impersonate-User': 'bob',
      'Impersonate-Group': 'friends',
    };
    expect((await as('admin', friend)).status).toBe(200);
    const notAllowed = await as('create', friend);
    expect(notAllowed.body.message).toBe(
      `users "bob" is forbidden: User "${USER}" cannot impersonate resource "users" in API group "" at the cluster scope`,
    );
  });
});
