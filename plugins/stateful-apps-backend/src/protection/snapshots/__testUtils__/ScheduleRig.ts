import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { AppRef, Protection } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { overviewOf } from '@stateful-apps/engine/recommendations';
import { assessWithClock, nextClaimRecord } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { openFileDatabase } from '../../../__testUtils__/openFileDatabase';
import { Clock } from '../../../lib/clock';
import { openDatabase } from '../../../lib/database/openDatabase';
import { startAlerts } from '../../../notifications/__testUtils__/startAlerts';
import { idOf } from '../../../notifications/AppCases';
import { AppStore } from '../../../status/AppStore';
import { readInstallation } from '../../installation';
import { BackupRuns } from '../../scheduler/BackupRuns';
import { BackupStates } from '../../scheduler/BackupStates';
import { BackupStatuses } from '../../scheduler/BackupStatuses';
import { readBackupSettings } from '../../settings';
import { readSnapshotSettings } from '../../snapshotSettings';
import { createRunParts, startSchedules } from '../../startSchedules';
import { SimulatedApp } from './SimulatedApp';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;

const OWNERS = ['group:default/shop'];

interface Backend {
  store: AppStore;
  statuses: BackupStatuses;
  stop(): Promise<void>;
}

/** Two backends' real schedulers on one database. Its clock jumps, so days take a few ticks. */
export class ScheduleRig {
  readonly apps: SimulatedApp[] = [];
  readonly backends: Backend[] = [];
  readonly alerts: Array<{ title: string; description?: string }> = [];
  /** Each request to the cluster, such as `create www-web-0-auto-20270105-0300`. */
  readonly requests: string[] = [];
  mostInFlight = 0;
  /** The settings of the backends that start next. */
  baseUrl = 'https://backstage.example';
  adopts?: string;
  /** Called before a snapshot is deleted. */
  onDelete = (_app: SimulatedApp, _snapshot: VolumeSnapshotFacts) => {};
  readonly clock: Clock = {
    now: () => this.#now,
    elapsed: () => this.#now,
    after: (ms, run) => {
      const task = { at: this.#now + ms, run };
      this.#tasks.add(task);
      return () => this.#tasks.delete(task);
    },
  };
  readonly #tasks = new Set<{ at: number; run: () => void }>();
  #now = Date.parse('2027-01-05T10:00:00Z');
  #inFlight = 0;

  private constructor(
    private readonly knex: Knex,
    private readonly closeDatabase: () => Promise<void>,
    private readonly snapshots: JsonObject,
  ) {}

  /** @param snapshots - `statefulApps.snapshots`. */
  static async start(snapshots: JsonObject = { enabled: true }) {
    const { knex, close } = await openFileDatabase();
    await openDatabase(
      mockServices.database({ knex, migrations: { skip: false } }),
    );
    const rig = new ScheduleRig(knex, close, snapshots);
    await rig.#addBackend();
    await rig.#addBackend();
    return rig;
  }

  addApp(schedule?: string): SimulatedApp {
    const app = new SimulatedApp(this.clock, 'one', `team-${this.apps.length}`);
    if (schedule) app.schedule = schedule;
    this.apps.push(app);
    return app;
  }

  async restartOne(): Promise<void> {
    await this.backends.shift()!.stop();
    await this.#addBackend();
  }

  /** Jumps, and then runs enough ticks for a set to become due, be taken and end. */
  async pass(ms: number, ticks = 3): Promise<void> {
    this.#now += ms;
    for (let tick = 0; tick < ticks; tick += 1) {
      this.#now += 5000;
      for (const backend of this.backends) this.#assess(backend);
      for (const task of [...this.#tasks]) {
        if (task.at <= this.#now && this.#tasks.delete(task)) task.run();
      }
      await this.#untilIdle();
    }
  }

  async repeat(times: number, ms: number): Promise<void> {
    for (let count = 0; count < times; count += 1) await this.pass(ms);
  }

  protectionOf(app: SimulatedApp, backend = this.backends[0]): Protection {
    const inputs = this.#inputsOf(app, backend);
    return overviewOf(inputs, assessWithClock(inputs, 0).context).protection!;
  }

  scheduledRunsOf({ objects }: SimulatedApp) {
    const { knex, clock } = this;
    return new BackupRuns(knex).scheduled(
      { cluster: objects.ref.cluster, setUid: appUidOf(objects.statefulSet) },
      new BackupStates(knex, clock),
    );
  }

  async stop(): Promise<void> {
    for (const backend of this.backends) await backend.stop();
    await this.closeDatabase();
  }

  #inputsOf(app: SimulatedApp, { statuses, store }: Omit<Backend, 'stop'>) {
    const inputs = app.inputs();
    const { ref, statefulSet } = inputs;
    const snapshotSchedule = statuses.snapshotScheduleOf(ref, statefulSet);
    return {
      ...inputs,
      claimRecord: app.record,
      snapshotSchedule,
      previous: store.get(ref)?.view,
    };
  }

  #assess(backend: Backend): void {
    for (const app of this.apps) {
      const inputs = this.#inputsOf(app, backend);
      const { view, context } = assessWithClock(inputs, 0);
      app.record = nextClaimRecord(context, false);
      backend.store.put(
        { ...view, ...overviewOf(inputs, context) },
        inputs.statefulSet,
      );
    }
  }

  async #untilIdle(): Promise<void> {
    const { pool } = this.knex.client;
    for (let quiet = 0; quiet < 4; quiet += 1) {
      await setImmediate();
      if (this.#inFlight + pool.numUsed() + pool.numPendingAcquires() > 0)
        quiet = 0;
    }
  }

  #appOf({ namespace }: Pick<AppRef, 'namespace'>): SimulatedApp {
    return this.apps.find(it => it.objects.ref.namespace === namespace)!;
  }

  async #request<T>(name: string, answer: () => T): Promise<T> {
    this.requests.push(name);
    this.#inFlight += 1;
    this.mostInFlight = Math.max(this.mostInFlight, this.#inFlight);
    for (let turn = 0; turn < 5; turn += 1) await setImmediate();
    this.#inFlight -= 1;
    return answer();
  }

  async #addBackend(): Promise<void> {
    const { clock, knex, snapshots } = this;
    const config = new ConfigReader({
      backend: { baseUrl: this.baseUrl },
      statefulApps: { snapshots, adoptDatabaseOf: this.adopts },
    });
    const snapshotSettings = readSnapshotSettings(config, {
      clusters: new Map([['one', ['*']]]),
      backupKey: '',
    });
    const store = new AppStore(clock);
    const statuses = new BackupStatuses(
      readBackupSettings(config),
      snapshotSettings,
    );
    const end = async () => {};
    const services = {
      knex,
      clock,
      logger: mockServices.logger.mock(),
      auditor: { createEvent: async () => ({ success: end, fail: end }) },
      notifications: {
        send: async ({ payload }: any) => void this.alerts.push(payload),
      },
      owners: {
        of: () => OWNERS,
        load: async () => {},
        recipientsOf: async () =>
          ({ entityRefs: OWNERS, reach: 'owners' }) as const,
      },
    };
    const parts = createRunParts(services);
    parts.repairs.running = async () =>
      this.apps.flatMap(({ restoring, objects }) =>
        restoring
          ? {
              id: 'restore',
              cluster: objects.ref.cluster,
              setUid: appUidOf(objects.statefulSet),
              request: { repair: 'restore-volumes', snapshot: restoring },
              approvedAt: '',
            }
          : [],
      );
    const cluster = { watcher: { store: { all: () => [] } } };
    const alerts = await startAlerts({
      ...services,
      store,
      reportOf: it => statuses.reportOf(it),
    });
    const schedules = startSchedules({
      ...services,
      ...parts,
      ...(await readInstallation(knex, config)),
      isAlerted: (ref, uid) =>
        !!alerts.table.told({ kind: 'schedule', subject: idOf(ref, uid) }),
      store,
      statuses,
      snapshotSettings,
      inputs: {
        inputsOf: ref => this.#inputsOf(this.#appOf(ref), { statuses, store }),
      },
      volumeFacts: {
        addTo: async inputs => ({
          ...inputs,
          pendingClaims: this.#appOf(inputs.ref).pendingClaims,
          claimUsers: this.#appOf(inputs.ref).otherUsers,
        }),
      },
      fleet: { clusters: () => new Map([['one', cluster as any]]) },
      repairGateway: {
        run: ({ pod }) =>
          this.#request(`sync ${pod}`, () => ({ exitCode: 0 }) as any),
        createObject: (ref, manifest) =>
          this.#request(`create ${ref.name}`, () =>
            this.#appOf(ref as AppRef).create(manifest),
          ),
        deleteObject: (ref, options) =>
          this.#request(`delete ${ref.name}`, () => {
            const app = this.#appOf(ref as AppRef);
            const found = app.snapshots.find(it => it.uid === options?.uid);
            if (!found) return;
            this.onDelete(app, found);
            app.remove(found.uid);
          }),
      },
    });
    const stop = async () =>
      void (await Promise.all([schedules.stop(), alerts.stop()]));
    this.backends.push({ store, statuses, stop });
  }
}
