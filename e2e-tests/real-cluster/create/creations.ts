import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { CLUSTER } from '../backend/settings';
import { RESOURCES } from '../cluster/compliant';
import { SITES_REPOSITORY } from '../cluster/prerequisites';

type Input = Record<string, unknown>;

/** One template of this run: its app, its input and its catalog entity. */
export interface Creation {
  /** Name of the template, unique in the run. */
  name: string;
  ref: AppRef;
  input: Input;
  template: object;
}

interface Step {
  id: string;
  name: string;
  action: string;
  input: Input;
}

function templateOf(name: string, steps: Step[]): object {
  return {
    apiVersion: 'scaffolder.backstage.io/v1beta3',
    kind: 'Template',
    metadata: { name, title: name },
    spec: {
      owner: 'group:default/guests',
      type: 'service',
      parameters: [],
      steps,
      output: {
        text: [
          { title: 'App', content: '${{ steps.run.output.appId }}' },
          { title: 'In words', content: '${{ steps.run.output.explanation }}' },
        ],
      },
    },
  };
}

/**
 * A template with one action, for an app at `ref`; the actions in `then` run
 * after it.
 */
export function creation(
  name: string,
  action: string,
  ref: AppRef,
  input: Input = {},
  then: string[] = [],
): Creation {
  const whole = {
    ...ref,
    ...(action.endsWith(':create') && { resources: RESOURCES }),
    ...input,
  };
  const steps = [
    { id: 'run', name: action, action, input: whole },
    ...then.map((next, index) => ({
      id: `then-${index}`,
      name: next,
      action: next,
      input: { ...ref },
    })),
  ];
  return { name, ref, input: whole, template: templateOf(name, steps) };
}

/** The suffixes of the namespaces in which apps are created. */
export const CREATION_NAMESPACES = {
  /** Apps are created here by applying. */
  apply: 'create',
  /** The rendered manifests of the same apps are applied here by hand. */
  render: 'rendered',
  /** Listed in the configuration, but without RoleBindings. */
  withoutRights: 'norights',
  /** Holds the app with TLS and ACLs that is backed up and restored. */
  backups: 'backups-secured',
};

const WAIT = ['stateful-apps:wait-ready'];
const CREATE_CONSUL = 'stateful-apps:consul:create';
const CREATE_NGINX = 'stateful-apps:nginx:create';
const DELETE = 'stateful-apps:delete';

/** A cluster with an owner and every feature that requires a Secret. */
const SECURED = {
  entityRef: 'component:default/created-secured',
  entity: { owner: 'group:default/guests' },
  preset: 'recommended',
  persistence: { type: 'claim', size: '100Mi' },
  tls: true,
  acls: true,
};

/** The backend of these templates has no `useAppSecrets`, so ACLs require an entry in its config. */
const OPEN = { preset: 'recommended', tls: false, acls: false };

export const PAGES = {
  '0': '<!doctype html><title>Morning</title><h1>Good morning</h1>',
  '1': '<!doctype html><title>Night</title><h1>Good night</h1>',
};

const WEB = {
  entityRef: 'component:default/created-web',
  html: { source: 'inline', pages: PAGES },
  volume: { type: 'claim', size: '100Mi' },
};

/** A request that must be refused, and the expected error. */
export interface RefusedCreation extends Creation {
  because: RegExp;
}

/** All templates of a run whose names begin with `prefix`. */
export function creationsOf(prefix: string) {
  const place = (name: string): AppRef => ({
    cluster: CLUSTER,
    namespace: `${prefix}-${CREATION_NAMESPACES.apply}`,
    name,
  });
  const consul = (name: string, input: Input) =>
    creation(name, CREATE_CONSUL, place(name), input, WAIT);
  const nginx = (name: string, input: Input) =>
    creation(name, CREATE_NGINX, place(name), input, WAIT);
  return {
    /** Created in every run. */
    smoke: {
      nginxClaims: nginx('web', WEB),
      consulSecured: consul('secured', SECURED),
      consulCourse: consul('course', { preset: 'course' }),
    },
    /** Created one after another in a full run. */
    full: {
      nginxGit: nginx('sites', {
        html: {
          source: 'git',
          repository: SITES_REPOSITORY,
        },
        volume: { type: 'emptyDir' },
      }),
      nginxGenerated: nginx('pages', { volume: { type: 'emptyDir' } }),
      consulRecommended: consul('recommended', OPEN),
      consulEmptyDir: consul('scratch', {
        ...OPEN,
        persistence: { type: 'emptyDir' },
      }),
      consulWithoutVolume: consul('bare', {
        ...OPEN,
        persistence: { type: 'none' },
      }),
      consulCourseClaims: consul('coursedisk', {
        preset: 'course',
        persistence: { type: 'claim', size: '100Mi' },
      }),
      consulCourseSecured: consul('coursesafe', {
        preset: 'course',
        gossipEncryption: true,
        tls: true,
        acls: true,
      }),
    },
    /** Has TLS and ACLs, and no volumes. */
    backedUp: creation(
      'backedup',
      CREATE_CONSUL,
      {
        ...place('backedup'),
        namespace: `${prefix}-${CREATION_NAMESPACES.backups}`,
      },
      {
        preset: 'recommended',
        persistence: { type: 'none' },
        tls: true,
        acls: true,
      },
      WAIT,
    ),
    dryRun: creation('dryrun', CREATE_CONSUL, place('dryrun'), OPEN),
    /** The manifests of two apps that are created, too. */
    rendered: {
      web: creation('renderedweb', CREATE_NGINX, place('web'), {
        ...WEB,
        mode: 'render',
        useDefaults: true,
        protectClaims: true,
      }),
      secured: creation('renderedsecured', CREATE_CONSUL, place('secured'), {
        ...SECURED,
        mode: 'render',
        useDefaults: true,
        protectClaims: true,
      }),
    },
    /** Changes to the `course` cluster while it runs. */
    changes: {
      fewer: creation('fewer', CREATE_CONSUL, place('course'), {
        preset: 'course',
        servers: 1,
      }),
      newer: creation(
        'newer',
        CREATE_CONSUL,
        place('course'),
        { preset: 'course', image: 'hashicorp/consul:latest' },
        WAIT,
      ),
    },
    deletion: creation('deletion', DELETE, place('secured')),
    /** Requests that concern what the deleted app has left behind. */
    left: {
      taken: creation('taken', CREATE_CONSUL, place('secured'), {
        ...SECURED,
        entity: { owner: 'user:default/somebody' },
      }),
      deleted: creation('left', DELETE, place('secured'), {
        deleteClaims: true,
        deleteSecrets: true,
      }),
    },
    health: creation('health', 'stateful-apps:consul:health', place('course'), {
      failWhenWorseThan: 'healthy',
    }),
    explained: creation(
      'explained',
      'stateful-apps:explain-stateful-app',
      place('course'),
    ),
    refused: {
      'an even number of servers': refused(
        /servers.*odd/i,
        creation('even', CREATE_CONSUL, place('even'), { servers: 2 }),
      ),
      'a size of 10Gb': refused(
        /10Gi/,
        creation('size', CREATE_CONSUL, place('size'), {
          persistence: { type: 'claim', size: '10Gb' },
        }),
      ),
      'a name of 300 characters': refused(
        /name/,
        creation('long', CREATE_NGINX, place('a'.repeat(300))),
      ),
      'a script in the html': refused(
        /script/,
        creation('script', CREATE_NGINX, place('script'), {
          html: {
            source: 'inline',
            pages: { '0': '<script>alert(1)</script>', '1': '<p>1</p>' },
          },
        }),
      ),
      'a git address with credentials': refused(
        /credentials|password/i,
        creation('credentials', CREATE_NGINX, place('credentials'), {
          html: {
            source: 'git',
            repository: 'https://anna:secret@example.com/team/sites',
          },
        }),
      ),
      'a namespace without rights': refused(
        /lacks RBAC permissions/,
        creation('norights', CREATE_NGINX, {
          ...place('norights'),
          namespace: `${prefix}-${CREATION_NAMESPACES.withoutRights}`,
        }),
      ),
      'a namespace that is not named': refused(
        /kube-system/,
        creation('elsewhere', CREATE_NGINX, {
          ...place('elsewhere'),
          namespace: 'kube-system',
        }),
      ),
      "somebody else's Secret of the same name": refused(
        /foreign-gossip/,
        creation('foreign', CREATE_CONSUL, place('foreign')),
      ),
      'ACLs without a token for the backend': refused(
        /no ACL token.*--app-secrets.*acls: false/s,
        creation('tokenless', CREATE_CONSUL, place('tokenless')),
      ),
      'more servers than nodes': refused(
        /would stay Pending/,
        creation('many', CREATE_CONSUL, place('many'), { servers: 5 }),
      ),
    },
  };
}

function refused(because: RegExp, asked: Creation): RefusedCreation {
  return { ...asked, because };
}

export type Creations = ReturnType<typeof creationsOf>;

/** Every template of the run, for the catalog. */
export function allCreations(creations: Creations): Creation[] {
  return Object.values(creations).flatMap(entry =>
    'template' in entry
      ? [entry as Creation]
      : Object.values(entry as Record<string, Creation>),
  );
}
