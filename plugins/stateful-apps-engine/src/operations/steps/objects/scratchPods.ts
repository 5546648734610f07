import type { PodSpec } from 'kubernetes-types/core/v1';
import {
  configCheckSpec,
  createCommand,
  LABEL_RESCUE,
  RepairAction,
  SCRATCH_DIR,
  shellCommand,
  temporarySpec,
} from '../../../common';
import { KnownApp } from './ownMetadata';
import { TemporaryPod, temporaryPod } from './temporaryPod';

/** Limits a rehearsal. Kubernetes enforces it too, in case no backend is left to delete the pod. */
export const SCRATCH_MINUTES = 30;

export const SCRATCH_DATA_PATH = '/consul/data';

/**
 * Waits for the data and its `peers.json`, then runs a lone server. It has no
 * ACLs and no TLS, so every port is on loopback. Connect and peering are off,
 * so that it contacts no external CA and no peer; Consul before 1.13 refuses
 * the peering setting. Consul 1.15 to 1.19 would open an empty BoltDB beside a
 * WAL unless they are told to use the WAL.
 */
const START_ON_COPY = `peering='peering { enabled = false }'
if consul version | grep -Eq '^Consul v1[.]([0-9]|1[0-2])[.]'; then peering='disable_update_check = true'; fi
until [ -f "$1/raft/peers.json" ]; do sleep 1; done
store='disable_update_check = true'
if [ -d "$1/raft/wal" ] && [ ! -e "$1/raft/raft.db" ]; then store='raft_logstore { backend = "wal" }'; fi
if [ -f "$1/consul.hclic" ]; then export CONSUL_LICENSE_PATH="$1/consul.hclic"; fi
exec consul agent -server -data-dir="$1" -node="$2" -datacenter="$3" -bind=127.0.0.1 -hcl="$store" -hcl="$peering" -hcl='connect { enabled = false }' -hcl='disable_update_check = true' -hcl='performance { raft_multiplier = 1 }'`;

/**
 * A lone server on loopback. Connect and peering are disabled, because a
 * restored CA provider or peering would contact Vault or the peer. Consul
 * before 1.13 has no peering and refuses that setting. ACLs are disabled:
 * tokens and policies are restored all the same.
 */
const START_EMPTY = `peering='peering { enabled = false }'
if consul version | grep -Eq '^Consul v1[.]([0-9]|1[0-2])[.]'; then peering='disable_update_check = true'; fi
exec consul agent -server -bootstrap -data-dir="$1" -node="$2" -datacenter="$3" -bind=127.0.0.1 -client=127.0.0.1 -hcl="$peering" -hcl='connect { enabled = false }' -hcl='disable_update_check = true' -hcl='performance { raft_multiplier = 1 }'`;

/** What only the backend knows about a pod. */
interface PodOptions {
  /** The ID of the repair or rehearsal. Without one, no repair deletes the pod. */
  id?: string;
  /** The spec of a server's pod or of the pod template. Default: what the facts keep of the template. */
  like?: PodSpec;
  imagePullSecrets?: PodSpec['imagePullSecrets'];
}

interface Scratch extends PodOptions {
  name: string;
  container: string;
  image: string;
}

/** A pod that runs a command on an empty directory. */
export function scratchPod(
  app: KnownApp,
  options: Scratch & {
    command: string[];
    dataPath?: string;
    activeDeadlineSeconds?: number;
  },
): TemporaryPod {
  const { id, image, command, imagePullSecrets, dataPath = '/tmp' } = options;
  const volumeMounts = [
    { name: 'data', mountPath: dataPath },
    // Consul builds a snapshot in /tmp, which `readOnlyRootFilesystem` would forbid.
    ...(/^\/tmp\/?$/.test(dataPath)
      ? []
      : [{ name: 'tmp', mountPath: '/tmp' }]),
  ];
  const spec = temporarySpec(options.like ?? app.statefulSet.podSettings, {
    restartPolicy: 'Never',
    activeDeadlineSeconds: options.activeDeadlineSeconds,
    ...(imagePullSecrets && { imagePullSecrets }),
    containers: [
      {
        name: options.container,
        image,
        command,
        volumeMounts,
        // Consul panics if it cannot restore a record, and only its log says why.
        terminationMessagePolicy: 'FallbackToLogsOnError',
      },
    ],
    volumes: volumeMounts.map(({ name }) => ({ name, emptyDir: SCRATCH_DIR })),
  });
  return temporaryPod(
    app,
    options.name,
    id ? { [LABEL_RESCUE]: id } : {},
    spec,
  );
}

/** A lone, empty server, unless `start` replaces its script. */
export function rehearsalPod(
  app: KnownApp,
  options: Scratch & { datacenter?: string; start?: string },
): TemporaryPod {
  const { name, datacenter = 'dc1', start = START_EMPTY } = options;
  return scratchPod(app, {
    ...options,
    command: ['sh', '-c', start, 'sh', SCRATCH_DATA_PATH, name, datacenter],
    dataPath: SCRATCH_DATA_PATH,
    activeDeadlineSeconds: SCRATCH_MINUTES * 60,
  });
}

/** The pod that an action creates. `check-image` with `withConfig` requires the whole pod template as `like`. */
export function podOfAction(
  app: KnownApp,
  action: Extract<
    RepairAction,
    { type: 'prove-copy' | 'prove-image' | 'check-image' }
  >,
  options: PodOptions & { id: string },
): TemporaryPod {
  const { rescuePod: name, image } = action;
  const { container } = 'server' in action ? action.server : action;
  const wanted = 'pullSecrets' in action ? action.pullSecrets : undefined;
  const imagePullSecrets =
    wanted?.map(it => ({ name: it })) ?? options.imagePullSecrets;
  const pod = { ...options, name, container, image, imagePullSecrets };
  if (action.type === 'check-image') {
    if (!action.withConfig) return rehearsalPod(app, { ...pod, start: 'true' });
    const spec =
      options.like && configCheckSpec(options.like, { name: container, image });
    if (!spec)
      throw new Error(`The pod template has no container ${container}.`);
    return temporaryPod(
      app,
      name,
      { [LABEL_RESCUE]: options.id },
      { ...spec, ...(imagePullSecrets && { imagePullSecrets }) },
    );
  }
  const { podUid, dataPath } = action.server;
  const probe = app.probes?.get(podUid);
  const { nodeName = action.server.pod, datacenter = 'dc1' } =
    probe?.kind === 'consul' ? probe : {};
  if (action.type === 'prove-copy') {
    const command = [
      'sh',
      '-c',
      START_ON_COPY,
      'sh',
      dataPath,
      nodeName,
      datacenter,
    ];
    return scratchPod(app, { ...pod, dataPath, command });
  }
  // An Enterprise server does not start without a license, and the pod gets no Secret.
  const isEnterprise = action.versions.some(it => it.includes('+ent'));
  return rehearsalPod(app, {
    ...pod,
    datacenter,
    ...(isEnterprise && { start: 'sleep 1800' }),
  });
}

/** Commands that run an image once. They wait for its container, because an injected sidecar may never end. */
export function runOnceCommands(
  app: KnownApp,
  options: Scratch & { command: string[]; pullSecrets?: string[] },
): string[] {
  const { name, container, pullSecrets } = options;
  const kubectl = shellCommand`kubectl -n ${app.statefulSet.namespace}`;
  const imagePullSecrets = pullSecrets?.map(it => ({ name: it }));
  const succeeded = `--for=jsonpath={.status.containerStatuses[?(@.name=="${container}")].state.terminated.exitCode}=0`;
  return [
    createCommand(scratchPod(app, { ...options, imagePullSecrets })),
    kubectl + shellCommand` wait pod ${name} ${succeeded} --timeout=3m`,
    kubectl + shellCommand` logs ${name} -c ${container}`,
    kubectl + shellCommand` delete pod ${name}`,
  ];
}
