/** On an entity: `[cluster/]namespace/name` of its StatefulSet, several separated by commas. @public */
export const ANNOTATION_STATEFULSET = 'stateful-apps.io/statefulset';

/** On a StatefulSet, as label or annotation: the entity reference of its owner; this is what gives an owner rights. Labels cannot hold `:` and `/`, hence also {@link LABEL_ENTITY}. Also on all else that is created here, to tell whose it is once the set is gone. @public */
export const ANNOTATION_ENTITY = 'stateful-apps.io/entity';

/** On all that is created here, beside {@link ANNOTATION_ENTITY}: the owner of the component that the StatefulSet describes. @public */
export const ANNOTATION_OWNER = 'stateful-apps.io/owner';

/** On a StatefulSet: the app's only owner, whoever owns the entity that it names. @public */
export const ANNOTATION_EXPECTED_OWNER = 'stateful-apps.io/expected-owner';

/** On the objects of a created app: the user who created it and may change it. @public */
export const ANNOTATION_CREATED_BY = 'stateful-apps.io/created-by';

/** On claims of Consul servers that are created here: name of the Secret whose gossip key is kept on the volume. A server goes on with that one, whatever it is started with. @public */
export const LABEL_GOSSIP_KEY = 'stateful-apps.io/gossip-key';

/** On a StatefulSet: `kind.namespace.name` of its entity, all lower case. @public */
export const LABEL_ENTITY = 'stateful-apps.io/entity';

/** On a StatefulSet, as an annotation: the `EntityDescription` of its component as JSON, for the catalog where no repository has a file of it. @public */
export const ANNOTATION_CATALOG_INFO = 'stateful-apps.io/catalog-info';

/** On a StatefulSet, as an annotation: an instant, ISO 8601. That data were lost before it, all of them or the latest, is known and accepted, and no longer told. @public */
export const ANNOTATION_ACCEPTED_LOSS = 'stateful-apps.io/accepted-loss';

/** On a StatefulSet, as an annotation: machines that a person knows to be off for good, separated by commas, each as `<node>@<outage> by <person>`. The outage is the instant since which the node is not ready, or the uid of the pod that it ran where Kubernetes has no such node any more. For a Consul server that ran where nobody has seen it, it is `<node id>@<index of the last entry>`. @public */
export const ANNOTATION_MACHINES_OFF = 'stateful-apps.io/machines-off';

/** On a StatefulSet, as an annotation: that a person has paused the tool which makes it from a source, as `<source>@<instant> by <person>`. It counts for an hour. @public */
export const ANNOTATION_SOURCE_PAUSED = 'stateful-apps.io/source-paused';

/** On a StatefulSet, as an annotation: what takes snapshots of Consul, in a person's words, where no container of its pods does. @public */
export const ANNOTATION_SNAPSHOTS = 'stateful-apps.io/snapshots';

/** On a StatefulSet, as an annotation: when to back up Consul, as a cron expression, an interval such as `6h`, or `off`. Overrides `statefulApps.backups.schedule`. @public */
export const ANNOTATION_BACKUP_SCHEDULE = 'stateful-apps.io/backup-schedule';

/** On a StatefulSet, as an annotation: `intended` where its identities serve the same page on purpose. @public */
export const ANNOTATION_SAME_PAGE = 'stateful-apps.io/same-page';

/** On a StatefulSet, as an annotation: `consul`, `web` or `other`. Overrides the detected kind. @public */
export const ANNOTATION_KIND = 'stateful-apps.io/kind';

/** On a StatefulSet, as an annotation: the name of the container that runs the app. @public */
export const ANNOTATION_CONTAINER = 'stateful-apps.io/container';

/** On a StatefulSet, as an annotation: the number or name of the app's HTTP port, optionally after `http:` or `https:`. @public */
export const ANNOTATION_PORT = 'stateful-apps.io/port';

/** On a StatefulSet, as an annotation: the path to request from a web server. @public */
export const ANNOTATION_WEB_PATH = 'stateful-apps.io/web-path';

/** In the selector of a Service while a repair keeps clients away: no pod has it. Without any selector, Kubernetes would leave the addresses as they are. @public */
export const LABEL_HELD = 'stateful-apps.io/held';

/** plugin-kubernetes' own annotations, honoured as they are. @public */
export const KUBERNETES_ID_ANNOTATION = 'backstage.io/kubernetes-id';
/** @public */
export const KUBERNETES_LABEL_SELECTOR_ANNOTATION =
  'backstage.io/kubernetes-label-selector';
/** @public */
export const KUBERNETES_NAMESPACE_ANNOTATION =
  'backstage.io/kubernetes-namespace';
/** @public */
export const KUBERNETES_CLUSTER_ANNOTATION = 'backstage.io/kubernetes-cluster';
