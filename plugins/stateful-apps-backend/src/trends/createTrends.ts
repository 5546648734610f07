import { Router } from 'express';
import { FeatureContext } from '../auth/FeatureContext';
import { BackupRuns } from '../backups/runs/BackupRuns';
import { PluginContext } from '../context/createContext';
import { AppStore } from '../state/AppStore';
import { createTrendsRouter } from './router';
import { TrendRecorder } from './TrendRecorder';
import { TrendsService } from './TrendsService';
import { TrendTable } from './TrendTable';

/** The recorder observes statuses at once, and samples and serves them after `start`. */
export function createTrends(context: PluginContext, apps: AppStore) {
  const table = new TrendTable(context.knex, context.clock);
  const recorder = new TrendRecorder({ ...context, table, apps });
  return {
    recorder,
    memories: [table],
    start(core: FeatureContext): Router {
      recorder.start(core.clusters);
      const backupRuns = new BackupRuns(core.knex);
      const trends = new TrendsService({ ...core, recorder, backupRuns });
      return createTrendsRouter({ ...core, trends });
    },
  };
}
