import { mockServices } from '@backstage/backend-test-utils';
import {
  RepairAction,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { openDatabase } from '../lib/database/openDatabase';
import { RepairDependencies } from '../operations/execute/RepairDependencies';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { approvedRun } from './approvedRun';
import { FakeRepairGateway } from './FakeRepairGateway';
import { KillableProcess } from './KillableProcess';
import { ManualClock } from './ManualClock';
import { openFileDatabase } from './openFileDatabase';
import { planOf } from './repairPlans';
import { startExecutor } from './startExecutor';

type Backend = ReturnType<typeof startExecutor>;

/** The smallest step of the clock. */
const TURN_MS = 500;

/**
 * A real database, an in-memory cluster and backends that repair an app in it,
 * on one clock.
 */
export class RepairHarness {
  readonly journal: DatabaseRepairJournal;
  readonly #inputs: AppInputs;
  readonly #database: Awaited<ReturnType<typeof openFileDatabase>>;
  clock = new ManualClock();
  gateway: FakeRepairGateway;
  #backends: Backend[] = [];

  private constructor(
    inputs: AppInputs,
    database: Awaited<ReturnType<typeof openFileDatabase>>,
    journal: DatabaseRepairJournal,
  ) {
    this.#inputs = inputs;
    this.#database = database;
    this.journal = journal;
    this.gateway = this.reset();
  }

  static async open(inputs: AppInputs): Promise<RepairHarness> {
    const database = await openFileDatabase();
    const { knex } = database;
    const opened = await openDatabase(
      mockServices.database({ knex, migrations: {} }),
    );
    return new RepairHarness(
      inputs,
      database,
      new DatabaseRepairJournal(opened),
    );
  }

  /** Starts over with an untouched cluster. */
  reset(): FakeRepairGateway {
    this.clock = new ManualClock();
    this.#backends = [];
    this.gateway = new FakeRepairGateway(this.#inputs);
    const { namespace } = this.#inputs.ref;
    this.gateway.objects.set(`services ${namespace}/consul`, {
      metadata: { name: 'consul', uid: 'service' },
      spec: { selector: { app: 'consul' } },
    });
    return this.gateway;
  }

  start(
    options: {
      life?: KillableProcess;
      decide?: RepairDependencies['decide'];
      createdApps?: RepairDependencies['createdApps'];
      isSeen?: () => boolean;
      probeInFull?: () => Promise<void>;
    } = {},
  ): Backend {
    const { gateway, clock } = this;
    const { knex } = this.#database;
    const inputs = this.#inputs;
    const backend = startExecutor({
      ...{ knex, gateway, inputs, clock },
      ...options,
    });
    this.#backends.push(backend);
    return backend;
  }

  async stop({ executor, life }: Backend): Promise<void> {
    if (!life.isOver) await executor.stop();
  }

  /** Lets the database grow by this much, and no more. */
  async leaveRoom(bytes: number): Promise<void> {
    const { knex } = this.#database;
    const [{ page_count: pages }] = await knex.raw('pragma page_count');
    const [{ page_size: size }] = await knex.raw('pragma page_size');
    const most = pages + Math.ceil(bytes / size);
    await knex.raw(`pragma max_page_count = ${most}`);
  }

  /** Returns a function that puts the journal back to its present state, as loading a dump does. */
  async dump(): Promise<() => Promise<void>> {
    const { knex } = this.#database;
    const [runs, steps] = [await knex('repairs'), await knex('repair_steps')];
    return async () => {
      await knex('repair_steps').delete();
      await knex('repairs').delete();
      await knex.batchInsert('repairs', runs);
      await knex.batchInsert('repair_steps', steps);
    };
  }

  async approve(actions: RepairAction[]): Promise<string> {
    const plan = planOf(this.#inputs, actions);
    return (await this.journal.add(approvedRun(this.#inputs, { plan }))).id;
  }

  /**
   * Steps the clock whenever all backends are idle, until the condition is met.
   */
  async until(isMet: () => boolean | Promise<boolean>): Promise<void> {
    while (!(await isMet())) {
      await moment();
      if (this.#isAnyBackendBusy()) continue;
      const { quietMs } = this.clock;
      await this.clock.advance(Math.max(TURN_MS, quietMs));
    }
  }

  /**
   * Waits for idle backends first, because all share one database connection.
   */
  async hasEnded(id: string): Promise<boolean> {
    while (this.#isAnyBackendBusy()) await moment();
    return (await this.#find(id))?.state !== 'running';
  }

  async ended(id: string): Promise<RepairRun> {
    await this.until(() => this.hasEnded(id));
    return (await this.#find(id))!;
  }

  async close(): Promise<void> {
    await Promise.all(this.#backends.map(it => this.stop(it)));
    await this.#database.close();
  }

  #isAnyBackendBusy(): boolean {
    return this.#backends.some(({ life }) => life.pending > 0);
  }

  #find(id: string): Promise<RepairRun | undefined> {
    return this.journal.find(this.#inputs.ref, id);
  }
}

/** A real database needs real time. */
function moment(): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, 1));
}
