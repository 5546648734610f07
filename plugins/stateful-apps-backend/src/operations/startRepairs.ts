import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { parseCopyImage } from '@stateful-apps/backstage-plugin-common/internal';
import { RouteTable } from '../auth/RouteTable';
import { RestoreTrials } from '../protection/trials/RestoreTrials';
import { RestoreSource } from '../consulBackups/types';
import { PluginContext } from '../context/createContext';
import { FeatureContext } from '../core/FeatureContext';
import { CreatedApps } from '../create/CreatedApps';
import { RunningOperations } from '../create/RunningOperations';
import { RepairSettings } from '../lib/repairSettings';
import { AppStore } from '../status/AppStore';
import { AuthorizedRepairService } from './AuthorizedRepairService';
import { createRepairs } from './createRepairs';
import { CurrentRuns } from './CurrentRuns';
import { DefaultRepairService } from './DefaultRepairService';
import { NodeLeases } from './facts/NodeLeases';
import { readAutoscalers, readPodStart } from './facts/podStart';
import { hasSnapshotToken } from './facts/snapshotToken';
import { volumeLoaders } from './facts/volumeFacts';
import { HostConfirmer } from './hosts/HostConfirmer';
import { addHostRoute } from './hosts/routes';
import { addLossRoute } from './lossRoutes';
import { RecoveryChecks } from './recovery/RecoveryChecks';
import { RecoveryResults } from './recovery/RecoveryResults';
import { addRecoveryRoutes } from './recovery/routes';
import { RepairTraces } from './RepairTraces';
import { addRepairRoutes } from './routes';
import { expireCopies } from './volumes/expireCopies';

/** Loads what the status of an app says about its runs. */
export async function loadRunStatus(context: PluginContext, store: AppStore) {
  const runs = new CurrentRuns(context);
  // The first status of an app must already know its run.
  await runs.refresh();
  const trials = new RestoreTrials(context);
  await trials.refresh();
  const traces = new RepairTraces(context);
  const recoveries = new RecoveryResults(store);
  const repairs = (ref: AppRef) => ({
    ...traces.of(ref),
    recovery: recoveries.of(ref),
    restoreTrial: trials.of(ref),
  });
  return { runs, recoveries, trials, repairs };
}

/** Adds the routes of repairs, and starts the executor unless repairs are disabled. */
export function startRepairs(
  routes: RouteTable,
  options: FeatureContext & {
    settings: RepairSettings;
    runs: CurrentRuns;
    recoveries: RecoveryResults;
    trials: RestoreTrials;
    restoreSource?: RestoreSource;
    createdApps: CreatedApps;
    countRepair: (run: RepairRun) => void;
  },
) {
  const { settings, runs, repairGateway, teardown } = options;
  const leases = new NodeLeases(options);
  const repairs = createRepairs({
    ...options,
    gateway: repairGateway,
    loaders: {
      ...volumeLoaders(options),
      nodeLeases: inputs => leases.read(inputs),
      hasSnapshotToken: inputs => hasSnapshotToken(options, inputs),
      autoscalers: (inputs, _, run) =>
        readAutoscalers(repairGateway, inputs, run),
      copyImage: () =>
        parseCopyImage(options.config.getOptional('statefulApps.snapshots')),
      podStart: (...plan) => readPodStart(repairGateway, ...plan),
    },
    onRepairEnd: run => {
      options.countRepair(run);
      void runs.refresh();
    },
  });
  teardown.add(() => repairs.executor.stop());
  if (settings.off === undefined) {
    repairs.executor.start();
    runs.start();
  }

  const parts = { ...options, ...repairs };
  const authorized = new AuthorizedRepairService({
    ...options,
    inner: new DefaultRepairService(parts),
  });
  const repairer = addRepairRoutes(routes, authorized);
  const hostConfirmer = new HostConfirmer({ ...options, repairer: authorized });
  const recoveryChecks = new RecoveryChecks({
    ...parts,
    results: options.recoveries,
  });
  addHostRoute(routes, options, hostConfirmer);
  addLossRoute(routes, options);
  addRecoveryRoutes(routes, options.authorizer, recoveryChecks);
  return {
    repairer,
    recoveryChecks,
    operations: new RunningOperations(parts),
    memories: [...repairs.memories, options.trials],
    startUnattended(shutdown: AbortSignal) {
      void recoveryChecks.runUnattended(shutdown);
      void expireCopies(options, shutdown);
      // Restores and rehearsals require repairs.
      if (settings.off !== undefined) return;
      void options.trials.poll(shutdown);
    },
  };
}
