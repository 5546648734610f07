import type { StatefulSet } from 'kubernetes-types/apps/v1';
import type { Container, PodSpec } from 'kubernetes-types/core/v1';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  LABEL_GOSSIP_KEY,
} from '../../annotations';
import { secondsToVoteAfter } from '../../members/consul/durations';
import { delayProbe, voterProbe } from '../../members/consul/voterProbe';
import { ConsulOptions } from '../../model';
import { BuildContext } from '../buildContext';
import { buildAffinity, buildPullSecrets, buildVolume } from '../buildObjects';
import { KubernetesObject } from '../manifests';
import { RESTRICTED_CONTAINER, restrictedPod } from '../podSecurity';
import { agentArgs } from './agentOptions';
import {
  apiPort,
  CONSUL_PATHS,
  containerPorts,
  isUnprivileged,
} from './layout';
import { consulSecretVolumes, gossipSecret } from './secrets';

/** Without it, Consul requires exactly one private IPv4 address. */
export const ADVERTISE_POD_IP = '-advertise=$(POD_IP)';

/** The headless Service also finds servers that are not ready, which `provider=k8s` skips. */
export function joinByDns(name: string): string {
  return `-retry-join=${name}.$(NAMESPACE).svc`;
}

/** Whether a server becomes ready only once it is a voter. */
export function waitsForVote({
  preset,
  readinessProbe,
}: ConsulOptions): boolean {
  return preset === 'recommended' && readinessProbe;
}

/** Whether servers that are not ready can form a cluster. */
function formsUnready(options: ConsulOptions): boolean {
  return (
    options.podManagementPolicy === 'Parallel' &&
    options.publishNotReadyAddresses
  );
}

/** HCL fragments for the settings that Consul has no flag for. */
function fragments(options: ConsulOptions): string[] {
  const all: string[] = [];
  if (options.minQuorum > 0) {
    all.push(`autopilot { min_quorum = ${options.minQuorum} }`);
  }
  if (options.tls) {
    const { tls } = CONSUL_PATHS;
    all.push(
      'ports { http = -1 https = 8501 }',
      `tls { defaults { ca_file = "${tls}/ca.crt" cert_file = "${tls}/tls.crt" key_file = "${tls}/tls.key" verify_outgoing = true } internal_rpc { verify_incoming = true verify_server_hostname = true } https { verify_incoming = false } }`,
    );
  }
  if (options.acls) {
    all.push('acl { enabled = true default_policy = "deny" }');
  }
  return all;
}

/**
 * The arguments of `consul`. All settings are visible here, except keys and
 * tokens, which are in Secret files.
 */
function consulArgs(name: string, options: ConsulOptions): string[] {
  const files = [
    ...(options.gossipEncryption ? [`${CONSUL_PATHS.gossip}/gossip.json`] : []),
    ...(options.acls ? [`${CONSUL_PATHS.acl}/acl.json`] : []),
  ];
  return [
    'agent',
    `-bootstrap-expect=${options.servers}`,
    `-retry-join=provider=k8s label_selector="app=${name}" namespace="$(NAMESPACE)"`,
    ...(waitsForVote(options) && formsUnready(options)
      ? [joinByDns(name)]
      : []),
    '-client=0.0.0.0',
    `-data-dir=${CONSUL_PATHS.data}`,
    '-server',
    '-ui',
    ADVERTISE_POD_IP,
    ...fragments(options).map(fragment => `-hcl=${fragment}`),
    ...agentArgs(options),
    ...files.map(file => `-config-file=${file}`),
  ];
}

/** User and group `consul` of the official image. */
const IMAGE_IDS = { user: 100, group: 1000 };

/** The image's data directory belongs to its own user, so an arbitrary UID needs a volume. */
function dataVolume({
  persistence,
  podSecurity,
}: ConsulOptions): ConsulOptions['persistence'] {
  return persistence.type === 'none' && podSecurity === 'arbitrary-uid'
    ? { type: 'emptyDir' }
    : persistence;
}

/**
 * A returning server becomes a voter 16 to 20 s after it joins. The next server
 * must not be replaced before then.
 */
const VOTER_SECONDS = 30;

/** `consul members` and `consul leave` in the container read these. */
function environment(options: ConsulOptions): Container['env'] {
  const env = [
    {
      name: 'NAMESPACE',
      valueFrom: {
        fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' },
      },
    },
    {
      name: 'POD_IP',
      valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'status.podIP' } },
    },
  ];
  const plain = [
    ...(options.tls
      ? [
          { name: 'CONSUL_HTTP_ADDR', value: 'https://127.0.0.1:8501' },
          { name: 'CONSUL_CACERT', value: `${CONSUL_PATHS.tls}/ca.crt` },
        ]
      : []),
    ...(options.acls
      ? [
          {
            name: 'CONSUL_HTTP_TOKEN_FILE',
            value: `${CONSUL_PATHS.acl}/token`,
          },
        ]
      : []),
    // Stops the entrypoint from changing file owners, which requires root.
    ...(isUnprivileged(options)
      ? [{ name: 'CONSUL_DISABLE_PERM_MGMT', value: 'true' }]
      : []),
  ];
  return [...env, ...plain];
}

function buildContainer(
  context: BuildContext,
  options: ConsulOptions,
): Container {
  const api = apiPort(options.tls);
  const { mounts } = consulSecretVolumes(context.name, options);
  const data =
    dataVolume(options).type === 'none'
      ? []
      : [{ name: 'data', mountPath: CONSUL_PATHS.data }];
  const volumeMounts = [...data, ...mounts];
  return {
    name: 'consul',
    image: options.image,
    args: consulArgs(context.name, options),
    env: environment(options),
    ports: containerPorts(options.tls),
    ...(Object.keys(options.resources).length > 0 && {
      resources: options.resources,
    }),
    ...(waitsForVote(options) && {
      startupProbe:
        options.acls && !formsUnready(options)
          ? delayProbe(secondsToVoteAfter(options.leave.enabled))
          : voterProbe({
              cli: 'consul',
              ipVariable: 'POD_IP',
              formsWith: formsUnready(options) ? undefined : options.servers,
            }),
    }),
    ...(options.readinessProbe && {
      readinessProbe: {
        // The server answers this itself, with 200 even without a leader.
        httpGet: {
          path: '/v1/status/leader',
          port: api.name,
          scheme: api.name.toUpperCase(),
        },
        periodSeconds: 5,
        timeoutSeconds: 5,
        failureThreshold: 3,
      },
    }),
    ...(options.leave.enabled && {
      lifecycle: {
        preStop: { exec: { command: ['sh', '-c', 'consul leave'] } },
      },
    }),
    ...(isUnprivileged(options) && {
      securityContext: RESTRICTED_CONTAINER,
    }),
    ...(volumeMounts.length > 0 && { volumeMounts }),
  };
}

/** The StatefulSet of a Consul cluster. */
export function buildConsulSet(
  context: BuildContext,
  options: ConsulOptions,
): KubernetesObject {
  const apart = buildAffinity(context, options.antiAffinity);
  const data = buildVolume(
    context,
    'data',
    dataVolume(options),
    options.gossipEncryption
      ? { [LABEL_GOSSIP_KEY]: gossipSecret(context.name) }
      : {},
  );
  const secrets = consulSecretVolumes(context.name, options);
  const volumes = [...data.volumes, ...secrets.volumes];
  const pod: PodSpec = {
    serviceAccountName: context.name,
    ...buildPullSecrets(options),
    ...(apart && { affinity: apart }),
    terminationGracePeriodSeconds: options.leave.gracePeriodSeconds,
    ...(isUnprivileged(options) && {
      securityContext: restrictedPod(options.podSecurity, IMAGE_IDS),
    }),
    containers: [buildContainer(context, options)],
    ...(volumes.length > 0 && { volumes }),
  };
  const spec: StatefulSet['spec'] = {
    serviceName: context.name,
    replicas: options.servers,
    podManagementPolicy: options.podManagementPolicy,
    // The course manifest has no minReadySeconds.
    ...(options.preset === 'recommended' && { minReadySeconds: VOTER_SECONDS }),
    selector: { matchLabels: context.selector },
    template: { metadata: { labels: context.labels }, spec: pod },
    ...(data.claimTemplates.length > 0 && {
      volumeClaimTemplates: data.claimTemplates,
    }),
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      ...context.meta(context.name),
      ...context.setMarks,
      // Not on the pod template, where a new schedule would restart the servers.
      ...(options.backupSchedule && {
        annotations: {
          ...context.setMarks.annotations,
          [ANNOTATION_BACKUP_SCHEDULE]: options.backupSchedule,
        },
      }),
    },
    spec,
  };
}
