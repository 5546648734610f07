import { InstallError } from '../install/system.mjs';

/** The value of `--backup-store` if the user's config or a module sets the store. */
export const OWN_STORE = 'own';

const FORMS =
  "an absolute directory on the backend's host, or s3://<bucket>[/<path>]";

/** The value of `backups.store`. */
export function parseStore(value) {
  if (value.toLowerCase() === OWN_STORE) return OWN_STORE;
  const [, bucketName, path] =
    /^s3:\/\/([a-z0-9][\w.-]*)(?:\/([^$]*))?$/i.exec(value) ?? [];
  if (bucketName) {
    const bucketRootPath = path?.replace(/^\/+|\/+$/g, '') || undefined;
    return { type: 'awsS3', bucketName, bucketRootPath };
  }
  // The backend has another working directory, often on another host.
  if (/^\/[^$]*$/.test(value)) return { type: 'local', directory: value };
  const google = /^gs:/i.test(value)
    ? ' For Google Cloud Storage, write s3://, and add endpoint and credentials: see dist-packages/docs/production.md#gke.'
    : '';
  throw new InstallError(`--backup-store must be ${FORMS}.${google}`);
}

const hasBackups = ({ clusters }) =>
  clusters.some(it => it.features.includes('backups'));

/** The user's own config outranks the saved store. */
const storeOf = (all, backstage) => ({
  ...all.backupStore,
  ...backstage.store,
});

/** Whether backups are chosen, and nothing says where they go. */
export const lacksStore = (all, { hasStore }) =>
  hasBackups(all) && !all.backupStore && !hasStore;

/** Whether the choices name another store than the saved ones. */
export const isStoreChanged = (saved, all) =>
  JSON.stringify(saved.backupStore ?? null) !==
  JSON.stringify(all.backupStore ?? null);

export const STORE_QUESTION = `Where are backups stored? It must outlive the backend's container. Enter ${FORMS} (--backup-store):`;

/** What to do with the backups of an installation that has had no store. */
export const COPY_BACKUPS =
  "Existing backups are in stateful-apps-backups, in the backend's working directory. Copy them to the new store before you redeploy: see the upgrade step for statefulApps.backups.store in CHANGELOG.md.";

/** Refuses backups without a store that the backend accepts. */
export function requireStore(all, saved, backstage) {
  if (lacksStore(all, backstage)) {
    throw new InstallError(
      `Backups have no store, so nothing was changed. Add --backup-store with ${FORMS}. It must outlive the backend's container. If a module or another config file sets the store, add --backup-store ${OWN_STORE}.${saved.keys?.backups && !saved.backupStore ? ` ${COPY_BACKUPS}` : ''}`,
    );
  }
  if (!hasBackups(all)) return;
  const { directory, type } = storeOf(all, backstage);
  // A variable's value is known only where the backend runs.
  if (
    type !== 'awsS3' &&
    typeof directory === 'string' &&
    !/^(\/|\$\{)/.test(directory)
  ) {
    throw new InstallError(
      `The backup directory ${JSON.stringify(directory)} is not absolute, so nothing was changed. Correct statefulApps.backups.store.directory, or the saved --backup-store.`,
    );
  }
}

const LOCATIONS = `  node     it can be on the same node as a Consul server
  storage  it is in Consul's cluster, but outlives any one node
  remote   it is outside that cluster`;

export const LOCATION_QUESTION = `Where is the backup store? Consul is Protected only if its backups survive its nodes.\n${LOCATIONS}\nEnter one of these, or press Enter if you do not know (--backup-location):`;

export const LOCATION_NOTE = `Warning: the backup store's location is not stated. Unless it is a bucket under a public host name, Consul's protection reads Unknown. Run connect with --backup-location and one of these:\n\n${LOCATIONS}`;

/**
 * The value of `backups.store.copyLocation`.
 *
 * @param {string} value
 * @returns {string}
 */
export function parseLocation(value) {
  const location = value.trim().toLowerCase();
  if (/^(node|storage|remote)$/.test(location)) return location;
  throw new InstallError(
    `--backup-location must be one of these:\n\n${LOCATIONS}`,
  );
}

/** Whether backups go to a store whose location the backend may not know. */
export function lacksLocation(all, backstage) {
  const { type, endpoint, copyLocation } = storeOf(all, backstage);
  const isAmazon = /^awsS3$/i.test(type) && !endpoint;
  return hasBackups(all) && !isAmazon && !copyLocation && !all.backupLocation;
}

/** The section `backups.store`, as far as `connect` sets it. */
export function storeSection({ backupStore, backupLocation }) {
  const store = backupStore === OWN_STORE ? undefined : backupStore;
  return backupLocation
    ? { ...store, copyLocation: backupLocation }
    : (store ?? undefined);
}
