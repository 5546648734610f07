import { AppRef, ServerPin } from '@stateful-apps/backstage-plugin-common';
import { NO_SIDECARS } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionHandler } from './ActionContext';
import { objectRef, PodObject, readPod } from './pods';

/** Labels a rescue pod with the ID of its repair. No selector uses it. */
export const LABEL_RESCUE = 'stateful-apps.io/rescue';

const VOLUME = 'data';

/**
 * Waits for the data and its `peers.json`, then runs a lone server. It has no
 * ACLs and no TLS, so every port is on loopback. Connect and peering are off,
 * so that it contacts no external CA and no peer; Consul before 1.13 refuses
 * the peering setting. Consul 1.15 to 1.19 would open an empty BoltDB beside a
 * WAL unless they are told to use the WAL.
 */
const START = `peering='peering { enabled = false }'
if consul version | grep -Eq '^Consul v1[.]([0-9]|1[0-2])[.]'; then peering='disable_update_check = true'; fi
until [ -f "$1/raft/peers.json" ]; do sleep 1; done
store='disable_update_check = true'
if [ -d "$1/raft/wal" ] && [ ! -e "$1/raft/raft.db" ]; then store='raft_logstore { backend = "wal" }'; fi
if [ -f "$1/consul.hclic" ]; then export CONSUL_LICENSE_PATH="$1/consul.hclic"; fi
exec consul agent -server -data-dir="$1" -node="$2" -datacenter="$3" -bind=127.0.0.1 -hcl="$store" -hcl="$peering" -hcl='connect { enabled = false }' -hcl='disable_update_check = true' -hcl='performance { raft_multiplier = 1 }'`;

/** Where the rescue server's Raft listens. */
export const RESCUE_RAFT_ADDRESS = '127.0.0.1:8300';

/**
 * A pod with the server's image and security context, on an empty directory. No
 * Service or StatefulSet selects it.
 */
export function rescuePod(
  { namespace }: AppRef,
  options: {
    name: string;
    repairId: string;
    image: string;
    server: Pick<ServerPin, 'container' | 'dataPath'>;
    /** The pod of that server. */
    like: PodObject;
    nodeName: string;
    datacenter: string;
    /** Replaces the start script. Gets the data path, node name and datacenter as $1 to $3. */
    start?: string;
  },
): object {
  const { server, like, nodeName, datacenter, start = START } = options;
  const { container, dataPath } = server;
  const serverContainer = like.spec.containers.find(
    ({ name }) => name === container,
  );
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: options.name,
      namespace,
      labels: { [LABEL_RESCUE]: options.repairId },
      annotations: NO_SIDECARS,
    },
    spec: {
      restartPolicy: 'Never',
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      terminationGracePeriodSeconds: 1,
      securityContext: like.spec.securityContext,
      imagePullSecrets: like.spec.imagePullSecrets,
      nodeSelector: like.spec.nodeSelector,
      tolerations: like.spec.tolerations,
      containers: [
        {
          name: container,
          image: options.image,
          // Proves that the StatefulSet's next pods can get the image too.
          imagePullPolicy: serverContainer?.imagePullPolicy,
          command: ['sh', '-c', start, 'sh', dataPath, nodeName, datacenter],
          resources: serverContainer?.resources,
          securityContext: serverContainer?.securityContext,
          volumeMounts: [
            { name: VOLUME, mountPath: dataPath },
            // Consul builds a snapshot in /tmp, which `readOnlyRootFilesystem` would forbid.
            ...(/^\/tmp\/?$/.test(dataPath)
              ? []
              : [{ name: 'tmp', mountPath: '/tmp' }]),
          ],
        },
      ],
      volumes: [
        { name: VOLUME, emptyDir: {} },
        { name: 'tmp', emptyDir: {} },
      ],
    },
  };
}

/** Deletes the pod only if it has the rescue label. */
export const removeRescue: ActionHandler<'remove-rescue'> = async (
  { rescuePod: name },
  context,
) => {
  const { gateway, signal } = context;
  const pod = await readPod(context, name);
  if (!pod) return `Pod ${name} no longer exists.`;
  const { uid, labels } = pod.metadata;
  if (!labels?.[LABEL_RESCUE]) {
    throw new Error(
      `Pod ${name} was not created by a repair, so it was not deleted.`,
    );
  }
  try {
    await gateway.deleteObject(objectRef(context, 'pods', name), {
      uid,
      gracePeriodSeconds: 1,
      signal,
    });
  } catch (error) {
    if (!(error instanceof GatewayError && error.reason === 'not-found')) {
      throw error;
    }
  }
  return `Deleted pod ${name}.`;
};
