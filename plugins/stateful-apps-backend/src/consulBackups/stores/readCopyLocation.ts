import { Config } from '@backstage/config';
import { CopyLocation } from '@stateful-apps/backstage-plugin-common';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';

const KEY = 'statefulApps.backups.store.copyLocation';

/** Each survives more losses than the one before. */
const LOCATIONS: readonly CopyLocation[] = ['node', 'storage', 'remote'];

/** Where the backup store is, seen from the clusters whose backups it has. */
export interface StoreLocation {
  location?: CopyLocation;
  isLocationStated?: true;
  /** Why the location is unknown, with the fix. */
  warning?: string;
}

/** Never throws, because a statement about the store must not stop backups. */
export function readCopyLocation(
  config: Config,
  { copyLocation: observed }: Pick<BackupStore, 'copyLocation'>,
): StoreLocation {
  // With a custom store, nothing has checked that `store` is an object.
  const { copyLocation: value } = Object(
    config.getOptional('statefulApps.backups.store'),
  );
  const text = String(value ?? '')
    .trim()
    .toLowerCase();
  if (!text) return observed ? { location: observed } : unknown('is not set');
  const stated = LOCATIONS.find(it => it === text);
  if (!stated) return unknown(`is ${JSON.stringify(value)}`);
  const isObservedNoBetter =
    observed && LOCATIONS.indexOf(observed) <= LOCATIONS.indexOf(stated);
  return isObservedNoBetter
    ? { location: observed }
    : { location: stated, isLocationStated: true };
}

function unknown(cause: string): StoreLocation {
  return {
    warning: `Backups are taken, but Consul's protection reads Unknown, because ${KEY} ${cause}. Set it to node if the store can be on a node of a Consul server, to storage if it is elsewhere in that cluster, or to remote if it is outside. connect sets it with --backup-location.`,
  };
}
