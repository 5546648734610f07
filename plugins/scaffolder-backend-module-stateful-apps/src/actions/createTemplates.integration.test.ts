import {
  createBackendModule,
  createBackendPlugin,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import {
  ANNOTATION_LOCATION,
  componentEntityV1alpha1Validator,
  CompoundEntityRef,
  Entity,
  parseEntityRef,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { ResponseError } from '@backstage/errors';
import { ScmIntegrations } from '@backstage/integration';
import {
  CatalogService,
  catalogServiceRef,
} from '@backstage/plugin-catalog-node';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import { createPublishGithubPullRequestAction } from '@backstage/plugin-scaffolder-backend-module-github';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
  ScaffolderService,
  scaffolderServiceRef,
} from '@backstage/plugin-scaffolder-node';
import { JsonValue } from '@backstage/types';
import {
  CreateAppRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  StatefulAppsService,
  statefulAppsServiceRef,
} from '@stateful-apps/backstage-plugin-node';
import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { parse } from 'yaml';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import { formOf } from '../__testUtils__/formOf';
import { startGitHub } from '../__testUtils__/startGitHub';
import { scaffolderModuleStatefulApps } from '../module';

// The scaffolder polls a task's events only once a second.
jest.setTimeout(60_000);

/** Each template with the text that its task ends with. */
const TEMPLATES = {
  'nginx-with-identities': undefined,
  'consul-cluster': [
    { title: 'Members', content: expect.stringContaining('Node  Address') },
  ],
};

const CLIENT_TEXT = {
  title: 'Connect a client',
  content: expect.stringMatching(
    /^```sh\n# .*-ca\.crt\n.*token create.*\n```\n$/s,
  ),
};

const FOLDER = resolve(__dirname, '../../../../templates');
const owner = 'group:default/guests';
const description = 'Says "hello": to all';
const anna = { credentials: mockCredentials.user('user:default/anna') };

interface TaskEnd {
  output?: { links: object[]; text?: object[] };
  error?: { message: string };
}

function readTemplate(name: string): Entity {
  const path = join(FOLDER, name, 'template.yaml');
  const template = parse(readFileSync(path, 'utf8'));
  template.metadata.annotations = { [ANNOTATION_LOCATION]: `file:${path}` };
  return template;
}

describe('the templates that create apps', () => {
  const requests: CreateAppRequest[] = [];
  /** The catalog-info.yaml of each, by `owner/repository`. */
  const repositories = new Map<string, string>();
  const entities = new Map<string, Entity>();
  let scaffolder: ScaffolderService;

  const { apps } = createHealthyHarness('registry');
  const createApp = apps.createApp.bind(apps);
  apps.createApp = async (request, options) => {
    requests.push(request);
    if (request.entity) {
      // The catalog reads it from the StatefulSet.
      entities.set(request.entityRef!, {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: { name: request.ref.name },
      });
    }
    return createApp(request, options);
  };

  const catalog = {
    getEntityByRef: async (ref: string | CompoundEntityRef) =>
      entities.get(stringifyEntityRef(parseEntityRef(ref))),
    addLocation: async ({ target }: { target: string }) => {
      const [, group, name] = new URL(target).pathname.split('/');
      const entity: Entity = parse(repositories.get(`${group}/${name}`)!);
      entities.set(stringifyEntityRef(entity), entity);
      return { location: { id: '1', type: 'url', target }, entities: [entity] };
    },
  };

  const publish = createTemplateAction({
    id: 'publish:github',
    schema: {
      input: {
        repoUrl: z => z.string(),
        description: z => z.string().optional(),
      },
      output: { repoContentsUrl: z => z.string() },
    },
    async handler(ctx) {
      const { host, searchParams } = new URL(`https://${ctx.input.repoUrl}`);
      const name = `${searchParams.get('owner')}/${searchParams.get('repo')}`;
      if (repositories.has(name)) throw new Error(`${name} exists already.`);
      const path = join(ctx.workspacePath, 'catalog-info.yaml');
      repositories.set(name, readFileSync(path, 'utf8'));
      ctx.output('repoContentsUrl', `https://${host}/${name}/blob/main`);
    },
  });

  let gitHub;
  let server;
  let lastTask;

  afterAll(() => gitHub.stop());

  beforeAll(async () => {
    gitHub = await startGitHub();
    const config = mockServices.rootConfig({
      data: {
        integrations: {
          github: [
            { host: 'github.com', apiBaseUrl: gitHub.url, token: 'unused' },
          ],
        },
      },
    });
    const propose = createPublishGithubPullRequestAction({
      integrations: ScmIntegrations.fromConfig(config),
      config,
    });
    for (const name of Object.keys(TEMPLATES)) {
      entities.set(`template:default/${name}`, readTemplate(name));
    }
    ({ server } = await startTestBackend({
      features: [
        scaffolderPlugin,
        scaffolderModuleStatefulApps,
        createBackendModule({
          pluginId: 'scaffolder',
          moduleId: 'git-host',
          register(env) {
            env.registerInit({
              deps: { actions: scaffolderActionsExtensionPoint },
              init: async ({ actions }) => actions.addActions(publish, propose),
            });
          },
        }),
        createBackendPlugin({
          pluginId: 'asking',
          register(env) {
            env.registerInit({
              deps: { service: scaffolderServiceRef },
              async init({ service }) {
                scaffolder = service;
              },
            });
          },
        }),
        createServiceFactory({
          service: statefulAppsServiceRef,
          deps: {},
          factory: () => apps as unknown as StatefulAppsService,
        }),
        createServiceFactory({
          service: catalogServiceRef,
          deps: {},
          factory: () => catalog as unknown as CatalogService,
        }),
      ],
    }));
  });

  beforeEach(() => {
    requests.length = 0;
    repositories.clear();
  });

  /** Runs a template to completion with a filled-in form. */
  async function run(template: string, more: Record<string, JsonValue>) {
    const templateRef = `template:default/${template}`;
    const { parameters } = entities.get(templateRef)!.spec as {
      parameters: Parameters<typeof formOf>[0];
    };
    const values = { ...formOf(parameters), description, ...more };
    const { taskId } = await scaffolder.scaffold({ templateRef, values }, anna);
    return follow(taskId);
  }

  async function follow(taskId: string, since?: number) {
    let after = since;
    for (;;) {
      const events = await scaffolder.getLogs({ taskId, after }, anna);
      const end = events.find(({ type }) => type === 'completion');
      if (end) {
        lastTask = [taskId, end.id];
        const { output, error } = end.body as typeof end.body & TaskEnd;
        if (error) throw new Error(error.message);
        return output;
      }
      after = events.at(-1)?.id;
    }
  }

  it.each(Object.entries(TEMPLATES))(
    '%s describes the component on the StatefulSet if no repository is given',
    async (template, text) => {
      const name = `${template}-alone`;
      const output = await run(template, { name });
      expect(requests).toMatchObject([
        { ref: { name }, entity: { owner, description } },
      ]);
      expect(repositories.size).toBe(0);
      expect(output?.links).toMatchObject([
        {
          url: `/catalog/default/component/${name}/stateful?app=practice%2Fcourse%2F${name}`,
        },
        { entityRef: `component:default/${name}` },
      ]);
      expect(output?.text).toEqual([
        {
          title: 'Result',
          content: expect.stringMatching(
            /^Created the .*\]\(\/catalog\/\S+\)\.\s+Healthy.*\s*$/,
          ),
        },
        ...(text ?? []),
        {
          title: 'Address',
          content: expect.stringMatching(/port-forward service\/\S+-client/),
        },
        ...(text ? [CLIENT_TEXT] : []),
      ]);
    },
  );

  it.each(Object.keys(TEMPLATES))(
    '%s passes the pod security on only if the form changes it',
    async template => {
      await run(template, {
        name: `${template}-any`,
        podSecurity: 'arbitrary-uid',
      });
      await run(template, { name: `${template}-usual` });
      expect(requests[0].options).toHaveProperty(
        'podSecurity',
        'arbitrary-uid',
      );
      expect(requests[1].options).not.toHaveProperty('podSecurity');
    },
  );

  it.each(Object.keys(TEMPLATES))(
    '%s opens a pull request with one folder, and touches no cluster',
    async template => {
      const output = await run(template, {
        name: 'shop ',
        delivery: 'pullRequest',
        pullRequest: ' acme/deploy ',
        podSecurity: 'arbitrary-uid',
        image: 'mirror/app:1.22',
        imagePullSecret: 'mirror-login',
      });
      expect(requests).toEqual([]);
      expect(output.links).toMatchObject([
        { url: 'https://example.com/pull/1' },
      ]);
      expect(output.text).toMatchObject([
        { content: expect.stringContaining('No cluster was changed') },
      ]);
      const { url, files } = gitHub.pulls.at(-1);

      expect(url).toBe('/repos/acme/deploy/pulls');
      expect(Object.keys(files)).toHaveLength(4);
      const read = path => files[`apps/practice/course/shop/${path}`];
      expect(parse(read('catalog-info.yaml')).spec.owner).toBe(owner);
      expect(parse(read('catalog-info.yaml')).metadata.name).toBe('shop');
      const [manifest] = parse(read('kustomization.yaml')).resources;
      const { metadata, spec } = parse(read(manifest).split('---\n').at(-1));
      expect(metadata.annotations['stateful-apps.io/expected-owner']).toBe(
        owner,
      );
      expect(spec.template.spec).toMatchObject({
        securityContext: { runAsNonRoot: true },
        containers: [{ image: 'mirror/app:1.22' }],
        imagePullSecrets: [{ name: 'mirror-login' }],
      });
      expect(spec.template.spec.securityContext.runAsUser).toBeUndefined();
    },
  );

  it.each([undefined, false, true])(
    'applies every setting with allSettings: %s, and ignores stray spaces',
    async allSettings => {
      const settings = { preset: 'course', tls: true, acls: true };
      const output = await run('consul-cluster', {
        ...settings,
        allSettings,
        name: ' guarded ',
        cpu: ' 100 m',
        memory: '1 GiB ',
        image: ' mirror:5000/consul:1.22 ',
        imagePullSecret: ' ',
      });
      expect(requests).toMatchObject([
        {
          entityRef: 'component:default/guarded',
          options: {
            ...settings,
            gossipEncryption: true,
            image: 'mirror:5000/consul:1.22',
            resources: { requests: { cpu: '100m', memory: '1Gi' } },
          },
        },
      ]);
      expect(output.text.at(-1).content).toContain('exec guarded-0');
    },
  );

  it.each([
    [{}, true, true],
    [{ tls: undefined, acls: undefined, preset: undefined }, true, true],
    [{ tls: false }, false, true],
    [{ tls: false, acls: false }, false, false],
    [{ preset: 'course' }, false, false],
    [{ preset: 'course', acls: true }, true, true],
  ])(
    'gives Consul with %j TLS: %s and ACLs: %s, in a pull request too',
    async (values, tls, acls) => {
      const [output] = await Promise.all([
        run('consul-cluster', values),
        run('consul-cluster', {
          ...values,
          delivery: 'pullRequest',
          pullRequest: 'acme/deploy',
        }),
      ]);
      expect(requests).toMatchObject([{ options: { tls, acls } }]);
      expect(output.text.at(-1).title).toBe(
        tls || acls ? 'Connect a client' : 'Address',
      );
      const { files } = gitHub.pulls.at(-1);
      const yaml =
        files['apps/practice/course/registry/manifests/registry.yaml'];
      expect(yaml.includes('registry-tls')).toBe(tls);
      expect(yaml.includes('registry-acl')).toBe(acls);
    },
  );

  it('validates a setting that is not shown', async () => {
    await expect(run('consul-cluster', { preset: 'other' })).rejects.toThrow(
      '400',
    );
  });

  it('says that a refused request wrote nothing', async () => {
    const refusal = await ResponseError.fromResponse(
      Response.json(
        {
          error: { name: 'NotAllowedError', message: 'Denied.' },
          response: { statusCode: 403 },
        },
        { status: 403 },
      ),
    );
    jest.spyOn(apps, 'createApp').mockRejectedValueOnce(refusal);
    await expect(run('consul-cluster', {})).rejects.toThrow(
      'Nothing was written. Cause: Denied.',
    );
  });

  const post = (path, body) =>
    fetch(`http://127.0.0.1:${server.port()}/api/scaffolder/v2/${path}`, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        Authorization: mockCredentials.user.header('user:default/anna'),
      },
      body: JSON.stringify(body),
    });

  it.each(Object.keys(TEMPLATES))(
    '%s can be retried after its create step',
    async template => {
      expect(readTemplate(template).spec.EXPERIMENTAL_recovery).toEqual({
        EXPERIMENTAL_strategy: 'startOver',
      });
      jest
        .spyOn(apps, 'getApp')
        .mockRejectedValueOnce(
          await ResponseError.fromResponse(new Response('', { status: 401 })),
        );
      await expect(
        run(template, { name: `${template}-retried`, memory: '1Gi' }),
      ).rejects.toThrow(/expired/);
      expect(requests[0].options.resources).toEqual({
        requests: { memory: '1Gi' },
      });
      await post(`tasks/${lastTask[0]}/retry`, {});
      expect(await follow(...lastTask)).toHaveProperty('links');
      expect(new Set(requests.map(it => it.taskId))).toEqual(
        new Set([lastTask[0]]),
      );
    },
  );

  it('skips the dry run of steps for an app that does not exist yet', async () => {
    const ref = { cluster: 'practice', namespace: 'course', name: 'planned' };
    const steps = [
      {
        action: 'stateful-apps:consul:create',
        input: { ...ref, servers: '3', persistence: { size: '1Gi' } },
      },
      { action: 'stateful-apps:consul:backup', input: ref },
    ];
    const response = await post('dry-run', {
      template: {
        ...readTemplate('consul-cluster'),
        spec: { type: 'service', steps },
      },
      values: {},
      directoryContents: [],
    });
    expect(await response.text()).toContain('Dry run: skipped');
  });

  it('passes the backup schedule on only if the form has one', async () => {
    await run('consul-cluster', { name: 'hourly', backupSchedule: '1h' });
    await run('consul-cluster', { name: 'unscheduled' });
    expect(requests[0].options).toHaveProperty('backupSchedule', '1h');
    expect(requests[1].options).not.toHaveProperty('backupSchedule');
  });

  it.each(Object.keys(TEMPLATES))(
    '%s registers a catalog-info.yaml with the annotations once if a repository is given',
    async template => {
      const name = `${template}-kept`;
      const repository = `course/${name}`;
      await run(template, { name, delivery: 'repository', repository });
      const [{ ref, entity }] = requests;
      expect(entity).toBeUndefined();
      const file = parse(repositories.get(repository)!);
      expect(await componentEntityV1alpha1Validator.check(file)).toBe(true);
      expect(file).toMatchObject({
        metadata: {
          name,
          description,
          annotations: {
            'stateful-apps.io/statefulset': stringifyAppRef(ref),
            'backstage.io/kubernetes-cluster': ref.cluster,
            'backstage.io/kubernetes-namespace': ref.namespace,
            'backstage.io/kubernetes-label-selector': `app=${name}`,
          },
        },
        spec: { owner },
      });
      expect(entities.get(`component:default/${name}`)).toEqual(file);
      // The git host takes no second repository of this name.
      // A caller of 0.4.0 sends no delivery.
      await run(template, { name, delivery: undefined, repository });
      expect(requests).toHaveLength(2);
    },
  );
});
