import { PluginContext } from '../context/createContext';
import { loadHistory } from '../history/loadHistory';
import { AppStore } from '../state/AppStore';
import { startAssessing } from '../state/startAssessing';
import { TimelineRecorder } from '../timeline/TimelineRecorder';
import { TimelineStore } from '../timeline/TimelineStore';
import { DefaultFleetWatcher } from '../watch/DefaultFleetWatcher';
import { AppAccess } from '../auth/createAppAccess';
import { SnapshotOwners } from '../auth/SnapshotOwners';

/** What each feature builds on: the services, the live state of the apps, and who may use them. */
export type FeatureContext = PluginContext &
  AppAccess &
  Awaited<ReturnType<typeof loadHistory>> &
  ReturnType<typeof startAssessing> & {
    store: AppStore;
    fleet: DefaultFleetWatcher;
    snapshotOwners: SnapshotOwners;
    timeline: TimelineRecorder;
    timelines: TimelineStore;
  };
