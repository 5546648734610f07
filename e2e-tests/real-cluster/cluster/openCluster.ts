import { Options } from '../options';
import { shell } from '../shell';
import { ClusterTool, DRIVER_VARIABLE } from './ClusterTool';
import { Kubectl } from './Kubectl';
import { detectStorage, TestStorage } from './prerequisites';

const CONTROL_PLANE_LABEL = 'node-role.kubernetes.io/control-plane';

/** A cluster to test on. */
export interface OpenCluster {
  kubectl: Kubectl;
  storage: TestStorage;
  /** Set if the tests may make nodes and storage fail. */
  tool?: ClusterTool;
  /** Why failures cannot be injected. */
  noFailures?: string;
  /** The names of the worker nodes, sorted. */
  workers: string[];
  /** The host of the API server: its node, or `control` if it is not a node. */
  controlPlane: string;
  /** Stops the cluster if this run started it. */
  close(): Promise<void>;
}

/** Opens the cluster that the options name, or else the driver's. */
export async function openCluster(
  options: Options,
  say: (line: string) => void,
): Promise<OpenCluster> {
  const tool = ClusterTool.find(process.env);
  const program = await findKubectl();
  const mustStart = !options.kubeconfig && tool && !(await tool.isUp());
  const kubeconfig = options.kubeconfig ?? (await tool?.up());
  if (!kubeconfig) {
    throw new Error(
      `No cluster to test on. Set KUBECONFIG to an administrator's kubeconfig, or ${DRIVER_VARIABLE} to a driver.`,
    );
  }
  say(`cluster of ${kubeconfig}`);
  const kubectl = new Kubectl(program, kubeconfig);
  const nodes = (await kubectl.get(['nodes'])).map(({ metadata }) => metadata);
  const control = nodes.filter(it => CONTROL_PLANE_LABEL in (it.labels ?? {}));
  const isOwned = await tool?.owns(kubeconfig);
  const storage = await detectStorage(kubectl);
  say(`StorageClass with expansion: ${storage.storageClass ?? 'none'}`);
  return {
    kubectl,
    storage,
    tool: isOwned ? tool : undefined,
    noFailures: isOwned
      ? undefined
      : `${DRIVER_VARIABLE} names no driver for this cluster, so its nodes and storage cannot be stopped`,
    workers: nodes
      .filter(node => !control.includes(node))
      .map(({ name }) => name)
      .sort(),
    controlPlane: control[0]?.name ?? 'control',
    close: async () => {
      if (mustStart) await tool.down();
    },
  };
}

async function findKubectl(): Promise<string> {
  const program = process.env.KUBECTL ?? 'kubectl';
  const found = await shell(program, ['version', '--client']).catch(
    () => undefined,
  );
  if (found?.code === 0) return program;
  throw new Error(
    'kubectl is missing: install it, or set KUBECTL to its path.',
  );
}
