import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { nginxRequest } from '../../__testUtils__/createRequests';

export const app = { cluster: 'one', namespace: 'course', name: 'consul' };
/** Names no run and no backup. */
export const ID = '5f2b3c44-0000-4000-8000-0123456789ab';
const initiator = 'user:default/mock';

/** A request to a route, and what guards it. */
export interface RouteCase {
  route: string;
  query?: string;
  body?: object;
  /** Each is required, and together they suffice. Without `stateful-apps.`. */
  needs: string[];
  /** Set if a caller without the permission gets an empty result, and no 403. */
  filters?: true;
  /** Set if a service is refused before the audit event. */
  usersOnly?: true;
  /** The event ID, the severity and the metadata with which the event starts. */
  event?: [string, string, object];
}

const READ = ['app.read'];
const EXECUTE = ['repair.execute'];

const read = (route: string, meta: object, more = {}): RouteCase => ({
  route,
  needs: READ,
  event: ['app-read', 'low', meta],
  ...more,
});

const readApp = (path: string, queryType: string, meta = {}, more = {}) =>
  read(`GET ${APP_PATH}${path}`, { queryType, app, ...meta }, more);

const write = (
  route: string,
  needs: string[],
  [eventId, severity, meta]: [string, string, object],
  more = {},
): RouteCase => ({
  route: route.replace(' ', ` ${APP_PATH}`),
  needs,
  event: [eventId, severity, { app, initiator, ...meta }],
  ...more,
});

const drain = { type: 'drain-node', node: 'node-1' };
const restart = { repair: 'restart' };
const approval = { request: restart, planId: '0'.repeat(64), reason: 'Why' };
const deletion = { deleteClaims: true, deleteSecrets: false };
const hosts = ['node-1@1'];
const at = '2026-01-01T00:00:00Z';
const usersOnly = true;

const creation = (
  route: string,
  actionType: string,
  query = '',
): RouteCase => ({
  route,
  query,
  body: nginxRequest(),
  needs: ['app.create'],
  usersOnly,
  event: [
    'app-create',
    'medium',
    { actionType, app: nginxRequest().ref, kind: 'nginx', initiator },
  ],
});

const APPS: RouteCase[] = [
  read('GET /apps', { queryType: 'list' }),
  read(
    'GET /apps',
    { queryType: 'list', entityRef: 'component:default/a' },
    { query: 'entityRef=component:default/a' },
  ),
  read('GET /entities', { queryType: 'entities' }),
  read('GET /events', { queryType: 'stream-list' }),
  read(
    'GET /nodes',
    { queryType: 'nodes', cluster: 'one' },
    { query: 'cluster=one' },
  ),
  read(
    'POST /forecast',
    { queryType: 'cluster-forecast', cluster: 'one', type: drain.type },
    { body: { cluster: 'one', ...drain } },
  ),
  read(
    `POST ${APP_PATH}/forecast`,
    { queryType: 'forecast', app, question: drain },
    { body: drain },
  ),
  readApp('', 'by-name'),
  readApp('/events', 'stream-by-name'),
  ...['history', 'timeline', 'advice', 'server-views', 'drain-order'].map(it =>
    readApp(`/${it}`, it),
  ),
  ...[
    ['logs', 'logs'],
    ['logs/events', 'stream-logs'],
  ].map(([path, queryType]): RouteCase => ({
    route: `GET ${APP_PATH}/${path}`,
    query: 'previous=true',
    needs: ['diagnostics.read'],
    event: ['app-read', 'medium', { queryType, app, previous: true }],
  })),
  readApp('/trends', 'trends', { initiator }),
  read(
    'GET /activity',
    { queryType: 'activity', initiator },
    { filters: true },
  ),
  read(
    'GET /leftover-claims',
    { queryType: 'leftover-claims', cluster: 'one', initiator },
    { query: 'cluster=one', filters: true },
  ),
  { route: 'GET /access', needs: [] },
  { route: 'GET /access', query: 'app=one/course/consul', needs: READ },
  {
    route: 'POST /setup/check',
    needs: ['setup.check', 'app.read'],
    event: ['setup-check', 'medium', { initiator }],
  },
  {
    route: 'POST /setup/test-alert',
    needs: ['setup.check', 'app.read'],
    usersOnly,
    event: ['setup-test-alert', 'low', { initiator }],
  },
];

const CREATION: RouteCase[] = [
  {
    route: 'GET /create/options',
    needs: ['app.create'],
    filters: true,
    usersOnly,
    event: ['app-create', 'low', { actionType: 'options', initiator }],
  },
  creation('POST /create/preflight', 'preflight'),
  creation('POST /create', 'dry-run', 'dryRun=true'),
  creation('POST /create', 'apply'),
  ...[
    ['dry-run', 'medium', 'dryRun=true'],
    ['apply', 'high', ''],
  ].map(([actionType, severity, query]) =>
    write(
      'POST /deletion',
      ['app.delete'],
      ['app-delete', severity, { actionType, ...deletion }],
      { query, body: deletion, usersOnly },
    ),
  ),
  ...['consul-members', 'consul-voters'].map(queryType =>
    write(
      `GET /${queryType}`,
      ['app.create', 'app.read'],
      ['app-read', 'medium', { queryType }],
      { usersOnly },
    ),
  ),
];

const OPERATIONS: RouteCase[] = [
  ...[
    ['GET', { query: 'repair=restart' }] as const,
    ['POST', { body: restart }] as const,
  ].map(([method, more]) =>
    write(
      `${method} /repair-plan`,
      READ,
      [
        'app-read',
        expect.any(String),
        { queryType: 'repair-plan', ...restart },
      ],
      more,
    ),
  ),
  readApp('/repairs', 'repairs', { initiator }),
  readApp('/repairs/{id}', 'repair', { repair: ID, initiator }),
  readApp('/repairs/{id}/backups', 'repair-backups', { repair: ID, initiator }),
  write(
    'POST /repairs',
    EXECUTE,
    ['app-repair', 'high', { actionType: 'start', ...approval }],
    { body: { ...approval, name: app.name, expiresAt: at } },
  ),
  write('POST /repairs/{id}/cancel', EXECUTE, [
    'app-repair',
    'medium',
    { actionType: 'cancel', repair: ID },
  ]),
  write(
    'GET /repairs/{id}/backups/{file}',
    ['snapshot.download'],
    ['app-repair', 'high', { actionType: 'read-backup', repair: ID, name: ID }],
  ),
  write(
    'POST /host-confirmations',
    ['host.confirm', 'app.read'],
    ['app-repair', 'high', { actionType: 'confirm-hosts', hosts }],
    { body: { request: { repair: 'quorum' }, hosts, names: ['node-1'] } },
  ),
  write(
    'POST /accepted-losses',
    ['app.read', 'backup.restore'],
    ['app-repair', 'high', { actionType: 'accept-loss', at }],
    { body: { at } },
  ),
  ...['GET', 'POST'].map(method =>
    write(
      `${method} /recovery-check`,
      READ,
      ['app-read', 'low', { queryType: 'recovery-check' }],
      { usersOnly },
    ),
  ),
];

const BACKUPS: RouteCase[] = [
  readApp('/backups', 'backups', { initiator }),
  readApp('/backups/runs/{runId}', 'backup-run', { run: ID, initiator }),
  write(
    'POST /backups',
    ['backup.create'],
    ['app-backup', 'medium', { actionType: 'create' }],
  ),
  write(
    'POST /backups/upload',
    ['backup.create'],
    ['app-backup', 'medium', { actionType: 'upload' }],
    { usersOnly },
  ),
  write(
    'GET /backups/{id}/download',
    ['snapshot.download'],
    ['app-backup', 'high', { actionType: 'download', backup: ID }],
    { usersOnly },
  ),
  ...(
    [
      [false, 'medium', ['app.read', 'repair.execute', 'backup.restore']],
      [false, 'medium', ['app.read', 'snapshot.download']],
      [true, 'high', ['app.read', 'snapshot.download']],
    ] as const
  ).map(([values, severity, needs]) =>
    write(
      'GET /backups/{id}/diff',
      [...needs],
      [
        'app-backup',
        severity,
        { actionType: 'diff', backup: ID, prefix: 'a', values },
      ],
      { query: `prefix=a&values=${values}`, usersOnly },
    ),
  ),
  write(
    'POST /backups/{id}/rehearsals',
    ['backup.rehearse'],
    ['app-backup', 'high', { actionType: 'rehearse', backup: ID }],
  ),
];

const RESTORE_TESTS: RouteCase[] = [
  read(
    'GET /restore-tests',
    { queryType: 'restore-tests', initiator },
    { filters: true },
  ),
  readApp('/restore-tests', 'restore-tests', { initiator }),
  readApp('/restore-tests/{id}', 'restore-test', { test: ID, initiator }),
  write(
    'GET /restore-tests/{id}/log',
    ['diagnostics.read'],
    ['app-read', 'medium', { queryType: 'restore-test-log', test: ID }],
  ),
  write(
    'POST /restore-tests',
    ['backup.rehearse'],
    ['app-backup', 'high', { actionType: 'test', snapshot: ID }],
    { body: { snapshot: ID } },
  ),
  write(
    'POST /restore-tests/{id}/accept',
    ['app.read', 'backup.restore'],
    ['app-backup', 'high', { actionType: 'accept-test', test: ID }],
  ),
];

/** At least one case for each route of the OpenAPI document. */
export const EVERY_ROUTE = [
  ...APPS,
  ...CREATION,
  ...OPERATIONS,
  ...BACKUPS,
  ...RESTORE_TESTS,
];
