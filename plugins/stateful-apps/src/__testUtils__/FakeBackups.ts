import { backupView } from '@stateful-apps/engine/testUtils';
import { http, HttpResponse } from 'msw';
import { NOW } from './now';

const BASE =
  'http://localhost:7007/api/stateful-apps/apps/practice/course/consul/backups';

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** The backup routes of `practice/course/consul`. A test ends runs and rehearsals by changing `view`. */
export class FakeBackups {
  view = {
    items: [
      backupView({ id: 'new', createdAt: '2026-11-22T09:58:00Z' }),
      backupView({ id: 'old', createdAt: '2026-11-22T08:58:00Z' }),
    ],
    runs: [],
    status: { state: 'ok', lastAt: '2026-11-22T09:58:00Z' },
    warnings: [],
    denied: {},
  };
  changes = [
    { key: 'app/a,b', change: 'added', values: { backup: base64('<b>é</b>') } },
    { key: 'app/c', change: 'changed', values: { backup: '', live: '/w==' } },
    { key: 'other', change: 'removed', values: { live: base64('new') } },
  ];
  stateChanges: any = {
    warnings: [
      {
        code: 'access-returns',
        message: 'Revoke it again.',
        count: 5,
        names: ['token a', 'token b', 'token c', 'token <d>'],
      },
    ],
    keys: { added: 1, changed: 1, removed: 1 },
    records: [
      {
        type: 'services',
        title: 'Service instances',
        totals: { added: 0, changed: 0, removed: 1 },
        items: [{ name: 'shop on node-1', change: 'removed' }],
      },
    ],
  };
  /** Error messages that routes answer with, by route name. */
  failures: Record<string, string> = {};
  /** Path and query of each request, below `/backups`. */
  readonly requests: string[] = [];
  readonly uploadTypes: string[] = [];

  readonly handlers = [
    this.#route('list', http.get, '', () => this.view),
    this.#route('create', http.post, '', () => {
      const run = {
        id: 'run',
        trigger: 'manual',
        state: 'running',
        startedAt: NOW,
      };
      this.view.runs.unshift(run);
      return run;
    }),
    this.#route('upload', http.post, '/upload', ({ request }) => {
      this.uploadTypes.push(request.headers.get('content-type'));
      this.view.items.unshift(backupView({ id: 'file', trigger: 'upload' }));
      return this.view.items[0];
    }),
    this.#route('download', http.get, '/:id/download', () => 'snapshot'),
    this.#route('rehearse', http.post, '/:id/rehearsals', ({ params }) => {
      const backup = this.view.items.find(({ id }) => id === params.id);
      backup.rehearsal = { id: 'trial', state: 'running', startedAt: NOW };
      return backup.rehearsal;
    }),
    this.#route('diff', http.get, '/:id/diff', ({ request, params }) => {
      const query = new URL(request.url).searchParams;
      const items = this.changes
        .filter(({ key }) => key.startsWith(query.get('prefix') ?? ''))
        .map(({ values, ...item }) =>
          query.get('values') === 'true' ? { ...item, values } : item,
        );
      const totals = { added: 0, changed: 0, removed: 0, unchanged: 9 };
      for (const { change } of items) totals[change] += 1;
      return {
        backupId: params.id,
        asOf: NOW,
        totals,
        items,
        isTruncated: false,
        counts: { backup: { tokens: 2 }, live: { tokens: 3 } },
        changes: this.stateChanges,
      };
    }),
  ];

  #route(name, method, path, answer) {
    return method(`${BASE}${path}`, info => {
      this.requests.push(info.request.url.slice(BASE.length));
      const { restore, download } = this.view.denied;
      if (name === 'diff' && restore && download)
        return HttpResponse.json(
          {
            error: { name: 'NotAllowedError', message: 'You cannot compare.' },
            response: { statusCode: 403 },
          },
          { status: 403 },
        );
      const message = this.failures[name];
      if (!message) return HttpResponse.json(answer(info));
      return HttpResponse.json(
        { error: { name: 'Error', message }, response: { statusCode: 409 } },
        { status: 409 },
      );
    });
  }
}
