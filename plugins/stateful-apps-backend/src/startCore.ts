import { AppType } from './auth/AppType';
import { createAppAccess } from './auth/createAppAccess';
import { SnapshotOwners } from './auth/SnapshotOwners';
import { BackupStatuses } from './protection/scheduler/BackupStatuses';
import { createTestLookup } from './protection/restoreTests/testInputs';
import { TestTable } from './protection/restoreTests/TestTable';
import { PluginContext } from './context/createContext';
import { FeatureContext } from './core/FeatureContext';
import { DatabaseTimelineStore } from './history/timeline/DatabaseTimelineStore';
import { TimelineRecorder } from './history/timeline/TimelineRecorder';
import { TrendRecorder } from './history/trends/TrendRecorder';
import { TrendTable } from './history/trends/TrendTable';
import { startMetrics } from './metrics/startMetrics';
import { loadRunStatus } from './operations/startRepairs';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { readSettings } from './readSettings';
import { loadHistory } from './records/loadHistory';
import { AppStore } from './status/AppStore';
import { pruneSuperseded } from './records/pruneSuperseded';
import { RemoteSnapshots } from './status/RemoteSnapshots';
import { SnapshotRecordPruner } from './status/SnapshotRecordPruner';
import { startAssessing } from './status/startAssessing';
import {
  readVeleroNamespaces,
  ToolWatches,
} from './protection/tools/ToolWatches';
import { VeleroSnapshots } from './protection/tools/VeleroSnapshots';
import { startWatching } from './watch/startWatching';

/** Starts to watch and assess apps. It also creates those parts of features that a status reads or feeds. */
export async function startCore(
  context: PluginContext,
  settings: Awaited<ReturnType<typeof readSettings>>,
  given: { appType: AppType; memberHealth: MemberHealthProviders },
) {
  const { boundary, clock, knex, teardown } = context;
  const history = await loadHistory(context);
  const store = new AppStore(clock);
  const runStatus = await loadRunStatus(context, store);
  const statuses = new BackupStatuses(
    settings.backupSettings,
    settings.snapshotSettings,
    settings.mustSurvive,
  );
  const testTable = new TestTable(context);
  await context.retry.run(() => testTable.refresh());
  const table = new TrendTable(knex, clock);
  const recorder = new TrendRecorder({ ...context, table, apps: store });
  const timelines = new DatabaseTimelineStore(knex);
  const timeline = new TimelineRecorder({
    ...context,
    store: timelines,
    onObserve: (inputs, view) => recorder.observe(inputs, view),
  });
  const providers = given.memberHealth.list(context.logger);
  const veleroSnapshots = new VeleroSnapshots(context);
  const fleet = startWatching(
    context,
    providers,
    options =>
      new ToolWatches(
        options,
        readVeleroNamespaces(context.config),
        veleroSnapshots,
      ),
  );
  teardown.add(() =>
    Promise.all([recorder.stop(), fleet.stop(), runStatus.runs.stop()]),
  );

  const access = createAppAccess({
    ...context,
    appType: given.appType,
    holdsLinks: boundary.summaryOf('entity-links') !== undefined,
    store,
    settings: settings.createSettings,
  });
  const parts = { ...context, ...history, ...access, store, fleet, timeline };
  const metrics = startMetrics({
    ...parts,
    backups: statuses,
    faults: boundary.faults,
    missesBackups: settings.missesBackups,
  });
  teardown.add(metrics.stop);
  const remoteSnapshots = await context.retry.run(() =>
    RemoteSnapshots.load(parts),
  );
  teardown.add(remoteSnapshots.start());
  const snapshotOwners = new SnapshotOwners({ ...parts, remoteSnapshots });
  const pruner = new SnapshotRecordPruner(parts);
  const stopped = new AbortController();
  teardown.add(() => stopped.abort());
  void pruner.poll(stopped.signal);
  const state = startAssessing({
    ...parts,
    ...runStatus,
    providers,
    backups: statuses,
    tests: createTestLookup(
      testTable,
      settings.testSettings,
      settings.backupSettings,
    ),
    inheritance: snapshotOwners,
    onProbe: metrics.countProbe,
  });
  const core: FeatureContext = {
    ...parts,
    ...state,
    snapshotOwners,
    remoteSnapshots,
    timelines,
  };
  const memories = [
    history.history,
    history.lineages,
    timelines,
    table,
    veleroSnapshots,
    pruner,
    { prune: (before: string) => pruneSuperseded(parts.knex, before) },
  ];
  return { core, runStatus, statuses, testTable, recorder, metrics, memories };
}
