import { createMockDirectory } from '@backstage/backend-test-utils';
import { ActionHarness } from '../__testUtils__/ActionHarness';

const CONSUL = 'stateful-apps:consul:create';
const NGINX = 'stateful-apps:nginx:create';
const place = { cluster: 'one', namespace: 'course' };
const consul = { ...place, name: 'registry', tls: true, acls: true };

describe('the actions that create apps', () => {
  let rig: ActionHarness;
  const workspace = createMockDirectory();

  beforeEach(() => {
    rig = new ActionHarness();
    workspace.clear();
  });

  it("creates the app on behalf of the task's user, and logs the changes", async () => {
    const entityRef = 'component:default/Registry';
    await rig.run(CONSUL, { ...consul, entityRef });
    expect(rig.apps.calls).toEqual([
      {
        name: 'createApp',
        user: expect.objectContaining({ userEntityRef: 'user:default/anna' }),
        dryRun: false,
      },
    ]);
    expect(rig.log).toContain('ok      The cluster answers.');
    expect(rig.log).toContain('created   StatefulSet course/registry');
    expect(rig.log).not.toContain('+kind: StatefulSet');
    // The scaffolder keeps the order only within a message.
    expect(rig.messages).toContainEqual(
      expect.stringMatching(
        /Preflight:.*Applied changes:.*created +StatefulSet/s,
      ),
    );
    expect(rig.outputs).toMatchObject({
      ...place,
      name: 'registry',
      appId: 'one/course/registry',
      entityRef,
      entityPath: '/catalog/default/component/registry',
      tabPath: '/catalog/default/component/registry/stateful',
      changes: rig.lines.filter(line => line.includes('created ')).length,
      files: [],
    });
  });

  it('changes nothing when it runs again, and says so', async () => {
    await rig.run(CONSUL, consul);
    rig.checkpoints.clear();
    rig.lines.length = 0;
    await rig.run(CONSUL, consul);
    expect(rig.outputs.changes).toBe(0);
    expect(rig.log).toContain('unchanged StatefulSet course/registry');
    expect(rig.log).toContain('nothing to change');
  });

  it('gives the address that an existing app has, not that of a new one', async () => {
    rig.apps.createAnswer = { security: { tls: false, acls: false } };
    await rig.run(CONSUL, { ...place, name: 'registry' });
    expect(rig.outputs).toMatchObject({
      address: 'http://registry-client.course.svc:8500',
      clientAccess: '',
    });
  });

  it('does not write again in a task that is recovered', async () => {
    await rig.run(CONSUL, consul);
    const { changes } = rig.outputs;
    await rig.run(CONSUL, consul);
    expect(rig.apps.calls).toHaveLength(1);
    expect(rig.outputs.changes).toBe(changes);
  });

  it('writes nothing in a dry run, and stores no checkpoint', async () => {
    await rig.run(CONSUL, consul, { isDryRun: true });
    expect(rig.apps.calls).toMatchObject([{ dryRun: true }]);
    expect(rig.checkpoints.size).toBe(0);
    expect(rig.log).toContain('would be written (dry run)');
    expect(rig.log).toContain('      +kind: StatefulSet');
  });

  it('logs all findings before it fails on a refusal', async () => {
    rig.apps.createAnswer = {
      outcome: 'refused',
      changes: [],
      preflight: {
        allowed: false,
        findings: [
          {
            check: 'names',
            level: 'refusal',
            sentence: 'Secret course/registry-ca belongs to somebody else.',
            next: 'Choose another name.',
          },
          { check: 'nodes', level: 'warning', sentence: 'Two nodes only.' },
        ],
      },
    };
    await expect(rig.run(CONSUL, consul)).rejects.toThrow(
      'The preflight refused course/registry on one. Nothing was written. Secret course/registry-ca belongs to somebody else. Choose another name.',
    );
    expect(rig.log).toContain('refused Secret course/registry-ca');
    expect(rig.log).toContain('warning Two nodes only.');
    expect(rig.checkpoints.size).toBe(0);
  });

  it('leaves it to the backend to refuse an ill-formed image', async () => {
    await rig.run(CONSUL, { ...consul, image: 'Not An Image' });
    expect(rig.apps.calls).toMatchObject([{ name: 'createApp' }]);
  });

  it('reports what exists and how to continue if a write fails', async () => {
    const object = { apiVersion: 'v1', kind: 'Service', name: 'registry' };
    rig.apps.createAnswer = {
      outcome: 'failed',
      changes: [{ object, change: 'created', diff: [] }],
      failure: {
        object: { ...object, kind: 'StatefulSet', namespace: 'course' },
        message: 'Out of quota.',
        next: 'Run it again, or delete it.',
      },
    };
    await expect(rig.run(CONSUL, consul)).rejects.toThrow(
      'StatefulSet course/registry: Out of quota. Run it again, or delete it.',
    );
    expect(rig.log).toContain('created   Service registry');
    expect(rig.checkpoints.size).toBe(0);
  });

  it('reports an unknown outcome if the connection breaks', async () => {
    jest
      .spyOn(rig.apps, 'createApp')
      .mockRejectedValue(new Error('fetch failed'));
    await expect(rig.run(CONSUL, consul)).rejects.toThrow(
      /not confirmed. Run the task again/,
    );
  });

  describe.each([
    [CONSUL, 'createApp'],
    ['stateful-apps:delete', 'deleteApp'],
  ])('a cancelled task of %s', (action, method) => {
    const ref = { cluster: 'practice', namespace: 'course', name: 'registry' };

    it('starts no change', async () => {
      const signal = AbortSignal.abort(new Error('Cancelled'));
      await expect(rig.run(action, ref, { signal })).rejects.toThrow(
        'The task was cancelled',
      );
      expect(rig.apps.calls.map(it => it.name)).not.toContain(method);
    });

    it('completes a change that has started', async () => {
      const abort = new AbortController();
      const change = rig.apps[method].bind(rig.apps);
      rig.apps[method] = async (request, options) => {
        abort.abort();
        options.signal?.throwIfAborted();
        return change(request, options);
      };
      await expect(
        rig.run(action, ref, { signal: abort.signal }),
      ).rejects.toThrow('this step had already finished');
      expect(rig.outputs.changes).toBeGreaterThan(0);
    });
  });

  it.each<[string, string, object, string]>([
    [
      'an even number of servers',
      CONSUL,
      { servers: 4 },
      'servers: Must be odd',
    ],
    [
      'an invalid size',
      NGINX,
      { volume: { type: 'claim', size: '10Gb' } },
      'Did you mean `10Gi`?',
    ],
    ['a name that is too long', CONSUL, { name: 'x'.repeat(300) }, 'name: '],
    [
      'html with a script',
      NGINX,
      { html: { source: 'inline', pages: { 0: '<script>1</script>' } } },
      'html.pages.0',
    ],
    [
      'credentials in an address',
      NGINX,
      { html: { source: 'git', repository: 'https://a:geheim@x.y/z' } },
      'html.repository',
    ],
    ['an unknown field', CONSUL, { token: 'geheim' }, 'Unrecognized key'],
    [
      'an ill-formed image in what is rendered',
      CONSUL,
      { mode: 'render', preset: 'course', image: 'Not An Image' },
      'image: "Not An Image" is not a valid image reference',
    ],
  ])(
    'refuses %s without calling the backend',
    async (_, id, input, message) => {
      const error = await rig
        .run(id, { ...place, name: 'pages', ...input })
        .catch(failure => failure);
      expect(error.message).toContain(message);
      expect(error.message).not.toContain('geheim');
      expect(rig.apps.calls).toEqual([]);
      expect(rig.log).not.toContain('geheim');
    },
  );

  it.each([CONSUL, NGINX])(
    'renders the default labels only on request: %s',
    async id => {
      const render = async more => {
        await rig.run(
          id,
          {
            ...place,
            name: 'app',
            mode: 'render',
            protectClaims: true,
            ...(id === CONSUL && { tls: true, acls: true }),
            ...more,
          },
          { workspacePath: workspace.path },
        );
        return workspace.content({ shouldReadAsText: true })['app.yaml'];
      };
      await expect(render({})).rejects.toThrow('useDefaults: required');
      expect(await render({ useDefaults: false })).not.toContain('cost-center');
      expect(await render({ useDefaults: true })).toContain(
        'cost-center: shop',
      );
    },
  );

  it('renders files into the workspace without calling the backend', async () => {
    await rig.run(
      CONSUL,
      {
        ...consul,
        mode: 'render',
        targetPath: 'manifests',
        useDefaults: false,
        protectClaims: true,
      },
      { workspacePath: workspace.path },
    );
    expect(rig.apps.calls).toEqual([]);
    expect(rig.outputs).toMatchObject({
      changes: 0,
      files: ['manifests/registry.yaml', 'manifests/registry.md'],
    });
    const { manifests } = workspace.content() as {
      manifests: Record<string, string>;
    };
    expect(manifests['registry.yaml']).toContain('kind: StatefulSet');
    expect(manifests['registry.yaml']).not.toContain('kind: Secret\n');
    expect(manifests['registry.md']).toContain('registry-gossip');
  });

  it('writes no file outside of the workspace', async () => {
    const input = { ...consul, mode: 'render', targetPath: '../elsewhere' };
    await expect(
      rig.run(CONSUL, input, { workspacePath: workspace.path }),
    ).rejects.toThrow('targetPath');
    expect(workspace.content()).toEqual({});
  });
});
