import {
  AppInputs,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { SetupGateway } from '../gateway/SetupGatewayClient';
import { probeTargets } from '../probe/probeTargets';
import { PlanInputs } from '../status/PlanInputs';

const TIMEOUT_MS = 15_000;

interface Gateways {
  gateway: Pick<Gateway, 'listClusters'>;
  setupGateway: Pick<SetupGateway, 'consulTokens'>;
}

/** Adds `hasSnapshotToken` to the inputs of quorum repairs, which may rebuild the cluster. Only the gateway reads that token. */
export function withSnapshotToken(
  source: PlanInputs,
  gateways: Gateways,
): PlanInputs {
  return {
    async addTo(known, request, run) {
      const inputs = await source.addTo(known, request, run);
      if (request.repair !== 'quorum') return inputs;
      // If the gateway does not answer, the fact stays unknown and the plan waits.
      const hasSnapshotToken = await findToken(gateways, inputs).catch(
        () => undefined,
      );
      return hasSnapshotToken === undefined
        ? inputs
        : { ...inputs, hasSnapshotToken };
    },
  };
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
