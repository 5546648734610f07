import { parseDefaultMetadata } from '@stateful-apps/backstage-plugin-common/internal';
import { PluginContext } from '../context/createContext';
import { ViewerTracker } from '../probe/ViewerTracker';
import { ClaimRecords } from '../records/ClaimRecords';
import { AppLookup } from './AppLookup';
import { AppStore } from './AppStore';
import { FleetController } from './FleetController';
import { Recreations } from './Recreations';

type Options = PluginContext &
  Omit<ConstructorParameters<typeof FleetController>[0], 'apps' | 'viewers'> & {
    store: AppStore;
    claimRecords: ClaimRecords;
  };

/** Starts to keep the status of every watched app in `store`. */
export function startAssessing(options: Options) {
  const { store, claimRecords, knex, config, clock, teardown } = options;
  const viewers = new ViewerTracker(clock);
  const clusters = new FleetController({
    ...options,
    apps: store,
    viewers,
    recreations: new Recreations(knex),
    defaultMetadata: parseDefaultMetadata(config.getOptional('statefulApps')),
    faults: options.boundary.faults,
  });
  teardown.add(() => clusters.stop());
  teardown.add(claimRecords.start(ref => clusters.isGone(ref)));
  const apps = new AppLookup({ store, clusters, inputs: clusters });
  return { apps, clusters, inputs: clusters, viewers };
}
