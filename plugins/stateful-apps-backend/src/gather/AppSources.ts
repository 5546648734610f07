import {
  AppInputs,
  AppRef,
  AppView,
  MemberProbe,
  PodFacts,
  VolumeUsageFacts,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../clock/Clock';
import { ClusterStore, WatchedFreshness } from '../watch/types';

/** What an assessment draws on, besides the objects of the cluster. */
export interface AppSources {
  ref: AppRef;
  store: ClusterStore;
  freshness: WatchedFreshness[];
  clock: Pick<Clock, 'now'>;
  /** The newest probe of each pod, by pod uid. */
  probes: ReadonlyMap<string, MemberProbe>;
  probingOff?: string;
  /** The UIDs of those pods that Consul servers list as client agents. */
  clientsAmong?: (pods: PodFacts[]) => string[];
  /** Disk use of the volumes of some pods. */
  usageOf: (podUids: ReadonlySet<string>) => VolumeUsageFacts[];
  usageUnknown?: string;
  /** What is remembered of its identities, its Raft log, its repairs and its backups. */
  memory: Pick<
    AppInputs,
    'history' | 'incarnations' | 'raft' | 'savedAt' | 'leftOut' | 'backups'
  >;
  previous?: AppView;
  /** Entities that the StatefulSet points back at. */
  entityRefs: string[];
}
