import { adviceMessages } from './advice';
import { annotationErrorMessages } from './annotationError';
import { appMessages } from './app';
import { backupsMessages } from './backups';
import { boardMessages } from './board';
import { createMessages } from './create';
import { diagnosisMessages } from './diagnosis';
import { fleetMessages } from './fleet';
import { nodesMessages, whatIfMessages } from './forecast';
import { historyMessages } from './history';
import { logsMessages } from './logs';
import { manualMessages } from './manual';
import { overviewMessages } from './overview';
import { placesMessages } from './placement';
import { protectionMessages } from './protection';
import { recoveryFormMessages } from './recoveryForm';
import { repairMessages } from './repair';
import { restoreTestsMessages } from './restoreTests';
import { serverViewsMessages } from './serverViews';
import { setupMessages } from './setup';
import { timelineMessages } from './timeline';
import { titles } from './titles';
import { trendsMessages } from './trends';
import { volumesMessages } from './volumes';

/** The English text of the plugin, grouped by feature. */
export const messages = {
  title: titles.plugin,
  tab: { title: titles.tab },
  card: {
    title: 'Stateful apps',
    openTab: 'Open the Stateful tab',
    ready: '{{ready}} of {{replicas}} ready',
  },
  owned: {
    title: titles.owned,
    none: 'No app with this owner was found.',
    fine_one: 'No failure found in {{count}} app.',
    fine_other: 'No failure found in {{count}} apps.',
    more: 'More apps need attention. In total: {{totals}}.',
    lacking_one: '{{count}} app is not protected',
    lacking_other: '{{count}} apps are not protected',
    all_one: 'Show the app',
    all_other: 'Show all {{count}} apps',
    incomplete: 'This list may be incomplete.',
    onlyReadable: 'Apps that you may not read are omitted.',
  },
  state: {
    healthy: 'Healthy',
    podsReady: 'Pods ready',
    healthyOrPodsReady: 'No failure found',
    stopped: 'Stopped',
    fillingUp: 'Filling up',
    healing: 'Healing',
    unknown: 'Unknown',
    lastKnown: 'Last known: {{state}}',
    heldFor: 'for {{age}}',
    needsPerson: 'Action required',
  },
  kind: { consul: 'Consul', web: 'Web', other: 'Other' },
  age: {
    seconds: '{{value}} s',
    minutes: '{{value}} min',
    hours: '{{value}} h',
    days: '{{value}} d',
    ago: '{{age}} ago',
  },
  live: {
    live: 'live',
    polling: 'polling every 5 s',
    pollingWhy:
      'The event stream is not getting through, so the page polls. The usual cause is a proxy that buffers responses.',
    queuedWhy:
      'Other live views or a task’s page use up the browser’s connections. Close one of them to make this view live.',
    asOf: 'as of {{age}} ago',
    old: 'data from {{age}} ago, no newer data from the cluster',
    stale: 'last seen {{age}} ago, reconnecting',
    reconnecting: 'last seen {{age}} ago, reconnecting: {{message}}',
    paused: 'paused while the page is hidden',
    gone: 'no longer exists',
  },
  failed: {
    title: 'The stateful apps could not be loaded',
    unreachable:
      'The backend did not respond. Check that it is running and that @stateful-apps/backstage-plugin-backend is installed.',
    serverError:
      'The backend returned an error. Search its log for "stateful-apps".',
    notInstalled:
      'The backend plugin is not installed. Add @stateful-apps/backstage-plugin-backend to the backend.',
    badRequest:
      'The backend rejected the request for the reason below. Check the filters in the URL.',
    signedOut: 'Your session has expired. Sign in again.',
    retrying: 'Retrying automatically.',
    retry: 'Try again',
    details: 'Backend response',
  },
  notAllowed: {
    title: 'You do not have permission to see these stateful apps',
    description:
      'This requires the permission {{permission}}. Ask your Backstage administrator, or link the StatefulSet to an entity that you own.',
  },
  notFound: {
    stateless:
      'Its Kubernetes annotations match no StatefulSet. A stateless service needs none.',
    title: 'No StatefulSet found for {{entity}}',
    description:
      'The annotations below match nothing in any readable cluster. Check the names, that the StatefulSet runs in one of these clusters, and that you have the permission {{permission}}.',
    hiddenTitle: 'No StatefulSet that you can view for {{entity}}',
    hidden:
      'Your permission {{permission}} covers only some apps, so the StatefulSet may exist. Owning this entity does not by itself make you the app’s owner. Ask your Backstage administrator about statefulApps.ownership, or link the StatefulSet with this command:',
    limited:
      'Only some namespaces of cluster {{cluster}} are watched. To watch all of them, an administrator runs: {{command}}',
    noVisibleClusters: 'not shown: you can view none of their apps',
    pods: 'Pods that do not belong to a StatefulSet are not shown.',
    nginx: 'Create an nginx StatefulSet with two replicas and a page for each',
    annotations: 'Annotations of the entity',
    clusters: 'Clusters searched',
    noClusters: 'none: no cluster is configured or readable',
    problems: 'Why the list may be incomplete',
    fleet: 'All stateful apps that you can see',
    create: 'Create one from a template',
  },
  notAnnotated: {
    title: '{{entity}} is not linked to a StatefulSet',
    description:
      'Add this annotation to the entity’s catalog-info.yaml, with the namespace and name of the StatefulSet. If you have several clusters, use cluster/namespace/name.',
    copy: 'Copy the annotation',
  },
  gone: {
    title: '{{app}} no longer exists',
    neverSeen: '{{app}} was not found',
    show: 'Show its last known state',
    hide: 'Hide its last known state',
  },
  deletedApp: {
    title: '{{app}} was deleted',
    since: 'Its StatefulSet has been missing since {{time}}.',
    claims_one: '{{count}} PVC remains.',
    claims_other: '{{count}} PVCs remain.',
    volumes_one: '{{count}} retained PersistentVolume remains.',
    volumes_other: '{{count}} retained PersistentVolumes remain.',
    snapshots_one: '{{count}} VolumeSnapshot remains.',
    snapshots_other: '{{count}} VolumeSnapshots remain.',
    back: {
      title: 'Restore the app',
      create: 'Create {{name}} in namespace {{namespace}} again.',
      createFor:
        'Create {{name}} in namespace {{namespace}} again, owned by {{owners}}.',
      claims: 'The new app mounts the remaining PVCs.',
      snapshots:
        'To restore a snapshot, start with 0 replicas, restore it on the Protection sub-tab, and scale up.',
      backups: 'To restore a backup, open the Protection sub-tab.',
      schedule: 'Set its earlier schedule again:',
    },
    contents_one: '{{count}} retained VolumeSnapshotContent remains.',
    contents_other: '{{count}} retained VolumeSnapshotContents remain.',
    remote_one: '{{count}} remote snapshot may remain in the storage.',
    remote_other: '{{count}} remote snapshots may remain in the storage.',
    pods_one: '{{count}} pod still runs.',
    pods_other: '{{count}} pods still run.',
    remains: 'What remains',
    backups_one: '{{count}} backup remains.',
    backups_other: '{{count}} backups remain.',
    nothing: 'No remaining PVC or backup was found.',
    open: 'Check what remains',
    backupsTitle: 'Newest backups',
    takenAt: 'Taken',
    id: 'Backup ID',
    snapshot: 'VolumeSnapshot',
    restore:
      'To restore a backup, create the app again with the same name and owner, and open its Protection sub-tab.',
  },
  lostApp: {
    unlisted: 'The cluster of {{app}} is no longer connected',
    unreachable: 'The cluster of {{app}} is unreachable',
    mayRun:
      'The app may still be running. Restore it elsewhere only if its cluster is permanently lost.',
    sets_one: '{{count}} set of remote snapshots is recorded.',
    sets_other: '{{count}} sets of remote snapshots are recorded.',
    nothing:
      'This plugin knows of no remote snapshot or Consul backup. Check your other backup tools.',
    open: 'Restore it on another cluster',
    show: 'Show how to restore the app if its cluster is lost',
    hide: 'Hide how to restore the app',
    title: 'Apps of unreachable or disconnected clusters',
    description:
      'They have copies outside their cluster. Open an app to restore it on another cluster.',
    setsTitle: 'Restore a snapshot on another cluster',
    connect:
      'Connect a cluster that has the same CSI driver and VolumeSnapshotClass, and access to the same storage.',
    import:
      'Select Show import for a set, and run its commands on that new cluster.',
    create:
      'There, create {{name}} in namespace {{namespace}}, with the same owner and 0 replicas.',
    restore:
      'Restore the set on the Protection sub-tab of the new app, and scale up.',
    restoreBackup:
      'To restore a backup, create a Consul on another cluster. On its Protection sub-tab, select Restore from another app, and choose this app. That requires the permission stateful-apps.snapshot.download.',
  },
  copy: { done: 'Copied', failed: 'The browser blocked copying: {{text}}' },
  apps: {
    heading_one: '{{count}} stateful app',
    heading_other: '{{count}} stateful apps',
    unlisted:
      'The link is for {{app}}, which this entity does not list. It may be deleted, or its cluster unreachable.',
    which: 'The link does not say which app it is for. Choose one.',
    openUnlisted: 'Open that app.',
    showListed: 'Show the apps of this entity.',
  },
  advice: adviceMessages,
  app: appMessages,
  manual: manualMessages,
  overview: overviewMessages,
  volumes: volumesMessages,
  annotationError: annotationErrorMessages,
  backups: backupsMessages,
  board: boardMessages,
  create: createMessages,
  diagnosis: diagnosisMessages,
  fleet: fleetMessages,
  logs: logsMessages,
  protection: protectionMessages,
  recoveryForm: recoveryFormMessages,
  repair: repairMessages,
  restoreTests: restoreTestsMessages,
  serverViews: serverViewsMessages,
  setup: setupMessages,
  places: placesMessages,
  whatIf: whatIfMessages,
  nodes: nodesMessages,
  timeline: timelineMessages,
  history: historyMessages,
  trends: trendsMessages,
} as const;
