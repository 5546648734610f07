import { Config } from '@backstage/config';
import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  cleanText,
  findOperation,
  isForwardOnly,
  namedClaims,
  parseCopyImage,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { PlanInputs } from '../../status/PlanInputs';
import { listClaimUsers } from '../../watch/listClaimUsers';
import { claimStem } from '../../watch/store/StoreIndexes';
import { ClusterStore, FleetWatcher } from '../../watch/types';

const MAX_MESSAGE_LENGTH = 300;

/** A running operation asks every second. No precheck needs the pods once its PVC is on the way out, or back. */
function needsClaimUsers(
  { claims, formerClaims = [], statefulSet }: AppInputs,
  request: RepairRequest,
  run: RepairRun | undefined,
): boolean {
  if (!findOperation(request.repair)?.facts.includes('claimUsers'))
    return false;
  // A new snapshot disturbs no other pod, and only a PVC that the pod template names can be another workload's.
  if (request.repair === 'snapshot-volumes')
    return !run?.steps[0].startedAt && namedClaims(statefulSet).length > 0;
  if (!('claim' in request)) return !run || !isForwardOnly(run);
  const claim = [...claims, ...formerClaims].find(
    ({ name }) => name === request.claim,
  );
  const isRescue = request.repair === 'rescue-claim';
  return claim !== undefined && isRescue === Boolean(claim.deletionTimestamp);
}

/** A StatefulSet uses its PVCs even while it has no pods. */
function otherSetsUsing(
  store: ClusterStore,
  set: StatefulSetFacts,
): Array<{ pod: string; claim: string }> {
  return namedClaims(set).flatMap(claim =>
    [...store.all('statefulsets')]
      .filter(
        it =>
          it.namespace === set.namespace &&
          it.uid !== set.uid &&
          (namedClaims(it).includes(claim) ||
            it.claimTemplates.some(
              ({ name }) => `${name}-${it.name}` === claimStem(claim),
            )),
      )
      .map(({ name }) => ({ pod: `template of StatefulSet ${name}`, claim })),
  );
}

/** Adds what volume operations must know about objects outside the app. */
export function withVolumeFacts(
  source: PlanInputs,
  {
    gateway,
    fleet,
    config,
  }: {
    gateway: Gateway;
    fleet: Pick<FleetWatcher, 'clusters'>;
    config?: Config;
  },
): PlanInputs {
  return {
    async addTo(known, request, run) {
      let inputs = await source.addTo(known, request);
      const { ref, snapshots, statefulSet } = inputs;
      const store = fleet.clusters().get(ref.cluster)?.watcher?.store;
      const requested =
        'snapshot' in request &&
        store?.find('volumesnapshots', request.snapshot, ref.namespace);
      if (requested && snapshots?.items.every(it => it.uid !== requested.uid))
        inputs = { ...inputs, snapshots: { ...snapshots, requested } };
      if (request.repair === 'copy-snapshot' && inputs.snapshots) {
        const copyImage = parseCopyImage(
          config?.getOptional('statefulApps.snapshots'),
        );
        return { ...inputs, snapshots: { ...inputs.snapshots, copyImage } };
      }
      if (request.repair === 'delete-snapshot' && store && inputs.snapshots) {
        const pendingClaims = [...store.all('persistentvolumeclaims')].filter(
          it => it.sourceSnapshot && it.namespace === ref.namespace,
        );
        return { ...inputs, snapshots: { ...inputs.snapshots, pendingClaims } };
      }
      if (findOperation(request.repair)?.facts.includes('storage')) {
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
      const claimUsers = await listClaimUsers(gateway, ref).then(
        pods => [...pods, ...(store ? otherSetsUsing(store, statefulSet) : [])],
        error => ({
          unknown: cleanText(error.message, MAX_MESSAGE_LENGTH),
        }),
      );
      return { ...inputs, claimUsers };
    },
  };
}
