import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deploymentObjects, PODS_PER_DEPLOYMENT } from './deployment';
import { ObjectTable } from './ObjectTable';
import { Recorded, RECORDED_FILE, RecordedObject } from './Recorded';
import {
  readyStatus,
  SNAPSHOT_API,
  SNAPSHOT_CLASS,
  withSnapshots,
} from './snapshots';
import { Copy, Template } from './Template';
import { TestPods } from './TestPods';
import {
  VELERO_KINDS,
  veleroBackup,
  veleroRecord,
  veleroSetup,
} from './velero';

export interface ClusterSize {
  /** StatefulSets, each in its own namespace. */
  apps: number;
  /** Puts all apps into one namespace. Requires that none runs Consul. */
  isOneNamespace?: boolean;
  /** How many of them, counted from the first, run Consul. */
  consulApps: number;
  /** Pods of Deployments, in the same namespaces. */
  otherPods?: number;
  /** Default: the three recorded nodes. */
  nodes?: number;
  /** If set, the apps other than Consul can take VolumeSnapshots, and each has this many. */
  snapshotsPerApp?: number;
  /** If set, the cluster has Velero, with this many nightly Backups of all apps. */
  veleroBackups?: number;
}

export interface SnapshotCounts {
  /** Requests to create a VolumeSnapshot, also for a name that is taken. */
  creations: number;
  /** The PVCs that got one. */
  claims: number;
}

/** Events expire after an hour, so only some workloads have any. */
const SHARE_WITH_EVENTS = 0.05;

/** The namespace of the app with this index. */
export function namespaceOf(app: number): string {
  return `app-${String(app).padStart(5, '0')}`;
}

/** A cluster of copies of the recorded app. */
export class FakeCluster {
  readonly tables = new Map<string, ObjectTable>();
  readonly testPods: TestPods;
  private readonly recorded: Recorded = JSON.parse(
    readFileSync(RECORDED_FILE, 'utf8'),
  );
  private readonly leaderless = new Set<string>();
  private readonly consulApps: number;
  private readonly apps: number;
  private readonly snapshotted = new Set<string>();
  private creations = 0;
  private version = 1000;

  constructor({
    apps,
    consulApps,
    otherPods = 0,
    nodes,
    isOneNamespace,
    snapshotsPerApp,
    veleroBackups,
  }: ClusterSize) {
    this.apps = apps;
    this.consulApps = consulApps;
    const { perApp, perCluster } = this.recorded;
    // Local volumes have no attachments, but the empty list is still watched.
    this.tables.set(
      'volumeattachments',
      new ObjectTable('VolumeAttachment', 'storage.k8s.io/v1'),
    );
    const copies = Array.from({ length: apps }, (_, id) => ({
      id,
      namespace: namespaceOf(isOneNamespace ? 0 : id),
      suffix: isOneNamespace ? `${id}x` : undefined,
      nodes: nodes
        ? [0, 1, 2].map(it => `host-${(id + it) % nodes}`)
        : undefined,
    }));
    const hasEvents = ({ id }: Copy) => id < apps * SHARE_WITH_EVENTS;
    const { nodes: recordedNodes, ...others } = perCluster;
    this.add(nodes ? others : perCluster, copies.slice(0, 1));
    if (nodes)
      this.add({ nodes: recordedNodes.slice(0, 1) }, copies.slice(0, nodes));
    this.add(perApp, copies.slice(0, consulApps), hasEvents);
    let generic = asGenericApp(perApp);
    if (snapshotsPerApp !== undefined) {
      generic = withSnapshots(generic, snapshotsPerApp);
      this.add({ volumesnapshotclasses: [SNAPSHOT_CLASS] }, copies.slice(0, 1));
      this.tables
        .get('storageclasses')!
        .update('/standard', ++this.version, it => {
          it.provisioner = SNAPSHOT_CLASS.driver;
        });
      this.tables.set(
        'volumesnapshots',
        new ObjectTable('VolumeSnapshot', SNAPSHOT_API),
      );
    }
    this.add(generic, copies.slice(consulApps), hasEvents);

    const length = Math.ceil(otherPods / PODS_PER_DEPLOYMENT);
    this.add(
      deploymentObjects(this.recorded),
      Array.from({ length }, (_, index) => ({
        id: apps + index,
        namespace: namespaceOf(index % apps),
        deployment: `web-${index}`,
      })),
      ({ id }) => id - apps < length * SHARE_WITH_EVENTS,
    );
    this.testPods = new TestPods(
      this.tables.get('pods')!,
      () => ++this.version,
    );
    if (veleroBackups) this.addVelero(veleroBackups);
  }

  /** Copies every PVC, and then completes the Backup. */
  takeVeleroBackup(nights = 0): void {
    const backup = veleroBackup(nights);
    this.create('backups', backup);
    const claims = this.tables.get('persistentvolumeclaims')!;
    for (const claim of claims.page(0, Infinity, () => true).items)
      this.create('podvolumebackups', veleroRecord(backup, JSON.parse(claim)));
    this.tables
      .get('backups')!
      .update(`velero/${backup.metadata.name}`, ++this.version, it => {
        it.status.phase = 'Completed';
      });
  }

  get resourceVersion(): number {
    return this.version;
  }

  /** A Consul server's response, or `undefined` for an unknown pod or path. */
  consulResponse(
    namespace: string,
    pod: string,
    path: string,
  ): string | undefined {
    const recorded = this.recorded.answers[pod]?.[path];
    if (recorded === undefined) return undefined;
    const id = Number(namespace.replace('app-', ''));
    const body = new Template(recorded).render({ id, namespace });
    return this.leaderless.has(namespace) ? withoutLeader(path, body) : body;
  }

  get snapshotCounts(): SnapshotCounts {
    return { creations: this.creations, claims: this.snapshotted.size };
  }

  /** Stores a snapshot that is ready at once. Returns its JSON, or `undefined` if its name is taken. */
  createSnapshot(snapshot: any): string | undefined {
    const table = this.tables.get('volumesnapshots')!;
    const { metadata, spec } = snapshot;
    const key = `${metadata.namespace}/${metadata.name}`;
    this.creations += 1;
    if (table.get(key)) return undefined;
    const now = new Date().toISOString();
    const stored = {
      metadata: { ...metadata, uid: randomUUID(), creationTimestamp: now },
      spec,
      status: readyStatus(now),
    };
    table.create(key, stored as unknown as RecordedObject, ++this.version);
    this.snapshotted.add(
      `${metadata.namespace}/${spec.source.persistentVolumeClaimName}`,
    );
    return table.get(key);
  }

  /** Annotates the apps other than Consul. */
  annotate(annotations: Record<string, string>): void {
    for (let app = this.consulApps; app < this.apps; app++) {
      this.tables
        .get('statefulsets')!
        .update(`${namespaceOf(app)}/database`, ++this.version, set => {
          Object.assign(set.metadata.annotations, annotations);
        });
    }
  }

  /** Gives the first node a new label. */
  labelNode(): void {
    const version = ++this.version;
    this.tables.get('nodes')!.update('/host-0', version, node => {
      node.metadata.labels.version = String(version);
    });
  }

  /** Changes the readiness of a pod, as the kubelet would. */
  setReady(app: number, ordinal: number, ready: boolean): void {
    const name = app < this.consulApps ? 'consul' : 'database';
    const key = `${namespaceOf(app)}/${name}-${ordinal}`;
    this.tables.get('pods')!.update(key, ++this.version, pod => {
      for (const condition of pod.status.conditions) {
        if (['Ready', 'ContainersReady'].includes(condition.type)) {
          condition.status = ready ? 'True' : 'False';
        }
      }
      pod.status.containerStatuses[0].ready = ready;
    });
  }

  /** Annotates a pod of an app other than Consul, as Patroni 4 would. Pod 0 is the primary. */
  reportPosition(app: number, ordinal: number, position: number): void {
    const role =
      ordinal === 0
        ? { role: 'primary' }
        : { role: 'replica', replication_state: 'streaming' };
    const status = JSON.stringify({
      ...role,
      state: 'running',
      version: '4.1.0',
      timeline: 1,
      xlog_location: position,
    });
    this.tables
      .get('pods')!
      .update(
        `${namespaceOf(app)}/database-${ordinal}`,
        ++this.version,
        pod => {
          pod.metadata.annotations = { status };
        },
      );
  }

  /** All servers of the app keep responding, but lose their leader and turn unready. */
  loseLeader(app: number): void {
    this.leaderless.add(namespaceOf(app));
    for (const ordinal of this.recorded.perApp.pods.keys()) {
      this.setReady(app, ordinal, false);
    }
  }

  private addVelero(backups: number): void {
    for (const [resource, kind] of Object.entries(VELERO_KINDS))
      this.tables.set(resource, new ObjectTable(kind, 'velero.io/v1'));
    for (const [resource, object] of Object.entries(veleroSetup()))
      this.create(resource, object);
    for (let night = backups - 1; night >= 0; night--)
      this.takeVeleroBackup(night);
  }

  private create(resource: string, object: RecordedObject): void {
    const { namespace, name } = object.metadata;
    this.tables
      .get(resource)!
      .create(`${namespace}/${name}`, object, ++this.version);
  }

  private add(
    objectsByResource: Recorded['perApp'],
    copies: Copy[],
    hasEvents: (copy: Copy) => boolean = () => true,
  ): void {
    for (const [resource, objects] of Object.entries(objectsByResource)) {
      const [{ kind, apiVersion }] = objects;
      const table =
        this.tables.get(resource) ?? new ObjectTable(kind, apiVersion);
      this.tables.set(resource, table);
      table.add(
        objects,
        resource === 'events' ? copies.filter(hasEvents) : copies,
        () => ++this.version,
      );
    }
  }
}

/** The same objects without Consul's image, command and ports, so that they are not probed. */
function asGenericApp(objects: Recorded['perApp']): Recorded['perApp'] {
  return JSON.parse(
    JSON.stringify(objects)
      .replaceAll('hashicorp/consul:1.22', 'example.org/database:1.22')
      .replaceAll('["consul","leave"]', '["sleep","5"]')
      .replace(/"args":\[[^\]]*\]/g, '"args":["serve"]')
      .replace(/:8([35]0[01])\b/g, ':7$1')
      .replaceAll('/v1/agent/self', '/health/ready')
      .replaceAll('consul', 'database'),
  );
}

function withoutLeader(path: string, body: string): string {
  if (path === '/v1/status/leader') return '""';
  return body
    .replace(/"Leader":true/g, '"Leader":false')
    .replace(/"leader":"true"/, '"leader":"false"')
    .replace(/"leader_addr":"[^"]*"/, '"leader_addr":""')
    .replace(/"state":"(Leader|Follower)"/, '"state":"Candidate"');
}
