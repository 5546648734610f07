import {
  AppRef,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  cleanText,
  isForwardOnly,
  namedClaims,
  operationOf,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { listClaimUsers } from '../../watch/listClaimUsers';
import { claimStem } from '../../watch/store/StoreIndexes';
import { ClusterStore, FleetWatcher } from '../../watch/types';
import { FactLoaders } from './loadFacts';

const MAX_MESSAGE_LENGTH = 300;

/** A running operation asks every second. No precheck needs the pods once its PVC is on the way out, or back. */
function needsClaimUsers(
  { claims, formerClaims = [], statefulSet }: AppInputs,
  request: RepairRequest,
  run: RepairRun | undefined,
): boolean {
  const keepsData = operationOf(request).data === 'kept';
  // A new snapshot disturbs no other pod, and only a PVC that the pod template names can be another workload's.
  if (keepsData && !('claim' in request))
    return !run?.steps[0].startedAt && namedClaims(statefulSet).length > 0;
  if (!('claim' in request)) return !run || !isForwardOnly(run);
  const claim = [...claims, ...formerClaims].find(
    ({ name }) => name === request.claim,
  );
  return claim !== undefined && keepsData === Boolean(claim.deletionTimestamp);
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

/** What volume operations must know about objects outside the app. */
export function volumeLoaders({
  gateway,
  fleet,
}: {
  gateway: Gateway;
  fleet: Pick<FleetWatcher, 'clusters'>;
}): Pick<
  FactLoaders,
  'requestedSnapshot' | 'pendingClaims' | 'storage' | 'claimUsers'
> {
  const storeOf = ({ cluster }: AppRef) =>
    fleet.clusters().get(cluster)?.watcher?.store;
  const claimsOf = (ref: AppRef) =>
    [...(storeOf(ref)?.all('persistentvolumeclaims') ?? [])].filter(
      it => it.namespace === ref.namespace,
    );
  return {
    requestedSnapshot({ ref, snapshots }, request) {
      if (!('snapshot' in request)) return undefined;
      const found = storeOf(ref)?.find(
        'volumesnapshots',
        request.snapshot,
        ref.namespace,
      );
      return snapshots?.items.every(it => it.uid !== found?.uid)
        ? found
        : undefined;
    },
    pendingClaims: ({ ref }) => claimsOf(ref).filter(it => it.sourceSnapshot),
    storage({ ref }) {
      const volumes = storeOf(ref)?.all('persistentvolumes');
      return (
        volumes && {
          claims: claimsOf(ref),
          available: [...volumes].filter(
            it => it.phase === 'Available' && !it.claim,
          ),
        }
      );
    },
    claimUsers(inputs, request, run) {
      if (!needsClaimUsers(inputs, request, run)) return undefined;
      const { ref, statefulSet } = inputs;
      const store = storeOf(ref);
      return listClaimUsers(gateway, ref).then(
        pods => [...pods, ...(store ? otherSetsUsing(store, statefulSet) : [])],
        error => ({ unknown: cleanText(error.message, MAX_MESSAGE_LENGTH) }),
      );
    },
  };
}
