import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  COPY_KEYS,
  copiedAppOf,
  copyExpiryOf,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { Clock, sleep } from '../../lib/clock';
import { repairDisabledReason, RepairSettings } from '../../lib/repairSettings';
import { FleetWatcher } from '../../watch/types';

const PAUSE_MS = 60_000;

interface Options {
  fleet: Pick<FleetWatcher, 'clusters'>;
  repairGateway: Pick<RepairGateway, 'getObject' | 'deleteObject'>;
  settings: RepairSettings;
  clock: Clock;
  logger: LoggerService;
}

/** The pods of expired copies, by UID. Their app need not exist any more. */
function findExpired({ fleet, settings, clock }: Options) {
  const expired = new Map<
    string,
    { cluster: string; namespace: string; name: string }
  >();
  for (const [cluster, { watcher }] of fleet.clusters()) {
    for (const claim of watcher?.store.all('persistentvolumeclaims') ?? []) {
      if (!copiedAppOf(claim) || copyExpiryOf(claim) > clock.now()) continue;
      const { name, uid } = claim.owner!;
      const pod = { cluster, namespace: claim.namespace ?? '', name };
      if (!repairDisabledReason(settings, pod)) expired.set(uid, pod);
    }
  }
  return expired;
}

/** Deletes expired copies until `signal` aborts. Each deletion names a UID, so all backend replicas can run this. */
export async function expireCopies(
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const { repairGateway: gateway, settings, clock, logger } = options;
  while (settings.off === undefined) {
    await sleep(clock, PAUSE_MS, signal);
    if (signal.aborted) return;
    for (const [uid, place] of findExpired(options)) {
      const ref = { ...place, resource: 'pods' as const };
      try {
        const pod = projectObject(
          'pods',
          await gateway.getObject(ref, { signal }),
        );
        // Anyone who can create a PVC can name any pod as its owner.
        if (pod?.uid !== uid || !pod.labels[COPY_KEYS.of]) continue;
        if (pod.deletionTimestamp) continue;
        await gateway.deleteObject(ref, { uid, signal });
        logger.info('Deleted an expired copy of a snapshot.', place);
      } catch (error) {
        if (signal.aborted) return;
        logger.warn(
          `An expired copy of a snapshot could not be deleted: ${toError(error).message}`,
          place,
        );
      }
    }
  }
}
