import type { CronJob } from 'kubernetes-types/batch/v1';
import type { PersistentVolumeClaim, PodSpec } from 'kubernetes-types/core/v1';
import { serverContainer } from '../../assess/contextQueries';
import { CONSUL_PATHS } from '../../create/consul/layout';
import { quote } from '../../lib/shell';
import { AppEndpoint } from '../../model';
import { AdviceCase, PatchPlan } from '../AdviceCheck';

/** CronJob names are limited to 52 characters, including the suffix. */
const NAME_LENGTH = 42;

/**
 * Keeps six old snapshots and tries each server for the seventh. Fails without
 * a leader.
 */
function scriptOf(servers: readonly string[], save: string): string {
  return `rm -f $(ls -t *.snap | tail -n +7)
for server in ${servers.map(quote).join(' ')}; do
  ${save} $(date -u +%Y%m%dT%H%M%SZ).snap && exit
done
exit 1
`;
}

function serversOf({ context }: AdviceCase) {
  return context.slots.filter(({ role }) => role === 'replica');
}

function metadataOf({ set }: AdviceCase) {
  const name = `${set.name.slice(0, NAME_LENGTH)}-snapshots`;
  return { name, namespace: set.namespace };
}

function mounts({ set }: AdviceCase, path: string): boolean {
  return set.templateMounts.some(({ mountPath }) => mountPath === path);
}

/** The PVC and the CronJob, whose pod connects to the servers' API. */
function objectsOf(
  subject: AdviceCase,
  endpoint: AppEndpoint,
  image: string,
): object[] {
  const { set, consul } = subject;
  const metadata = metadataOf(subject);
  const { name } = metadata;
  const isSecure = endpoint.scheme === 'https';
  const address = `${endpoint.scheme}://$server.${quote(set.serviceName)}:${endpoint.port}`;
  const caFlag = isSecure ? ' -ca-file=/tls/ca.crt' : '';
  const script = scriptOf(
    serversOf(subject).map(server => server.name),
    `consul snapshot save -http-addr=${address}${caFlag}`,
  );
  const token = {
    name: mounts(subject, CONSUL_PATHS.acl) ? `${set.name}-acl` : name,
    key: 'token',
    optional: true,
  };
  const certificate = {
    secretName: `${set.name}-tls`,
    items: [{ key: 'ca.crt', path: 'ca.crt' }],
  };
  const pod: PodSpec = {
    restartPolicy: 'OnFailure',
    // The image's own user, because the namespace may forbid root.
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 100,
      fsGroup: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    containers: [
      {
        name: 'save',
        image,
        workingDir: '/snapshots',
        command: ['sh', '-c', script],
        ...(consul?.acl !== false && {
          env: [
            { name: 'CONSUL_HTTP_TOKEN', valueFrom: { secretKeyRef: token } },
          ],
        }),
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
        },
        volumeMounts: [
          { name: 'snapshots', mountPath: '/snapshots' },
          ...(isSecure ? [{ name: 'tls', mountPath: '/tls' }] : []),
        ],
      },
    ],
    volumes: [
      { name: 'snapshots', persistentVolumeClaim: { claimName: name } },
      ...(isSecure ? [{ name: 'tls', secret: certificate }] : []),
    ],
  };
  const claim: PersistentVolumeClaim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  };
  const job: CronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata,
    spec: {
      schedule: '@daily',
      concurrencyPolicy: 'Replace',
      jobTemplate: { spec: { template: { spec: pod } } },
    },
  };
  return [claim, job];
}

/**
 * A CronJob that saves a daily Consul snapshot, and a PVC that keeps the last
 * seven.
 *
 * @returns `undefined` if the image, address or CA that a separate pod would
 * need is unknown.
 */
export function snapshotJob(subject: AdviceCase): PatchPlan | undefined {
  const { context, set } = subject;
  const { endpoint, settings } = set.app;
  const image = serversOf(subject)
    .map(slot => serverContainer(context, slot)?.image)
    .find(Boolean);
  if (!endpoint || !image || !set.serviceName) return undefined;
  const client = settings.find(({ name }) => name === 'client')?.value ?? '';
  if (/^(127\.|localhost|$)/.test(client)) return undefined;
  // The Secret that holds the CA is known only for apps that this plugin
  // created.
  if (endpoint.scheme === 'https' && !mounts(subject, CONSUL_PATHS.tls)) {
    return undefined;
  }
  return {
    type: 'create',
    object: {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      ...metadataOf(subject),
    },
    body: () => ({
      apiVersion: 'v1',
      kind: 'List',
      items: objectsOf(subject, endpoint, image),
    }),
    remakes: false,
  };
}
