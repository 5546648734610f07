import { Survival } from '@stateful-apps/backstage-plugin-common';

/** One app that the run applies, and what is known about it beforehand. */
export interface AppUnderTest {
  /** The app's name in the report. */
  title: string;
  /** Files below `manifests/`. */
  manifests: string[];
  /** The suffix of its namespace. */
  namespace: string;
  statefulSet: string;
  /**
   * The backend's name for its cluster. Default: the one with full read access.
   */
  cluster?: string;
  kind: 'consul' | 'web';
  /** Its data volume, as the API shows it. */
  data: { name: string; source: string; mountPath: string };
  survival: Survival;
  /**
   * The number of Consul servers, which may share nodes. Default: three, each
   * on a separate node.
   */
  servers?: number;
}

const CONSUL_DATA = '/consul/data';

/** The course's apps, with and without volumes. */
export const APPS = {
  web: {
    title: 'two web servers with claims',
    manifests: ['web.yaml'],
    namespace: 'web',
    statefulSet: 'web',
    kind: 'web',
    data: {
      name: 'html',
      source: 'persistentVolumeClaim',
      mountPath: '/usr/share/nginx/html',
    },
    survival: 'dies-with-node',
  },
  consul: {
    title: 'consul without volumes',
    manifests: ['consul.yaml', 'consul-client.yaml'],
    namespace: 'consul',
    statefulSet: 'consul',
    kind: 'consul',
    data: { name: CONSUL_DATA, source: 'container', mountPath: CONSUL_DATA },
    survival: 'dies-with-container',
  },
  consulEmptyDir: {
    title: 'consul with emptyDir',
    manifests: ['consul-emptydir.yaml'],
    namespace: 'consul-emptydir',
    statefulSet: 'consul',
    kind: 'consul',
    data: { name: 'data', source: 'emptyDir', mountPath: CONSUL_DATA },
    survival: 'dies-with-pod',
  },
  consulPersistent: {
    title: 'consul with claims',
    manifests: ['consul-persistent.yaml'],
    namespace: 'consul-persistent',
    statefulSet: 'consul',
    kind: 'consul',
    data: {
      name: 'data',
      source: 'persistentVolumeClaim',
      mountPath: CONSUL_DATA,
    },
    survival: 'dies-with-node',
  },
} satisfies Record<string, AppUnderTest>;

/** More servers than there are nodes. */
export const CONSUL_OF_FIVE: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'five consul servers with emptyDir',
  namespace: 'consul-five',
  servers: 5,
};

/** The pod names of a Consul app. */
export function serversOf({
  statefulSet,
  servers = 3,
}: AppUnderTest): string[] {
  return Array.from({ length: servers }, (_, n) => `${statefulSet}-${n}`);
}
