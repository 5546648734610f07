import { mockServices } from '@backstage/backend-test-utils';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { overviewOf } from '@stateful-apps/engine/recommendations';
import { assessWithClock, nextClaimRecord } from '@stateful-apps/engine/status';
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

/** The part of a CronJob's spec that mounts volumes. */
export function mounting(volumes: object[], mount = {}) {
  const named = volumes.map((it, at) => ({ name: `v${at}`, ...it }));
  const volumeMounts = named.map(({ name }) => ({
    name,
    mountPath: `/${name}`,
    ...mount,
  }));
  const spec = { volumes: named, containers: [{ name: 'dump', volumeMounts }] };
  return { jobTemplate: { spec: { template: { spec } } } };
}

/** An app whose protection comes from the real watches on Velero and CronJobs. */
export class ToolRig {
  now = Date.parse('2027-01-05T10:00:00Z');
  readonly gateway = new FakeGateway();
  readonly logger = mockServices.logger.mock();
  readonly #clock: Clock = {
    now: () => this.now,
    elapsed: () => this.now,
    // Only the spread of the watches' starts passes.
    after: (ms, run) => {
      if (ms <= 500) setImmediate().then(run);
      return () => {};
    },
  };
  readonly app = new SimulatedApp(this.#clock);
  #watcher: DefaultClusterWatcher;
  #start = () =>
    DefaultClusterWatcher.create({
      gateway: this.gateway,
      cluster: 'one',
      namespaces: [],
      watchTools: options => {
        // Only the tools' objects come through the gateway.
        options.store.claimsNamedAfter = () =>
          CLAIMS.map(name => ({ name }) as any);
        return new ToolWatches(options, ['velero'], this.stored);
      },
      project: projectObject,
      clock: this.#clock,
      random: () => 0,
      logger: this.logger,
      onChange: () => {},
    });
  #record: AppInputs['claimRecord'];
  readonly #objects = new Map<string, RawObject>();

  /** @param stored - Default: what is seen is lost on a restart. */
  constructor(
    private readonly stored = {
      save: async () => {},
      load: async () => [],
    } as any,
  ) {
    this.#watcher = this.#start();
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
      spec: { provider: 'aws' },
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
  cronJob(
    status: object,
    spec = {},
    location = 'remote',
    annotations = {},
  ): void {
    Object.assign(this.app.objects.statefulSet.annotations, {
      'stateful-apps.io/backup-cronjob': 'dump',
    });
    this.put('cronjobs', 'dump', {
      metadata: {
        namespace: 'course',
        annotations: {
          'stateful-apps.io/copy-location': location,
          ...annotations,
        },
      },
      spec: { schedule: '@every 24h', ...spec },
      status,
    });
  }

  /** Puts the app's PVCs on a CSI driver with one VolumeSnapshotClass, and shows them to the watches. */
  onDriver(driver: string, className = 'snap', copyLocation?: string): void {
    const { persistentVolumes, claims } = this.app.objects;
    for (const it of persistentVolumes)
      Object.assign(it, { source: 'csi', driver });
    Object.assign(this.app.objects.snapshots!.classes![0], {
      name: className,
      driver,
      copyLocation,
    });
    for (const { name, uid, creationTimestamp } of claims)
      this.put('persistentvolumeclaims', name, {
        metadata: { namespace: 'course', uid, creationTimestamp },
      });
  }

  /** Lets the watches see a ready VolumeSnapshot of Velero's, and its deletion. */
  async snapshot(backup: string, claim: string, isReady = true) {
    const name = `velero-${claim}-${backup}`;
    await this.view();
    this.put('volumesnapshots', name, {
      metadata: {
        namespace: 'course',
        labels: { 'velero.io/backup-name': backup },
      },
      spec: {
        volumeSnapshotClassName: 'snap',
        source: { persistentVolumeClaimName: claim },
      },
      status: { readyToUse: isReady },
    });
    await this.view();
    const listed = this.#watcher.store.find('volumesnapshots', name, 'course');
    this.gateway.remove('volumesnapshots', name);
    return listed;
  }

  /** Adds a Bound PVC beside the app's, on the disk of a node or else on NFS. */
  claim(name: string, node?: string, uid = name): void {
    const key = 'kubernetes.io/hostname';
    const matchExpressions = [{ key, operator: 'In', values: [node] }];
    this.put('persistentvolumes', `pv-${uid}`, {
      metadata: { namespace: undefined },
      spec: node
        ? {
            local: { path: '/dumps' },
            nodeAffinity: {
              required: { nodeSelectorTerms: [{ matchExpressions }] },
            },
          }
        : { nfs: { server: 'nfs', path: '/' } },
    });
    this.put('persistentvolumeclaims', name, {
      metadata: { namespace: 'course', uid, creationTimestamp: this.ago(0) },
      spec: { volumeName: `pv-${uid}` },
      status: { phase: 'Bound' },
    });
  }

  get watcher() {
    return this.#watcher;
  }

  async restart(): Promise<void> {
    await this.#watcher.stop();
    this.#watcher = this.#start();
  }

  /** The app's view, once the watches have seen every change. */
  async view(more: Partial<AppInputs> = {}) {
    const tools = this.#watcher.tools!;
    const { statefulSet } = this.app.objects;
    tools.of(statefulSet);
    this.#watcher.watchSnapshots();
    for (let turn = 0; turn < 10; turn += 1) await setImmediate();
    const inputs = {
      ...this.app.inputs(),
      ...tools.of(statefulSet),
      claimRecord: this.#record,
      ...more,
    };
    const { view, context } = assessWithClock(inputs, 0);
    this.#record = nextClaimRecord(context, false);
    return { ...view, ...overviewOf(inputs, context) };
  }

  async protection(more?: Partial<AppInputs>) {
    return (await this.view(more)).protection!;
  }

  stop(): Promise<void> {
    return this.#watcher.stop();
  }
}
