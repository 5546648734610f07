import {
  AppInputs,
  cleanText,
  findOperation,
  isForwardOnly,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { listClaimUsers } from '../../watch/listClaimUsers';
import { FleetWatcher } from '../../watch/types';
import { PlanInputs } from '../PlanInputs';

const MAX_MESSAGE_LENGTH = 300;

/** A running operation asks every second. No precheck needs the pods once its PVC is on the way out, or back. */
function needsClaimUsers(
  { claims }: AppInputs,
  request: RepairRequest,
  run: RepairRun | undefined,
): boolean {
  if (!findOperation(request.repair)?.facts.includes('claimUsers'))
    return false;
  if (!('claim' in request)) return !run || !isForwardOnly(run);
  const claim = claims.find(({ name }) => name === request.claim);
  const isRescue = request.repair === 'rescue-claim';
  return claim !== undefined && isRescue === Boolean(claim.deletionTimestamp);
}

/** Adds what volume operations must know about objects outside the app. */
export function withVolumeFacts(
  source: PlanInputs,
  {
    gateway,
    fleet,
  }: { gateway: Gateway; fleet: Pick<FleetWatcher, 'clusters'> },
): PlanInputs {
  return {
    async addTo(known, request, run) {
      const inputs = await source.addTo(known, request);
      const { ref } = inputs;
      if (findOperation(request.repair)?.facts.includes('storage')) {
        const store = fleet.clusters().get(ref.cluster)?.watcher?.store;
        if (!store) return inputs;
        const claims = [...store.all('persistentvolumeclaims')].filter(
          ({ namespace }) => namespace === ref.namespace,
        );
        const available = [...store.all('persistentvolumes')].filter(
          ({ phase, claim }) => phase === 'Available' && !claim,
        );
        return { ...inputs, storage: { claims, available } };
      }
      if (!needsClaimUsers(inputs, request, run)) return inputs;
      const claimUsers = await listClaimUsers(gateway, ref).catch(error => ({
        unknown: cleanText(error.message, MAX_MESSAGE_LENGTH),
      }));
      return { ...inputs, claimUsers };
    },
  };
}
