/**
 * On an entity: `[cluster/]namespace/name` of its StatefulSet. Separate several
 * with commas.
 *
 * @public
 */
export const ANNOTATION_STATEFULSET = 'stateful-apps.io/statefulset';

/**
 * On a StatefulSet: the reference of its entity, which gives that entity's
 * owner access. A label cannot contain `:` or `/`; see {@link LABEL_ENTITY}.
 * Also set on every object that this plugin creates, so that ownership is known
 * after the StatefulSet is deleted.
 *
 * @public
 */
export const ANNOTATION_ENTITY = 'stateful-apps.io/entity';

/**
 * On every object that this plugin creates, next to {@link ANNOTATION_ENTITY}:
 * the owner of the StatefulSet's component.
 *
 * @public
 */
export const ANNOTATION_OWNER = 'stateful-apps.io/owner';

/** On a StatefulSet: the app's only owner, whoever owns the entity that it names. @public */
export const ANNOTATION_EXPECTED_OWNER = 'stateful-apps.io/expected-owner';

/** On the objects of a created app: the user who created it and may change it. @public */
export const ANNOTATION_CREATED_BY = 'stateful-apps.io/created-by';

/**
 * On the PVCs of Consul servers that this plugin creates: the name of the
 * Secret whose gossip key is stored on the volume. The stored key overrides the
 * configured one.
 *
 * @public
 */
export const LABEL_GOSSIP_KEY = 'stateful-apps.io/gossip-key';

/** On a StatefulSet: `kind.namespace.name` of its entity, all lower case. @public */
export const LABEL_ENTITY = 'stateful-apps.io/entity';

/**
 * On a StatefulSet, as an annotation: the `EntityDescription` of its component
 * as JSON. The catalog uses it if no repository has the entity.
 *
 * @public
 */
export const ANNOTATION_CATALOG_INFO = 'stateful-apps.io/catalog-info';

/**
 * On a StatefulSet, as an annotation: an ISO 8601 timestamp. A total or partial
 * data loss before that time is accepted and no longer reported.
 *
 * @public
 */
export const ANNOTATION_ACCEPTED_LOSS = 'stateful-apps.io/accepted-loss';

/**
 * On a StatefulSet, as an annotation: the changes after which a replica still has
 * its data, separated by commas. A change is named by its new PersistentVolume, by
 * its new path on the volume as `/<path>`, or for a `hostPath` as `<pod>@<node>`.
 *
 * @public
 */
export const ANNOTATION_DATA_KEPT = 'stateful-apps.io/data-kept';

/** On a StatefulSet, as an annotation: the changes that lost data, named as in {@link ANNOTATION_DATA_KEPT}. @public */
export const ANNOTATION_DATA_LOST = 'stateful-apps.io/data-lost';

/**
 * On a StatefulSet, as an annotation: the volumes that hold only caches,
 * separated by commas. Their loss is not reported, and they need no protection.
 * On a CronJob: the volumes that do not store its copies.
 *
 * @public
 */
export const ANNOTATION_CACHE_VOLUMES = 'stateful-apps.io/cache-volumes';

/**
 * On a StatefulSet, as an annotation: the CronJob in its namespace that saves
 * all of its data.
 *
 * @public
 */
export const ANNOTATION_BACKUP_CRONJOB = 'stateful-apps.io/backup-cronjob';

/**
 * On a VolumeSnapshotClass, a BackupStorageLocation or a CronJob, as an
 * annotation: where its copies are stored.
 * One of `volume`, `node`, `storage` and `remote`.
 *
 * @public
 */
export const ANNOTATION_COPY_LOCATION = 'stateful-apps.io/copy-location';

/** On a StatefulSet, as an annotation: `true` if the app restores from files that were copied while it ran. @public */
export const ANNOTATION_TOLERATES_FILE_COPY =
  'stateful-apps.io/tolerates-file-copy';

/** On a StatefulSet, as an annotation: the VolumeSnapshotClass for its snapshots. @public */
export const ANNOTATION_SNAPSHOT_CLASS = 'stateful-apps.io/snapshot-class';

/**
 * On a StatefulSet, as an annotation: hosts that an operator confirms are
 * permanently off, separated by commas, each as `<node>@<outage> by <person>`.
 * The outage is the time at which the node stopped being ready, or the UID of
 * its pod if the Node object is gone. For a Consul server whose host was never
 * observed, use `<node id>@<index of the last entry>`.
 *
 * @public
 */
export const ANNOTATION_MACHINES_OFF = 'stateful-apps.io/machines-off';

/**
 * On a StatefulSet, as an annotation: an operator's confirmation that its
 * GitOps sync or other managing tool is paused, as
 * `<source>@<timestamp> by <person>`. Valid for one hour.
 *
 * @public
 */
export const ANNOTATION_SOURCE_PAUSED = 'stateful-apps.io/source-paused';

/**
 * On a StatefulSet, as an annotation: free text that names the tool that backs
 * up the app, if the plugin cannot detect it.
 *
 * @public
 */
export const ANNOTATION_SNAPSHOTS = 'stateful-apps.io/snapshots';

/** On a StatefulSet, as an annotation: when to back up Consul, as a cron expression, an interval such as `6h`, or `off`. Overrides `statefulApps.backups.schedule`. @public */
export const ANNOTATION_BACKUP_SCHEDULE = 'stateful-apps.io/backup-schedule';

/**
 * On a StatefulSet, as an annotation: `intended` if its replicas are meant to
 * serve the same page.
 *
 * @public
 */
export const ANNOTATION_SAME_PAGE = 'stateful-apps.io/same-page';

/** On a StatefulSet, as an annotation: `consul`, `web` or `other`. Overrides the detected kind. @public */
export const ANNOTATION_KIND = 'stateful-apps.io/kind';

/** On a StatefulSet, as an annotation: the name of the container that runs the app. @public */
export const ANNOTATION_CONTAINER = 'stateful-apps.io/container';

/** On a StatefulSet, as an annotation: the number or name of the app's HTTP port, optionally after `http:` or `https:`. @public */
export const ANNOTATION_PORT = 'stateful-apps.io/port';

/** On a StatefulSet, as an annotation: `true` or `false`, whether a member leaves its cluster when its pod stops. Overrides a member health provider. */
export const ANNOTATION_LEAVES_ON_STOP = 'stateful-apps.io/leaves-on-stop';

/** On a StatefulSet, as an annotation: the path to request from a web server. @public */
export const ANNOTATION_WEB_PATH = 'stateful-apps.io/web-path';

/** On a StatefulSet, as an annotation: the volumes that hold data, separated by commas, or `none`. @public */
export const ANNOTATION_DATA_VOLUMES = 'stateful-apps.io/data-volumes';

/** On a StatefulSet, as an annotation: the codes of recommendations to hide, separated by commas. @public */
export const ANNOTATION_DISMISSED_RECOMMENDATIONS =
  'stateful-apps.io/dismissed-recommendations';

/** On a StatefulSet that `add-storage` created: a random ID, by which the backend recognizes it once. @internal */
export const ANNOTATION_RECREATION = 'stateful-apps.io/recreation';

/** On a StatefulSet during `add-storage`: the `updateStrategy` to restore, as JSON. @internal */
export const ANNOTATION_UPDATE_STRATEGY = 'stateful-apps.io/update-strategy';

/** The field managers to which an operation returns a field when it ends, as JSON. @internal */
export const ANNOTATION_FIELD_MANAGERS = 'stateful-apps.io/field-managers';

/** On a PVC that `add-storage` created: the UID of the StatefulSet that did not mount it yet. @internal */
export const ANNOTATION_PREPARED_FOR = 'stateful-apps.io/prepared-for';

/**
 * Added to a Service's selector while a repair blocks client traffic; no pod
 * has this label. Removing the selector would not work, because Kubernetes then
 * keeps the endpoints.
 *
 * @public
 */
export const LABEL_HELD = 'stateful-apps.io/held';

/**
 * An annotation of the Kubernetes plugin. This plugin honors it and the
 * following three unchanged.
 *
 * @public
 */
export const KUBERNETES_ID_ANNOTATION = 'backstage.io/kubernetes-id';
/** @public */
export const KUBERNETES_LABEL_SELECTOR_ANNOTATION =
  'backstage.io/kubernetes-label-selector';
/** @public */
export const KUBERNETES_NAMESPACE_ANNOTATION =
  'backstage.io/kubernetes-namespace';
/** @public */
export const KUBERNETES_CLUSTER_ANNOTATION = 'backstage.io/kubernetes-cluster';

/**
 * The value of `app.kubernetes.io/managed-by` on every object that this plugin
 * creates.
 *
 * @public
 */
export const MANAGED_BY = 'stateful-apps';

/** The label that names the tool that manages an object. @public */
export const LABEL_MANAGED_BY = 'app.kubernetes.io/managed-by';

/** The label that names an object's app. @public */
export const LABEL_INSTANCE = 'app.kubernetes.io/instance';

/** On a StatefulSet: the scaffolder task that created it, whose retry may continue. */
export const ANNOTATION_TASK = 'stateful-apps.io/task';

/** On a StatefulSet, as an annotation: how its replicas relate. */
export const ANNOTATION_REPLICATION = 'stateful-apps.io/replication';

/** Keeps the defaults that an app was created with, which need no entry in `allowedSettings`. */
export const ANNOTATION_DEFAULTS = 'stateful-apps.io/defaults';
