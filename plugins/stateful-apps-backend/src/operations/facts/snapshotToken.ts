import {
  AppInputs,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { SetupGateway } from '../../gateway/SetupGatewayClient';
import { probeTargets } from '../../probe/probeTargets';

const TIMEOUT_MS = 15_000;

interface Gateways {
  gateway: Pick<Gateway, 'listClusters'>;
  setupGateway: Pick<SetupGateway, 'consulTokens'>;
}

/** Whether a quorum repair can rebuild the cluster. Only the gateway reads that token. If it does not answer, the plan waits. */
export function hasSnapshotToken(
  gateways: Gateways,
  inputs: AppInputs,
): Promise<boolean | undefined> {
  return findToken(gateways, inputs).catch(() => undefined);
}

async function findToken(
  { gateway, setupGateway }: Gateways,
  inputs: AppInputs,
): Promise<boolean | undefined> {
  const { ref, statefulSet, pods } = inputs;
  const clusters = await gateway.listClusters();
  const found = clusters.find(it => it.name === ref.cluster);
  if (!found) return undefined;
  const {
    snapshotTokenApps = [],
    appSecretNamespaces = [],
    chartSecretNamespaces = [],
  } = found;
  if (snapshotTokenApps.includes(`${ref.namespace}/${ref.name}`)) return true;
  const withSecrets = [...appSecretNamespaces, ...chartSecretNamespaces];
  if (!matchesNamespace(withSecrets, ref.namespace)) return false;
  // The gateway gives the token in the app's Secret only to a pod that has it.
  const [server] = probeTargets(ref, statefulSet, pods);
  if (!server) return undefined;
  const { tokens } = await setupGateway.consulTokens(server, {
    test: false,
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  return tokens.some(({ setting }) => setting === 'snapshotToken');
}
