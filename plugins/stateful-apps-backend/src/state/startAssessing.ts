import { parseDefaultMetadata } from '@stateful-apps/backstage-plugin-common/internal';
import { PluginContext } from '../context/createContext';
import { ClaimRecords } from '../history/ClaimRecords';
import { ViewerTracker } from '../probe/ViewerTracker';
import { DatabaseTimelineStore } from '../timeline/DatabaseTimelineStore';
import { TimelineRecorder } from '../timeline/TimelineRecorder';
import { AppLookup } from './AppLookup';
import { AppStore } from './AppStore';
import { FleetController } from './FleetController';
import { Recreations } from './Recreations';

type Options = PluginContext &
  Omit<
    ConstructorParameters<typeof FleetController>[0],
    'apps' | 'timeline' | 'viewers'
  > & {
    store: AppStore;
    claimRecords: ClaimRecords;
    onObserve: ConstructorParameters<typeof TimelineRecorder>[0]['onObserve'];
  };

/** Starts to keep the status of every watched app in `store`, and its timeline in the database. */
export function startAssessing(options: Options) {
  const { store, claimRecords, knex, config, clock, teardown } = options;
  const timelines = new DatabaseTimelineStore(knex);
  const timeline = new TimelineRecorder({ ...options, store: timelines });
  const viewers = new ViewerTracker(clock);
  const clusters = new FleetController({
    ...options,
    apps: store,
    timeline,
    viewers,
    recreations: new Recreations(knex),
    defaultMetadata: parseDefaultMetadata(config.getOptional('statefulApps')),
    faults: options.boundary.faults,
  });
  teardown.add(() => clusters.stop());
  teardown.add(claimRecords.start(ref => clusters.isGone(ref)));
  const apps = new AppLookup({ store, clusters, inputs: clusters });
  return { apps, clusters, inputs: clusters, timeline, timelines, viewers };
}
