import { BackupRuns } from '../protection/scheduler/BackupRuns';
import { BackupStates, setKeyOf } from '../protection/scheduler/BackupStates';
import { FeatureContext } from '../core/FeatureContext';
import { CreateSettings } from '../create/settings';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { LostApps } from '../deletedApps/LostApps';
import { LeftoversService } from '../deletedApps/LeftoversService';
import { AppLogs } from '../logs/AppLogs';
import { AppEntities } from './AppEntities';
import { StatefulAppsService } from './StatefulAppsService';

/** Assembles the service behind the read API. */
export function createAppsService(
  options: FeatureContext & {
    settings: CreateSettings;
    leftovers: LeftoversService;
    deleted: DeletedApps;
    lost: LostApps;
  },
): StatefulAppsService {
  const logs = new AppLogs(options);
  options.teardown.add(() => logs.stop());
  const entities = new AppEntities(options);
  const runs = new BackupRuns(options.knex);
  const states = new BackupStates(options.knex, options.clock);
  return new StatefulAppsService({
    ...options,
    logs,
    entities,
    scheduledRuns: record => runs.scheduled(setKeyOf(record), states),
  });
}
