import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { Handler } from 'express';
import { registerActions } from './actions/registerActions';
import { ActivityService } from './activity/ActivityService';
import { addActivityRoute } from './activity/routes';
import { AnnotatedEntities } from './apps/AnnotatedEntities';
import { createAppsService } from './apps/createAppsService';
import { addAppRoutes } from './apps/routes';
import { AppType } from './auth/AppType';
import { addAccessRoute } from './auth/routes';
import { RouteTable } from './auth/RouteTable';
import { createBackups } from './consulBackups/createBackups';
import { addBackupRoutes } from './consulBackups/routes';
import { BackupRuns } from './protection/scheduler/BackupRuns';
import { createRestoreTests } from './protection/restoreTests/createRestoreTests';
import { addRestoreTestRoutes } from './protection/restoreTests/routes';
import { RepairActivity } from './protection/scheduler/RepairActivity';
import { createContext, Startup } from './context/createContext';
import { Dependencies } from './context/dependencies';
import { AppCreationService } from './create/AppCreationService';
import { CreatedApps } from './create/CreatedApps';
import { LastSettings } from './create/LastSettings';
import { addCreationRoutes } from './create/routes';
import { LeftoversService } from './deletedApps/LeftoversService';
import { addLeftoversRoute } from './deletedApps/routes';
import { startDeletedApps } from './deletedApps/startDeletedApps';
import { addTrendsRoute } from './history/trends/routes';
import { TrendsService } from './history/trends/TrendsService';
import { withDeadline } from './lib/async';
import { explainOutage } from './lib/database/explainOutage';
import {
  createAlerts,
  startNotifications,
} from './notifications/createNotifications';
import { DatabaseRepairJournal } from './operations/journal/DatabaseRepairJournal';
import { loadFacts } from './operations/facts/loadFacts';
import { volumeLoaders } from './operations/facts/volumeFacts';
import { startRepairs } from './operations/startRepairs';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { readSettings } from './readSettings';
import { Prunable, scheduleRetention } from './records/retention';
import { createSchemaRouter } from './schema/router';
import { addSetupRoute } from './setup/routes';
import { safeConfig } from './setup/safeConfig';
import { SetupChecker } from './setup/SetupChecker';
import { startCore } from './startCore';

/** Without the catalog, an alert links to the app's own page. */
const LISTING_MS = 5_000;

type Options = Startup & {
  appType: AppType;
  backupStore?: BackupStore;
  memberHealth: MemberHealthProviders;
};

/** Starts the plugin's parts. It serves the routes last, so a failure leaves none. */
export async function start(
  given: Dependencies,
  options: Options,
): Promise<void> {
  const { boundary, teardown, retry, backupStore } = options;

  // Config, database, and the live state of the apps.
  const config = await safeConfig(given.config, boundary, Boolean(backupStore));
  const context = await createContext({
    ...given,
    config,
    boundary,
    teardown,
    retry,
  });
  const settings = await readSettings(context, given.config);
  const { backupSettings, createSettings, repairSettings } = settings;
  const started = await startCore(context, settings, options);
  const { core, runStatus, statuses, recorder, metrics } = started;

  // Features that work in the background.
  const activities = new RepairActivity(core.knex);
  const annotated = new AnnotatedEntities(core);
  const alerts = createAlerts({
    ...core,
    journal: new DatabaseRepairJournal(core.knex),
    reportOf: record => statuses.reportOf(record),
    listedBy: record =>
      withDeadline(core.clock, LISTING_MS, annotated.of([record])).then(
        ([entityRefs]) => entityRefs,
        () => [],
      ),
    wasTurnedOff: record => activities.hasTurnedOffSchedule(record),
  });
  const { testTable } = started;
  const tests = createRestoreTests({ ...core, ...settings, testTable });
  const backups = await createBackups({
    ...core,
    alerts,
    ...settings,
    settings: backupSettings,
    statuses,
    tests: tests.service,
    testTable,
    backupStore,
    volumeFacts: loadFacts(volumeLoaders(core)),
  });
  teardown.add(backups.stop);
  createSettings.backupStoreError = backups.storage?.storeError;
  const routes = new RouteTable(core);
  const repairs = startRepairs(routes, {
    ...core,
    ...runStatus,
    settings: repairSettings,
    restoreSource: backups.forRestore,
    createdApps: new CreatedApps({ ...core, settings: createSettings }),
    countRepair: metrics.countRepair,
  });
  const deletions = await retry.run(() =>
    startDeletedApps({
      ...core,
      alerts,
      backups: backups.storage?.repository,
    }),
  );
  teardown.add(deletions.stop);
  const features = [started, deletions, repairs, backups, tests];
  const memories = [...features.flatMap<Prunable>(it => it.memories), alerts];
  await retry.run(() => scheduleRetention({ ...context, memories }));
  await startNotifications(core, alerts);
  recorder.start(core.clusters);

  // Services.
  const { deleted, lost, known } = deletions;
  const leftovers = new LeftoversService({ ...core, deleted, lost });
  const parts = { ...core, settings: createSettings, deleted, leftovers };
  const service = createAppsService({ ...parts, lost });
  const creator = new AppCreationService({
    ...parts,
    ...repairs,
    gateway: core.createGateway,
    crypto,
    lastSettings: new LastSettings(core.knex, known),
  });
  const backupRuns = new BackupRuns(core.knex);
  const trends = new TrendsService({ ...core, recorder, backupRuns });
  const activity = new ActivityService(core);
  const checker = new SetupChecker({
    ...core,
    ...settings,
    faults: boundary.faults,
    delivery: alerts.delivery,
    storage: backups.storage,
    whyNotOwner: backups.whyNotOwner,
    recoveryChecks: repairs.recoveryChecks,
  });
  const shutdown = new AbortController();
  teardown.add(() => shutdown.abort());
  repairs.startUnattended(shutdown.signal);
  tests.start(shutdown.signal);

  // The API.
  const { authorizer } = core;
  const reads = { ...parts, service, shutdown: shutdown.signal };
  registerActions(core.actions, addAppRoutes(routes, reads));
  addTrendsRoute(routes, authorizer, trends);
  addLeftoversRoute(routes, authorizer, leftovers);
  addActivityRoute(routes, authorizer, activity);
  addAccessRoute(routes, authorizer, alerts.delivery);
  addSetupRoute(routes, core, checker, alerts.delivery);
  addCreationRoutes(routes, { ...parts, creator });
  addBackupRoutes(routes, backups.permissions);
  addRestoreTestRoutes(routes, {
    ...core,
    testTable,
    tests: tests.service,
    settings: repairSettings,
    async rehearse(ref, id, call) {
      const consul = await backups.permissions.check('rehearse')({ ref }, call);
      return consul.rehearse(ref, id, call);
    },
  });
  const routers = [
    routes.router,
    createSchemaRouter(),
    // Express tells an error handler by its four parameters, whatever its type.
    explainOutage(core.knex, core.logger) as unknown as Handler,
  ];
  for (const router of routers) core.httpRouter.use(router);
}
