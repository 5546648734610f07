import { PluginContext } from '../context/createContext';
import { loadHistory } from '../history/loadHistory';
import { AppStore } from '../state/AppStore';
import { startAssessing } from '../state/startAssessing';
import { DefaultFleetWatcher } from '../watch/DefaultFleetWatcher';
import { AppAccess } from './createAppAccess';
import { SnapshotOwners } from './SnapshotOwners';

/** What each feature builds on: the services, the live state of the apps, and who may use them. */
export type FeatureContext = PluginContext &
  AppAccess &
  Awaited<ReturnType<typeof loadHistory>> &
  ReturnType<typeof startAssessing> & {
    store: AppStore;
    fleet: DefaultFleetWatcher;
    snapshotOwners: SnapshotOwners;
  };
