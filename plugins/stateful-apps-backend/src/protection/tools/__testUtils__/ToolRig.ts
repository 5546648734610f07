import { mockServices } from '@backstage/backend-test-utils';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { overviewOf } from '@stateful-apps/engine/recommendations';
import { assessWithClock } from '@stateful-apps/engine/status';
import { setImmediate } from 'node:timers/promises';
import { FakeGateway, RawObject } from '../../../__testUtils__/FakeGateway';
import {
  CLAIMS,
  SimulatedApp,
} from '../../snapshots/__testUtils__/SimulatedApp';
import { Clock, isoTime } from '../../../lib/clock';
import { DefaultClusterWatcher } from '../../../watch/DefaultClusterWatcher';
import { ToolWatches } from '../ToolWatches';

export const HOUR = 3_600_000;

/** An app whose protection comes from the real watches on Velero and CronJobs. */
export class ToolRig {
  now = Date.parse('2027-01-05T10:00:00Z');
  readonly gateway = new FakeGateway();
  readonly logger = mockServices.logger.mock();
  readonly #clock: Clock = {
    now: () => this.now,
    elapsed: () => this.now,
    after: () => () => {},
  };
  readonly app = new SimulatedApp(this.#clock);
  readonly #watcher = DefaultClusterWatcher.create({
    gateway: this.gateway,
    cluster: 'one',
    namespaces: [],
    watchTools: options => {
      // Only the tools' objects come through the gateway.
      options.store.claimsNamedAfter = () =>
        CLAIMS.map(name => ({ name }) as any);
      return new ToolWatches(options, ['velero']);
    },
    project: projectObject,
    clock: this.#clock,
    random: () => 0,
    logger: this.logger,
    onChange: () => {},
  });
  readonly #objects = new Map<string, RawObject>();

  constructor() {
    this.app.objects.statefulSet.namespace = 'course';
  }

  /** The timestamp this many hours ago. */
  ago(hours: number): string {
    return new Date(this.now - hours * HOUR).toISOString();
  }

  /** Creates or replaces an object, by default in Velero's namespace. Its UID is its name. */
  put(resource: ResourceName, name: string, fields: any): void {
    const key = `${resource}/${name}`;
    const object = {
      ...fields,
      metadata: {
        name,
        uid: name,
        namespace: 'velero',
        creationTimestamp:
          this.#objects.get(key)?.metadata.creationTimestamp ??
          isoTime(this.#clock),
        ...fields.metadata,
      },
    };
    this.#objects.set(key, object);
    this.gateway.put(resource, object);
  }

  /** Adds the Schedule `nightly` and its location. */
  schedule(spec = {}, status = {}): void {
    this.put('backupstoragelocations', 'default', {
      status: { phase: 'Available' },
    });
    this.put('schedules', 'nightly', {
      spec: { schedule: '@every 24h0m0s', template: {}, ...spec },
      status,
    });
  }

  /** Adds a Completed Backup of that Schedule, which asks for all files. */
  backup(name: string, hours: number, spec = {}, status = {}): void {
    this.put('backups', name, {
      metadata: { labels: { 'velero.io/schedule-name': 'nightly' } },
      spec: {
        storageLocation: 'default',
        defaultVolumesToFsBackup: true,
        ...spec,
      },
      status: {
        phase: 'Completed',
        startTimestamp: this.ago(hours),
        expiration: this.ago(hours - 72),
        ...status,
      },
    });
  }

  /** Adds the records that prove a copy of the present PVCs. */
  copy(
    backup: string,
    {
      claims = CLAIMS,
      status = {},
      resource = 'podvolumebackups' as ResourceName,
      labels = { 'velero.io/backup-uid': backup } as object,
    } = {},
  ): void {
    for (const claim of claims)
      this.put(resource, `${backup}-${claim}`, {
        metadata: {
          labels: {
            ...labels,
            'velero.io/pvc-uid': this.app.claim(claim)!.uid,
          },
          annotations: { 'velero.io/pvc-name': claim },
        },
        spec: { pod: { namespace: 'course' } },
        status: {
          phase: 'Completed',
          snapshotID: 'a1',
          progress: { totalBytes: 1 },
          ...status,
        },
      });
  }

  /** Adds the CronJob `dump`, and names it in the app's annotation. */
  cronJob(status: object, spec = {}, location = 'remote'): void {
    Object.assign(this.app.objects.statefulSet.annotations, {
      'stateful-apps.io/backup-cronjob': 'dump',
    });
    this.put('cronjobs', 'dump', {
      metadata: {
        namespace: 'course',
        annotations: { 'stateful-apps.io/copy-location': location },
      },
      spec: { schedule: '@every 24h', ...spec },
      status,
    });
  }

  /** The app's view, once the watches have seen every change. */
  async view(more: Partial<AppInputs> = {}) {
    const tools = this.#watcher.tools!;
    const { statefulSet } = this.app.objects;
    tools.of(statefulSet);
    for (let turn = 0; turn < 10; turn += 1) await setImmediate();
    const inputs = {
      ...this.app.inputs(),
      ...tools.of(statefulSet),
      ...more,
    };
    const { view, context } = assessWithClock(inputs, 0);
    return { ...view, ...overviewOf(inputs, context) };
  }

  async protection(more?: Partial<AppInputs>) {
    return (await this.view(more)).protection!;
  }

  stop(): Promise<void> {
    return this.#watcher.stop();
  }
}
