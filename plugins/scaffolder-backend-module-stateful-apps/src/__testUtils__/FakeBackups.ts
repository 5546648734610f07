import { backupView } from '@stateful-apps/engine/testUtils';
import { backendError } from './backendError';

/** Backups as the backend has them. A run or rehearsal ends when it is read for the second time. */
export class FakeBackups {
  view = {
    items: [backupView({ id: '20261122T100000Z-3f9a1c5e7b20' })],
    runs: [],
    status: { state: 'ok' },
    warnings: [],
    denied: {},
  };
  /** Runs and rehearsals that start while this is set fail with it. */
  failure?: string;
  /** Thrown by the next reads of a run, one each. */
  readErrors: Error[] = [];
  neverEnds = false;
  /** Every run and rehearsal that was started. */
  readonly started = [];
  readonly #endings = new Map();

  async list() {
    const view = structuredClone(this.view);
    for (const { rehearsal } of this.view.items) this.#end(rehearsal);
    return view;
  }

  async create() {
    const backupId = `backup-${this.started.length + 1}`;
    const run = this.#start({ state: 'succeeded', backupId, bytes: 2048 });
    this.view.runs.unshift(run);
    return { ...run };
  }

  async getRun(_ref, id) {
    if (this.readErrors.length > 0) throw this.readErrors.shift();
    const run = this.view.runs.find(each => each.id === id);
    if (!run) throw await backendError(404, `There is no run ${id}.`);
    const seen = { ...run };
    this.#end(run);
    return seen;
  }

  async diff() {
    return { items: [] };
  }

  async rehearse(_ref, backupId) {
    const backup = this.view.items.find(({ id }) => id === backupId);
    backup.rehearsal = this.#start({
      state: 'passed',
      restoreMs: 120,
      counts: { keys: 3 },
    });
    return { ...backup.rehearsal };
  }

  /** Overrides fields in the result of a restore test. */
  testResult = {};

  /** Stands for `restoreTests.start`. */
  async start(_ref, request) {
    const test = this.#start({ state: 'passed', ...this.testResult });
    return Object.assign(test, {
      request,
      engine: 'postgresql',
      copy: request.snapshot ?? 'newest',
      reason: this.failure ?? 'It read 2 rows.',
      counts: { rows: 2 },
    });
  }

  /** Stands for `restoreTests.get`. */
  async get(_ref, id) {
    const test = this.started.find(each => each.id === id);
    const seen = { ...test };
    this.#end(test);
    return seen;
  }

  #start(success) {
    const job = { id: `job-${this.started.length + 1}`, state: 'running' };
    this.started.push(job);
    this.#endings.set(
      job,
      this.failure ? { state: 'failed', error: this.failure } : success,
    );
    return job;
  }

  #end(job) {
    if (job?.state !== 'running' || this.neverEnds) return;
    Object.assign(job, this.#endings.get(job));
    if (job.backupId) this.view.items.unshift(backupView({ id: job.backupId }));
  }
}
