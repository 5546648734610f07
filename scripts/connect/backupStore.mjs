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

/** Whether backups are chosen, and nothing says where they go. */
export const lacksStore = ({ clusters, backupStore }, { hasStore }) =>
  clusters.some(it => it.features.includes('backups')) &&
  !backupStore &&
  !hasStore;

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
  if (!all.clusters.some(it => it.features.includes('backups'))) return;
  const { directory, type } = { ...all.backupStore, ...backstage.store };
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
