import { randomBytes } from 'node:crypto';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  AppRef,
  RestoreTest,
  RestoreTestRequest,
} from '@stateful-apps/backstage-plugin-common';
import { publicTest } from '@stateful-apps/backstage-plugin-common/internal';
import { isAcceptable } from '@stateful-apps/engine/protection';
import { planTest } from '@stateful-apps/engine/restoreTests';
import { repairDisabledReason } from '../../lib/repairSettings';
import { InputsSource } from '../../status/sources';
import { TestSettings } from './settings';
import { TestTable } from './TestTable';

/** What users and Consul's rehearsals do with restore tests. It checks no permission. */
export class RestoreTests {
  /** Called after a test was requested. */
  onRequested = () => {};

  constructor(
    private readonly options: {
      testTable: TestTable;
      testSettings: TestSettings;
      inputs: InputsSource;
    },
  ) {}

  /** Records a test of a snapshot. It starts once its cluster has a free slot, before any unattended one. */
  async start(
    ref: AppRef,
    request: RestoreTestRequest,
    startedBy: string,
  ): Promise<RestoreTest> {
    const { testTable: table, testSettings: settings } = this.options;
    const why = repairDisabledReason(settings.repair, ref);
    if (why) throw new NotAllowedError(why);
    const inputs = this.options.inputs.inputsOf(ref);
    if (!inputs) throw new NotFoundError(`${ref.name} does not exist.`);
    const id = randomBytes(6).toString('hex');
    const plan = planTest(inputs, request, {
      ...settings,
      id,
      trigger: 'manual',
    });
    if (typeof plan === 'string') throw new ConflictError(plan);
    const test = { ...plan.test, startedBy };
    if (await table.add(ref, test)) {
      this.onRequested();
      return publicTest(test);
    }
    await table.refresh();
    const running = table.of(ref)?.find(it => it.state === 'running');
    // A pipeline that has just taken a set can find the schedule testing it.
    if (running?.copy === test.copy && running.ordinal === test.ordinal)
      return publicTest(running);
    throw new ConflictError(
      `A restore test of ${ref.name} is running. Wait until it has ended.`,
    );
  }

  async get(ref: AppRef, id: string): Promise<RestoreTest> {
    return publicTest((await this.#find(ref, id)).test);
  }

  list(filter: Parameters<TestTable['list']>[0]) {
    return this.options.testTable.list(filter);
  }

  /** Empty until the test has ended. */
  async log(ref: AppRef, id: string): Promise<string> {
    return (await this.#find(ref, id)).log ?? '';
  }

  /** Accepts that a copy has no data, so that later copies are compared with nothing. */
  async accept(ref: AppRef, id: string, by: string): Promise<RestoreTest> {
    const { test } = await this.#find(ref, id);
    if (!isAcceptable(test))
      throw new ConflictError(
        'Only a test that failed because the data is gone can be accepted. A damaged copy stays reported until a newer one passes.',
      );
    const accepted = { acceptedBy: by, ...test };
    await this.options.testTable.amend(ref, accepted);
    return publicTest(accepted);
  }

  /** Records a running rehearsal, if its cluster has a free slot. */
  reserve(ref: AppRef, appUid: string, test: RestoreTest): Promise<boolean> {
    return this.options.testTable.add(ref, { ...test, appUid }, true);
  }

  /** Records a rehearsal's start or end. Its end frees its slot, and is final. */
  async record(ref: AppRef, appUid: string, given: RestoreTest): Promise<void> {
    const { testTable: table } = this.options;
    const test = { ...given, appUid };
    if (!(await table.update(ref, test))) await table.add(ref, test);
    else if (test.state !== 'running') await table.release({ ref, test });
  }

  async #find(ref: AppRef, id: string) {
    const found = await this.options.testTable.find(ref, id);
    if (found) return found;
    throw new NotFoundError(`${ref.name} has no restore test ${id}.`);
  }
}
