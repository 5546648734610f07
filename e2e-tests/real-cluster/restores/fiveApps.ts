import { EXPANDABLE } from '../cluster/prerequisites';
import { chart } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { postgresManifest, sql } from '../disasters/postgres';
import { onPrimary, patroniManifest } from '../nodes/patroni';
import { etcd } from '../quorums/etcd';

/** An app that can share its namespace, and store the text `kept`. */
export interface Database {
  manifest(app: OwnedApp): Promise<Array<Record<string, any>>>;
  write(app: OwnedApp): Promise<unknown>;
  /** What each replica that can answer has stored. */
  read(app: OwnedApp): Promise<string[]>;
}

const CREATE = "create table notes as select 'kept' note";

const inPods = (app: OwnedApp, count: number, script: string) =>
  Promise.all(
    Array.from({ length: count }, (_, it) =>
      app.kubectl('exec', `${app.ref.name}-${it}`, '--', 'sh', '-ec', script),
    ),
  );

/** The shared manifest under another name. */
const named = (name: string, objects: object[]) =>
  JSON.parse(JSON.stringify(objects).replaceAll('"db"', `"${name}"`));

export const FIVE_APPS: Record<string, Database> = {
  PostgreSQL: {
    manifest: postgresManifest,
    write: app => sql(app, CREATE),
    read: async app => [await sql(app, 'table notes')],
  },
  Patroni: {
    manifest: app =>
      patroniManifest(app, { replicas: 2, storageClassName: EXPANDABLE }),
    write: app => onPrimary(app, CREATE),
    read: async app => [await onPrimary(app, 'table notes')],
  },
  Redis: {
    manifest: async () =>
      named(
        'redis',
        chart(
          { replicas: 1 },
          {
            image: 'redis:7',
            command: undefined,
            args: ['--appendonly', 'yes', '--appendfsync', 'always'],
            readinessProbe: { exec: { command: ['redis-cli', '-e', 'ping'] } },
          },
        ),
      ),
    write: app => inPods(app, 1, 'redis-cli -e set note kept'),
    read: app => inPods(app, 1, 'redis-cli -e get note'),
  },
  etcd: {
    async manifest() {
      const objects: Array<Record<string, any>> = etcd('pvc', 'etcd');
      objects.at(-1)!.spec.volumeClaimTemplates[0].spec.storageClassName =
        EXPANDABLE;
      return objects;
    },
    write: app => inPods(app, 1, 'etcdctl put note kept'),
    read: app =>
      inPods(
        app,
        3,
        'etcdctl put later a >&2; etcdctl get note --print-value-only',
      ),
  },
  nginx: {
    manifest: async () =>
      named(
        'web',
        chart(
          { replicas: 2 },
          {
            image: 'nginx',
            command: undefined,
            ports: [{ containerPort: 80 }],
            readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 3 },
            volumeMounts: [
              { name: 'data', mountPath: '/usr/share/nginx/html' },
            ],
          },
        ),
      ),
    write: app =>
      inPods(app, 2, 'echo kept > /usr/share/nginx/html/index.html; sync'),
    read: app => inPods(app, 2, 'wget -qO- http://127.0.0.1/'),
  },
};
