import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kubectl, KubernetesObject } from '../real-cluster/cluster/Kubectl';
import { KubectlProxy } from '../real-cluster/cluster/KubectlProxy';
import { manifest } from '../real-cluster/cluster/manifest';

const NODES = ['node-0', 'node-1', 'node-2'];
const VOLUMES = 20;

/**
 * Stands in for the scheduler, the kubelets and a provisioner: every pod becomes
 * ready at once. Nodes and pods get no address, so the API server dials none.
 *
 * @returns a function that stops it.
 */
export async function imitateNodes(kubectl: Kubectl): Promise<() => void> {
  await kubectl.apply(manifest([...NODES.map(node), ...storage()]));
  const proxy = await KubectlProxy.start(kubectl);
  const stop = new AbortController();
  const loop = async () => {
    while (!stop.signal.aborted) {
      // The next round repeats whatever fails while the API server is down.
      await syncPods(proxy).catch(() => {});
      await sleep(500);
    }
  };
  void loop();
  return () => {
    stop.abort();
    proxy.stop();
  };
}

function node(name: string): object {
  const capacity = { cpu: '8', memory: '32Gi', pods: '110' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name } },
    status: { capacity, conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

/** The controller manager binds each PVC to one of these volumes. */
function storage(): object[] {
  const storageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name: 'standard',
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
    },
    provisioner: 'example.com/disks',
  };
  const volumes = Array.from({ length: VOLUMES }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `disk-${index}` },
    spec: {
      storageClassName: 'standard',
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      hostPath: { path: `/disks/${index}` },
    },
  }));
  return [storageClass, ...volumes];
}

async function syncPods(proxy: KubectlProxy): Promise<void> {
  const list = await proxy.fetch('/api/v1/pods');
  const { items } = (await list.json()) as { items: KubernetesObject[] };
  for (const pod of items) {
    const { namespace, name, uid, deletionTimestamp } = pod.metadata;
    const send = (method: string, path: string, body: object) =>
      proxy.fetch(`/api/v1/namespaces/${namespace}/pods/${name}${path}`, {
        method,
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
    if (deletionTimestamp) {
      await send('DELETE', '', {
        gracePeriodSeconds: 0,
        preconditions: { uid },
      });
    } else if (!pod.spec.nodeName) {
      const ordinal = Number(name.split('-').pop());
      await send('POST', '/binding', {
        metadata: { name, uid },
        target: { name: NODES[ordinal % NODES.length] },
      });
    } else if (pod.status.phase === 'Pending') {
      await send('PUT', '/status', { ...pod, status: runningStatus(pod) });
    }
  }
}

function runningStatus({ spec, status }: KubernetesObject): object {
  const now = new Date().toISOString();
  const statuses = (state: object, containers: Array<Record<string, string>>) =>
    containers.map(({ name, image }) => ({
      name,
      image,
      containerID: `containerd://${randomUUID()}`,
      ready: true,
      restartCount: 0,
      state,
    }));
  return {
    ...status,
    phase: 'Running',
    startTime: now,
    conditions: ['PodScheduled', 'Initialized', 'ContainersReady', 'Ready'].map(
      type => ({ type, status: 'True', lastTransitionTime: now }),
    ),
    initContainerStatuses: statuses(
      { terminated: { exitCode: 0, reason: 'Completed' } },
      spec.initContainers ?? [],
    ),
    containerStatuses: statuses(
      { running: { startedAt: now } },
      spec.containers,
    ),
  };
}
