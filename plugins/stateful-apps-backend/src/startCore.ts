import { AppType } from './auth/AppType';
import { createAppAccess } from './auth/createAppAccess';
import { FeatureContext } from './auth/FeatureContext';
import { SnapshotOwners } from './auth/SnapshotOwners';
import { BackupStatuses } from './backups/runs/BackupStatuses';
import { PluginContext } from './context/createContext';
import { loadHistory } from './history/loadHistory';
import { startMetrics } from './metrics/startMetrics';
import { MemberHealthProviders } from './probe/MemberHealthProviders';
import { readSettings } from './readSettings';
import { loadRunStatus } from './repair/startRepairs';
import { AppStore } from './state/AppStore';
import { startAssessing } from './state/startAssessing';
import { createTrends } from './trends/createTrends';
import { startWatching } from './watch/startWatching';

/** Starts to watch and assess apps. It also creates those parts of features that a status reads or feeds. */
export async function startCore(
  context: PluginContext,
  settings: Awaited<ReturnType<typeof readSettings>>,
  {
    appType,
    memberHealth,
  }: { appType: AppType; memberHealth: MemberHealthProviders },
) {
  const { boundary, teardown } = context;
  const history = await loadHistory(context);
  const store = new AppStore(context.clock);
  const runStatus = await loadRunStatus(context, store);
  const statuses = new BackupStatuses(
    settings.backupSettings,
    settings.snapshotSettings,
  );
  const trends = createTrends(context, store);
  const providers = memberHealth.list(context.logger);
  const fleet = startWatching(context, providers);
  teardown.add(() =>
    Promise.all([trends.recorder.stop(), fleet.stop(), runStatus.runs.stop()]),
  );

  const access = createAppAccess({
    ...context,
    appType,
    holdsLinks: boundary.summaryOf('entity-links') !== undefined,
    store,
    settings: settings.createSettings,
  });
  const parts = { ...context, ...history, ...access, store, fleet };
  const metrics = startMetrics({
    ...parts,
    backups: statuses,
    faults: boundary.faults,
    missesBackups: settings.missesBackups,
  });
  teardown.add(metrics.stop);
  const snapshotOwners = new SnapshotOwners(parts);
  const state = startAssessing({
    ...parts,
    ...runStatus,
    providers,
    backups: statuses,
    inheritance: snapshotOwners,
    onProbe: metrics.countProbe,
    onObserve: (inputs, view) => trends.recorder.observe(inputs, view),
  });
  const core: FeatureContext = { ...parts, ...state, snapshotOwners };
  return { core, runStatus, statuses, trends, metrics };
}
