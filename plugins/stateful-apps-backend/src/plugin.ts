import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { notificationService } from '@backstage/plugin-notifications-node';
import {
  parseDefaultMetadata,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  BackupStore,
  backupStoreExtensionPoint,
} from '@stateful-apps/backstage-plugin-node';
import { memberHealthExtensionPoint } from '@stateful-apps/backstage-plugin-node/alpha';
import { Handler } from 'express';
import { actionsRegistryServiceRef } from './actions/actionsRegistry';
import { registerActions } from './actions/registerActions';
import { ActivityService } from './activity/ActivityService';
import { createActivityRouter } from './activity/router';
import { createRouter } from './apps/router';
import { createAccessRouter } from './auth/router';
import { SnapshotOwners } from './auth/SnapshotOwners';
import { createBackups } from './backups/createBackups';
import { createBackupRouter } from './backups/router';
import { BackupRuns } from './backups/runs/BackupRuns';
import { BackupStatuses } from './backups/runs/BackupStatuses';
import { readBackupSettings } from './backups/settings';
import { CreatedApps } from './create/CreatedApps';
import { createCreationRouter } from './create/router';
import { readCreateSettings } from './create/settings';
import { createAppAccess, createService } from './createServices';
import { backupGatewayServiceRef } from './gateway/BackupGatewayClient';
import {
  createGatewayServiceRef,
  gatewayServiceRef,
  repairGatewayServiceRef,
} from './gateway/serviceRefs';
import { setupGatewayServiceRef } from './gateway/SetupGatewayClient';
import { DatabaseHistoryStore } from './history/DatabaseHistoryStore';
import { Lineages } from './history/Lineages';
import { scheduleRetention } from './history/retention';
import { LeftoversService } from './leftovers/LeftoversService';
import { createLeftoversRouter } from './leftovers/router';
import { clockServiceRef } from './lib/clock';
import { disableOnMysql } from './lib/database/disableOnMysql';
import { explainOutage } from './lib/database/explainOutage';
import { isInMemory, openDatabase } from './lib/database/openDatabase';
import { durationWarnings } from './lib/durationSettings';
import { AppLogs } from './logs/AppLogs';
import { metricsServiceRef } from './metrics/metricsService';
import { startMetrics } from './metrics/startMetrics';
import { startCertificateNotifications } from './notifications/certificateNotifications';
import { DatabaseNoticeStore } from './notifications/DatabaseNoticeStore';
import { publishVerdicts } from './notifications/events';
import { NoticeRetention } from './notifications/NoticeStore';
import { startOwnerNotifications } from './notifications/OwnerNotifier';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { ViewerTracker } from './probe/ViewerTracker';
import { createRepairs } from './repair/createRepairs';
import { CurrentRuns } from './repair/CurrentRuns';
import { NodeLeases } from './repair/NodeLeases';
import { RecoveryChecks } from './repair/recovery/RecoveryChecks';
import { RecoveryResults } from './repair/recovery/RecoveryResults';
import { createRecoveryRouter } from './repair/recovery/router';
import { RepairTraces } from './repair/RepairTraces';
import { createRepairRouter } from './repair/router';
import { readRepairSettings } from './repair/settings';
import { withVolumeFacts } from './repair/volumes/withVolumeFacts';
import { withPodStart } from './repair/withPodStart';
import { withSnapshotToken } from './repair/withSnapshotToken';
import { createSchemaRouter } from './schema/router';
import { createSetupRouter } from './setup/router';
import { SetupChecker } from './setup/SetupChecker';
import { AppLookup } from './state/AppLookup';
import { AppStore } from './state/AppStore';
import { FleetController } from './state/FleetController';
import { Recreations } from './state/Recreations';
import { DatabaseTimelineStore } from './timeline/DatabaseTimelineStore';
import { TimelineRecorder } from './timeline/TimelineRecorder';
import { createTrendsRouter } from './trends/router';
import { TrendRecorder } from './trends/TrendRecorder';
import { TrendsService } from './trends/TrendsService';
import { TrendTable } from './trends/TrendTable';
import { DefaultFleetWatcher } from './watch/DefaultFleetWatcher';

/**
 * Watches the StatefulSets of every cluster of the Kubernetes plugin and
 * serves their live state at `/api/stateful-apps`. If enabled, it also creates,
 * deletes, repairs and backs up apps.
 *
 * @public
 */
export const statefulAppsPlugin = createBackendPlugin({
  pluginId: 'stateful-apps',
  register(env) {
    let backupStore: BackupStore | undefined;
    env.registerExtensionPoint(backupStoreExtensionPoint, {
      setStore(store) {
        if (backupStore) {
          throw new Error(
            'A backup store is already set. Install only one module that calls setStore.',
          );
        }
        backupStore = store;
      },
    });

    const memberHealth = new MemberHealthProviders();
    env.registerExtensionPoint(memberHealthExtensionPoint, memberHealth);

    env.registerInit({
      deps: {
        actions: actionsRegistryServiceRef,
        auditor: coreServices.auditor,
        auth: coreServices.auth,
        backupGateway: backupGatewayServiceRef,
        catalog: catalogServiceRef,
        clock: clockServiceRef,
        config: coreServices.rootConfig,
        createGateway: createGatewayServiceRef,
        database: coreServices.database,
        events: eventsServiceRef,
        gateway: gatewayServiceRef,
        httpAuth: coreServices.httpAuth,
        httpRouter: coreServices.httpRouter,
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        metrics: metricsServiceRef,
        notifications: notificationService,
        permissions: coreServices.permissions,
        permissionsRegistry: coreServices.permissionsRegistry,
        repairGateway: repairGatewayServiceRef,
        scheduler: coreServices.scheduler,
        setupGateway: setupGatewayServiceRef,
        userInfo: coreServices.userInfo,
      },
      async init(deps) {
        if (await disableOnMysql(deps)) return;
        const { clock, gateway, lifecycle, logger } = deps;
        for (const warning of durationWarnings(deps.config))
          logger.warn(warning);
        const knex = await openDatabase(deps.database);
        const history = new DatabaseHistoryStore(knex);
        const lineages = await Lineages.load({ knex, logger });
        const timelines = new DatabaseTimelineStore(knex);
        const notices = new DatabaseNoticeStore(knex);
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
        const fleet = DefaultFleetWatcher.create({
          gateway,
          clock,
          logger,
          config: deps.config,
          project: (resource, raw) => projectObject(resource, raw, providers),
        });
        const traces = new RepairTraces({ knex, clock, logger });
        const backupSettings = readBackupSettings(deps.config);
        const backupStatuses = new BackupStatuses(backupSettings);
        const metrics = startMetrics({
          ...deps,
          fleet,
          store,
          backups: backupStatuses,
        });
        const createSettings = readCreateSettings(deps.config);
        const access = createAppAccess({
          ...deps,
          store,
          knex,
          settings: createSettings,
        });
        const snapshotOwners = new SnapshotOwners({ ...deps, ...access, knex });
        const recoveries = new RecoveryResults(store);
        const clusters = new FleetController({
          fleet,
          gateway,
          apps: store,
          history,
          lineages,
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
          onProbe: metrics.countProbe,
          clock,
          logger,
        });
        const settings = readRepairSettings(deps.config, {
          isDatabaseInMemory: await isInMemory(knex),
        });
        const backups = await createBackups({
          ...deps,
          ...access,
          settings: backupSettings,
          statuses: backupStatuses,
          repairSettings: settings,
          backupStore,
          store,
          clusters,
          inputs: clusters,
          knex,
        });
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
        if (settings.off === undefined) {
          repairs.executor.start();
          runs.start();
        }
        const memories = [
          history,
          lineages,
          timelines,
          trendTable,
          noticeRetention,
          ...repairs.memories,
          ...backups.memories,
        ];
        await scheduleRetention({ ...deps, memories });

        const notifierOptions = {
          ...deps,
          apps: store,
          timeline,
          store: notices,
        };
        const unsubscribes = [
          publishVerdicts(notifierOptions),
          await startOwnerNotifications({
            ...notifierOptions,
            owners: access.owners,
          }),
          startCertificateNotifications({
            ...deps,
            apps: store,
            knex,
            owners: access.owners,
          }),
          access.owners.watch(clock),
          metrics.stop,
        ];
        const logs = new AppLogs({ fleet, gateway, clock });
        recorder.start(clusters);
        const shutdown = new AbortController();
        lifecycle.addShutdownHook(async () => {
          shutdown.abort();
          for (const unsubscribe of unsubscribes) unsubscribe();
          await repairs.executor.stop();
          await backups.stop();
          logs.stop();
          clusters.stop();
          await Promise.all([recorder.stop(), fleet.stop(), runs.stop()]);
        });

        const { service, creator, repairer } = createService({
          ...deps,
          store,
          clusters,
          inputs: clusters,
          fleet,
          access,
          settings: createSettings,
          repairs: { ...repairs, settings },
          runs,
          crypto,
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
          createSettings,
          repairSettings: settings,
          backupSettings,
          storage: backups.storage,
          recoveryChecks,
          owners: access.owners,
          store,
          clusters,
          knex,
        });
        const { httpAuth, httpRouter } = deps;
        registerActions(deps.actions, service);
        httpRouter.use(
          createRouter({ httpAuth, service, shutdown: shutdown.signal }),
        );
        httpRouter.use(createSchemaRouter());
        httpRouter.use(createTrendsRouter({ httpAuth, trends }));
        const leftovers = new LeftoversService({
          ...deps,
          ...access,
          fleet,
          snapshotOwners,
        });
        httpRouter.use(createLeftoversRouter({ httpAuth, leftovers }));
        const activity = new ActivityService({
          ...deps,
          ...access,
          knex,
          store,
        });
        httpRouter.use(createActivityRouter({ httpAuth, activity }));
        httpRouter.use(createAccessRouter({ httpAuth, ...access }));
        httpRouter.use(createSetupRouter({ ...deps, ...access, checker }));
        httpRouter.use(createCreationRouter({ httpAuth, creator }));
        httpRouter.use(createRepairRouter({ httpAuth, repairer }));
        httpRouter.use(
          createRecoveryRouter({ ...deps, ...access, recoveryChecks }),
        );
        httpRouter.use(
          createBackupRouter({ httpAuth, service: backups.service }),
        );
        // Express tells an error handler by its four parameters, whatever its type.
        httpRouter.use(explainOutage(knex, logger) as unknown as Handler);
      },
    });
  },
});
