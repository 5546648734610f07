import { PolicyRule } from '../machinery/access/PolicyRule';
import { formatTime } from '../machinery/formatTime';
import { Clock, KubeObject, ObjectStore } from '../types';
import { webApp } from './webApp';

const VELERO = 'velero';
const NAMESPACE = 'archive';
const OPT_IN = 'backup.velero.io/backup-volumes';
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const KEPT_HOURS = 24;

/** What docs/rbac/velero.yaml grants the read ServiceAccount. */
export const VELERO_RULE: PolicyRule = {
  verbs: ['list', 'watch'],
  apiGroups: ['velero.io'],
  resources: [
    'schedules',
    'backups',
    'backupstoragelocations',
    'podvolumebackups',
    'datauploads',
  ],
  namespaces: [VELERO],
};

function create(store: ObjectStore, resource: string, object: object) {
  return store.create(resource, object as Partial<KubeObject>);
}

/** nginx with one replica, which no catalog entity lists. */
function addApp(store: ObjectStore, name: string, annotations: object): void {
  for (const { resource, object } of webApp(NAMESPACE)) {
    const { spec, status } = JSON.parse(
      JSON.stringify(object).replaceAll('"web"', `"${name}"`),
    );
    if (spec.template) {
      spec.replicas = 1;
      spec.template.metadata = { labels: { app: name }, annotations };
    }
    const metadata = { name, namespace: NAMESPACE };
    create(store, resource, { metadata, spec, status });
  }
}

/** As Velero does, it completes even if it has copied no volume. It stores no data. */
function takeBackup(store: ObjectStore, now: number): void {
  const schedule = store.get('schedules', VELERO, 'hourly');
  if (!schedule || schedule.spec.paused) return;
  for (const { metadata, status } of store.list('backups', VELERO))
    if (Date.parse(status?.expiration) <= now)
      store.delete('backups', VELERO, metadata.name);
  const at = formatTime(now);
  const name = `hourly-${at.replace(/\D/g, '')}`;
  const { uid } = create(store, 'backups', {
    metadata: {
      name,
      namespace: VELERO,
      labels: { 'velero.io/schedule-name': 'hourly' },
    },
    spec: schedule.spec.template,
    status: {
      phase: 'Completed',
      startTimestamp: at,
      expiration: formatTime(now + KEPT_HOURS * HOUR_MS),
    },
  }).metadata;
  for (const { metadata, spec, status } of store.list('pods', NAMESPACE)) {
    const volume = metadata.annotations?.[OPT_IN];
    const claimName = spec.volumes?.find((it: any) => it.name === volume)
      ?.persistentVolumeClaim?.claimName;
    const claim = store.get('persistentvolumeclaims', NAMESPACE, claimName);
    if (!claim || status.phase !== 'Running') continue;
    create(store, 'podvolumebackups', {
      metadata: {
        name: `${name}-${metadata.name}`,
        namespace: VELERO,
        labels: {
          'velero.io/backup-uid': uid,
          'velero.io/pvc-uid': claim.metadata.uid,
        },
        annotations: { 'velero.io/pvc-name': claimName },
        ownerReferences: [
          { apiVersion: 'velero.io/v1', kind: 'Backup', name, uid },
        ],
      },
      spec: { pod: { namespace: NAMESPACE, name: metadata.name }, volume },
      status: {
        phase: 'Completed',
        snapshotID: uid,
        progress: { totalBytes: 4096 },
      },
    });
  }
}

/** Adds an imitation of Velero, the app `wiki` that it copies, and the app `uploads` that is not opted in. */
export function addVeleroApps(store: ObjectStore, clock: Clock): void {
  for (const name of [VELERO, NAMESPACE]) {
    create(store, 'namespaces', {
      metadata: { name, labels: { 'kubernetes.io/metadata.name': name } },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
    if (!store.get('serviceaccounts', name, 'default'))
      create(store, 'serviceaccounts', {
        metadata: { name: 'default', namespace: name },
      });
  }
  addApp(store, 'wiki', { [OPT_IN]: 'www' });
  addApp(store, 'uploads', {});
  create(store, 'backupstoragelocations', {
    metadata: { name: 'default', namespace: VELERO },
    spec: { provider: 'aws', objectStorage: { bucket: 'backups' } },
    status: { phase: 'Available' },
  });
  create(store, 'schedules', {
    metadata: { name: 'hourly', namespace: VELERO },
    spec: {
      schedule: '@every 1h',
      template: { includedNamespaces: [NAMESPACE], storageLocation: 'default' },
    },
    status: { phase: 'Enabled' },
  });
  const run = () => {
    takeBackup(store, clock.now());
    clock.after(HOUR_MS, run);
  };
  clock.after(5 * MINUTE_MS, run);
}
