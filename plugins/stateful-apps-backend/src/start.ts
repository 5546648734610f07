import {
  configuredClusters,
  FaultBoundary,
  parseDefaultMetadata,
  parseImageDefaults,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { registerActions } from './actions/registerActions';
import { ActivityService } from './activity/ActivityService';
import { addRoutes } from './addRoutes';
import { AppType } from './auth/AppType';
import { createAppAccess } from './auth/createAppAccess';
import { SnapshotOwners } from './auth/SnapshotOwners';
import { createBackups } from './backups/createBackups';
import { BackupRuns } from './backups/runs/BackupRuns';
import { BackupStatuses } from './backups/runs/BackupStatuses';
import { readIntendedBackups } from './backups/settings';
import { Dependencies } from './context/dependencies';
import { CreatedApps } from './create/CreatedApps';
import { createService } from './createServices';
import { ClaimRecords } from './history/ClaimRecords';
import { DatabaseHistoryStore } from './history/DatabaseHistoryStore';
import { Lineages } from './history/Lineages';
import { scheduleRetention } from './history/retention';
import { LeftoversService } from './leftovers/LeftoversService';
import { startDeletedApps } from './leftovers/startDeletedApps';
import { systemClock } from './lib/clock';
import { discardSilentConnections } from './lib/database/discardSilentConnections';
import { isInMemory, openDatabase } from './lib/database/openDatabase';
import { StartupRetry } from './lib/database/StartupRetry';
import { durationWarnings } from './lib/durationSettings';
import { Teardown } from './lib/Teardown';
import { AppLogs } from './logs/AppLogs';
import { startMetrics } from './metrics/startMetrics';
import { AdminAlerts } from './notifications/AdminAlerts';
import { startCertificateNotifications } from './notifications/certificateNotifications';
import { DatabaseNoticeStore } from './notifications/DatabaseNoticeStore';
import { publishVerdicts } from './notifications/events';
import { IncidentRecipients } from './notifications/IncidentRecipients';
import { NoticeRetention } from './notifications/NoticeStore';
import { startOwnerNotifications } from './notifications/OwnerNotifier';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { ViewerTracker } from './probe/ViewerTracker';
import { readSettings } from './readSettings';
import { createRepairs } from './repair/createRepairs';
import { CurrentRuns } from './repair/CurrentRuns';
import { NodeLeases } from './repair/NodeLeases';
import { RecoveryChecks } from './repair/recovery/RecoveryChecks';
import { RecoveryResults } from './repair/recovery/RecoveryResults';
import { RepairTraces } from './repair/RepairTraces';
import { expireCopies } from './repair/volumes/expireCopies';
import { withVolumeFacts } from './repair/volumes/withVolumeFacts';
import { withPodStart } from './repair/withPodStart';
import { withSnapshotToken } from './repair/withSnapshotToken';
import { safeConfig } from './setup/safeConfig';
import { SetupChecker } from './setup/SetupChecker';
import { AppLookup } from './state/AppLookup';
import { AppStore } from './state/AppStore';
import { FleetController } from './state/FleetController';
import { Recreations } from './state/Recreations';
import { DatabaseTimelineStore } from './timeline/DatabaseTimelineStore';
import { TimelineRecorder } from './timeline/TimelineRecorder';
import { TrendRecorder } from './trends/TrendRecorder';
import { TrendsService } from './trends/TrendsService';
import { TrendTable } from './trends/TrendTable';
import { DefaultFleetWatcher } from './watch/DefaultFleetWatcher';

/** Starts the plugin's parts. It adds the routes last, so a failure leaves none. */
export async function start(
  given: Dependencies,
  options: {
    boundary: FaultBoundary;
    teardown: Teardown;
    retry: StartupRetry;
    appType: AppType;
    backupStore?: BackupStore;
    memberHealth: MemberHealthProviders;
  },
): Promise<void> {
  const { boundary, teardown, retry, appType, backupStore, memberHealth } =
    options;
  const deps = {
    ...given,
    config: await safeConfig(given.config, boundary, Boolean(backupStore)),
  };
  const { clock, gateway, logger } = deps;
  for (const warning of durationWarnings(deps.config)) logger.warn(warning);
  const knex = await retry.run(() => deps.database.getClient());
  teardown.add(discardSilentConnections(knex, systemClock));
  await retry.run(() => openDatabase(deps.database));
  const history = new DatabaseHistoryStore(knex);
  const lineages = await retry.run(() => Lineages.load({ knex, logger }));
  const claimRecords = await retry.run(() =>
    ClaimRecords.load({ knex, clock, logger }),
  );
  const timelines = new DatabaseTimelineStore(knex);
  const notices = new DatabaseNoticeStore(knex);
  const incidents = new IncidentRecipients(knex, clock);
  const runs = new CurrentRuns({ knex, clock, logger });
  // The first status of an app must already know its run.
  await runs.refresh();
  const store = new AppStore(clock);
  const noticeRetention = new NoticeRetention({
    apps: store,
    store: notices,
    clock,
  });
  const trendTable = new TrendTable(knex, clock);
  const recorder = new TrendRecorder({
    table: trendTable,
    apps: store,
    clock,
    logger,
  });
  const timeline = new TimelineRecorder({
    store: timelines,
    logger,
    onObserve: (inputs, view) => recorder.observe(inputs, view),
  });

  const viewers = new ViewerTracker(clock);
  const providers = memberHealth.list(logger);
  const images = boundary.attempt('images', () =>
    parseImageDefaults(deps.config.getOptional('statefulApps.images')),
  );
  const fleet = DefaultFleetWatcher.create({
    gateway,
    clock,
    logger,
    config: deps.config,
    project: (resource, raw) => projectObject(resource, raw, providers, images),
  });
  teardown.add(() => Promise.all([recorder.stop(), fleet.stop(), runs.stop()]));
  const traces = new RepairTraces({ knex, clock, logger });
  const isDatabaseInMemory = await retry.run(() => isInMemory(knex));
  const {
    backupSettings,
    repairSettings: settings,
    snapshotSettings,
    createSettings,
  } = readSettings(deps.config, boundary, { isDatabaseInMemory });
  const backupStatuses = new BackupStatuses(backupSettings, snapshotSettings);
  const access = createAppAccess({
    ...deps,
    appType,
    holdsLinks: boundary.summaryOf('entity-links') !== undefined,
    store,
    knex,
    settings: createSettings,
  });
  const metrics = startMetrics({
    ...deps,
    fleet,
    store,
    owners: access.owners,
    backups: backupStatuses,
    faults: boundary.faults,
    missesBackups: boundary.summaryOf('backup')
      ? readIntendedBackups(given.config)
      : undefined,
  });
  teardown.add(metrics.stop);
  const snapshotOwners = new SnapshotOwners({ ...deps, ...access, knex });
  const recoveries = new RecoveryResults(store);
  const clusters = new FleetController({
    fleet,
    gateway,
    apps: store,
    history,
    lineages,
    claimRecords,
    timeline,
    viewers,
    repairs: ref => ({ ...traces.of(ref), recovery: recoveries.of(ref) }),
    recoveries,
    runs,
    recreations: new Recreations(knex),
    inheritance: snapshotOwners,
    defaultMetadata: parseDefaultMetadata(
      deps.config.getOptional('statefulApps'),
    ),
    backups: backupStatuses,
    providers,
    faults: boundary.faults,
    onProbe: metrics.countProbe,
    clock,
    logger,
  });
  teardown.add(() => clusters.stop());
  teardown.add(claimRecords.start(ref => clusters.isGone(ref)));
  const named = configuredClusters(given.config.getOptional('statefulApps'));
  const adminAlerts = new AdminAlerts({
    ...deps,
    ...access,
    apps: store,
    knex,
  });
  const backups = await createBackups({
    ...deps,
    ...access,
    settings: backupSettings,
    statuses: backupStatuses,
    snapshotSettings,
    fleet,
    volumeFacts: withVolumeFacts({ addTo: async it => it }, { gateway, fleet }),
    repairSettings: settings,
    isRetired: cluster => fleet.isUnlisted(cluster) && !named.has(cluster),
    backupStore,
    incidents,
    adminAlerts,
    store,
    clusters,
    inputs: clusters,
    knex,
  });
  teardown.add(backups.stop);
  createSettings.backupStoreError = backups.storage?.storeError;
  const repairs = createRepairs({
    ...deps,
    gateway: deps.repairGateway,
    restoreSource: backups.forRestore,
    createdApps: new CreatedApps({
      ...deps,
      settings: createSettings,
      fleet,
      store,
    }),
    onRepairEnd: run => {
      metrics.countRepair(run);
      void runs.refresh();
    },
    inputs: clusters,
    leases: withPodStart(
      withSnapshotToken(
        withVolumeFacts(new NodeLeases({ gateway, clock }), {
          gateway,
          fleet,
          config: deps.config,
        }),
        deps,
      ),
      deps.repairGateway,
    ),
    knex,
    settings,
    viewers,
    timeline,
  });
  teardown.add(() => repairs.executor.stop());
  if (settings.off === undefined) {
    repairs.executor.start();
    runs.start();
  }
  const deletions = await retry.run(() =>
    startDeletedApps({
      ...deps,
      ...access,
      snapshotOwners,
      notices,
      incidents,
      backups: backups.storage?.repository,
      knex,
      store,
      clusters,
      fleet,
      timelines,
    }),
  );
  teardown.add(deletions.stop);
  const memories = [
    ...deletions.memories,
    adminAlerts,
    incidents,
    history,
    lineages,
    timelines,
    trendTable,
    noticeRetention,
    ...repairs.memories,
    ...backups.memories,
  ];
  await retry.run(() => scheduleRetention({ ...deps, memories }));

  const notifierOptions = {
    ...deps,
    apps: store,
    timeline,
    timelines,
    incidents,
    store: notices,
  };
  teardown.add(
    publishVerdicts(notifierOptions),
    adminAlerts.start(),
    access.owners.watch(clock),
    timeline.correctUnknown(clock),
    startCertificateNotifications({
      ...deps,
      apps: store,
      knex,
      owners: access.owners,
    }),
  );
  teardown.add(
    await retry.run(() =>
      startOwnerNotifications({ ...notifierOptions, owners: access.owners }),
    ),
  );
  const logs = new AppLogs({ fleet, gateway, clock });
  recorder.start(clusters);
  const shutdown = new AbortController();
  teardown.add(
    () => logs.stop(),
    () => shutdown.abort(),
  );

  const leftovers = new LeftoversService({
    ...deps,
    ...access,
    fleet,
    snapshotOwners,
    deleted: deletions.deleted,
  });
  const { service, creator, repairer, hostConfirmer } = createService({
    ...deps,
    leftovers,
    store,
    clusters,
    inputs: clusters,
    fleet,
    access,
    settings: createSettings,
    repairs: { ...repairs, settings },
    runs,
    crypto,
    deleted: deletions.deleted,
    claimRecords,
    history,
    timeline,
    timelines,
    viewers,
    logs,
    isPolicyAsked:
      deps.config.getOptionalBoolean('permission.enabled') === true,
  });
  const apps = new AppLookup({ store, clusters, inputs: clusters });
  const recoveryChecks = new RecoveryChecks({
    ...deps,
    ...repairs,
    settings,
    results: recoveries,
    store,
    apps,
  });
  void recoveryChecks.runUnattended(shutdown.signal);
  void expireCopies({ ...deps, fleet, settings }, shutdown.signal);
  const trends = new TrendsService({
    ...deps,
    ...access,
    recorder,
    backupRuns: new BackupRuns(knex),
    timelines,
    apps,
  });
  const checker = new SetupChecker({
    ...deps,
    faults: boundary.faults,
    createSettings,
    repairSettings: settings,
    backupSettings,
    snapshotSettings,
    storage: backups.storage,
    recoveryChecks,
    owners: access.owners,
    store,
    clusters,
    knex,
  });
  const activity = new ActivityService({ ...deps, ...access, knex, store });
  registerActions(deps.actions, service);
  addRoutes({
    ...deps,
    ...access,
    service,
    creator,
    repairer,
    hostConfirmer,
    trends,
    leftovers,
    activity,
    checker,
    recoveryChecks,
    backups: backups.service,
    shutdown: shutdown.signal,
    knex,
  });
}
