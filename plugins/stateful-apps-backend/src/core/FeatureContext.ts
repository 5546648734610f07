import { AppAccess } from '../auth/createAppAccess';
import { SnapshotOwners } from '../auth/SnapshotOwners';
import { PluginContext } from '../context/createContext';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { TimelineStore } from '../history/timeline/TimelineStore';
import { loadHistory } from '../records/loadHistory';
import { AppStore } from '../status/AppStore';
import { RemoteSnapshots } from '../status/RemoteSnapshots';
import { startAssessing } from '../status/startAssessing';
import { DefaultFleetWatcher } from '../watch/DefaultFleetWatcher';

/** What each feature builds on: the services, the live state of the apps, and who may use them. */
export type FeatureContext = PluginContext &
  AppAccess &
  Awaited<ReturnType<typeof loadHistory>> &
  ReturnType<typeof startAssessing> & {
    store: AppStore;
    fleet: DefaultFleetWatcher;
    snapshotOwners: SnapshotOwners;
    remoteSnapshots: RemoteSnapshots;
    timeline: TimelineRecorder;
    timelines: TimelineStore;
  };
