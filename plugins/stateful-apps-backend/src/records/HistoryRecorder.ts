import { LoggerService } from '@backstage/backend-plugin-api';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  IdentityChange,
  MemberRecord,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  nextHistory,
  nextMemberRecord,
  nextRaftRecord,
} from '@stateful-apps/engine/status';
import { OutageLog } from '../lib/database/OutageLog';
import { AppHistory, HistoryStore, MAX_CHANGES } from './HistoryStore';

/** The history that an assessment receives. */
export type PriorAppState = Pick<
  AppInputs,
  'history' | 'incarnations' | 'raft' | 'memberRecord'
>;

/** The Raft index grows constantly, so it is only saved this often. */
const RAFT_INTERVAL_MS = 60_000;

interface TrackedHistory {
  ref: AppRef;
  /** The key of the stored history. */
  appUid: string;
  /** Absent until loaded. */
  known?: AppHistory;
  loading: boolean;
  onLoaded: () => void;
  /** Whether the next observation saves the full history. */
  saveAll: boolean;
  /** When the raft record was last saved, ISO 8601. */
  raftSavedAt?: string;
  /** The member record as it was last saved. */
  savedMembers?: { record: MemberRecord; at: string };
  /** Serializes the app's saves. */
  saving: Promise<void>;
}

/**
 * Records the replica history of one cluster's apps. Each app's history is
 * loaded once; until then no change is detected. A database outage can lose
 * history, but never blocks the view.
 */
export class HistoryRecorder {
  readonly #store: HistoryStore;
  readonly #outage: OutageLog;
  readonly #apps = new Map<string, TrackedHistory>();

  constructor(options: { store: HistoryStore; logger: LoggerService }) {
    this.#store = options.store;
    this.#outage = new OutageLog('Replica histories', options.logger);
  }

  /**
   * Starts tracking a StatefulSet. Calls `onLoaded` when its history is loaded.
   */
  open(
    ref: AppRef,
    setUid: string,
    onLoaded: () => void,
    appUid = setUid,
  ): void {
    // The first observation is saved in full, to update `seen_at`.
    const app: TrackedHistory = {
      ref,
      appUid,
      loading: false,
      onLoaded,
      saveAll: true,
      saving: Promise.resolve(),
    };
    this.#apps.set(setUid, app);
    this.#load(app);
  }

  close(setUid: string): void {
    this.#apps.delete(setUid);
  }

  /** The history before the current observation. */
  of(setUid: string): PriorAppState {
    return priorStateOf(this.#apps.get(setUid)?.known);
  }

  /** Records an observation and returns the updated history. */
  observe(inputs: AppInputs): PriorAppState {
    const setUid = inputs.statefulSet.uid;
    const app = this.#apps.get(setUid);
    if (!app?.known) {
      if (app) this.#load(app);
      return priorStateOf(undefined);
    }
    const next = nextHistory(app.known.incarnations, inputs);
    const hasChanged = next.incarnations !== app.known.incarnations;
    const raft = nextRaftRecord(app.known.raft, inputs);
    const memberRecord = nextMemberRecord(app.known.memberRecord, inputs);
    const known: AppHistory = {
      incarnations: next.incarnations,
      changes: withChanges(app.known.changes, next.changes),
      ...(raft && { raft }),
      ...(memberRecord && { memberRecord }),
    };
    const isRaftDue = isWorthSaving(app, known, inputs.now);
    app.known = known;
    if (app.saveAll || isRaftDue) app.raftSavedAt = inputs.now;
    if (app.saveAll) this.#save(app, known, inputs.now);
    else if (hasChanged || isRaftDue) {
      const { incarnations } = known;
      const delta = { incarnations, changes: next.changes };
      this.#save(app, isRaftDue ? { ...delta, raft } : delta, inputs.now);
    }
    if (memberRecord && areMembersDue(app, memberRecord, inputs.now)) {
      app.savedMembers = { record: memberRecord, at: inputs.now };
      const delta = { incarnations: {}, changes: [], memberRecord };
      this.#save(app, delta, inputs.now);
    }
    return priorStateOf(known);
  }

  #load(app: TrackedHistory): void {
    if (app.loading) return;
    app.loading = true;
    this.#store
      .load(app.ref.cluster, app.appUid)
      .then(({ raft, ...known }) => {
        app.known = {
          ...known,
          ...(raft && { raft: { ...raft, isResumed: true } }),
        };
        this.#outage.succeeded();
        app.onLoaded();
      })
      .catch(error => this.#outage.failed(error))
      .finally(() => {
        app.loading = false;
      });
  }

  #save(app: TrackedHistory, history: AppHistory, seenAt: string): void {
    app.saveAll = false;
    app.saving = app.saving
      .then(() => this.#store.save(app.ref, app.appUid, history, seenAt))
      .then(() => this.#outage.succeeded())
      .catch(error => {
        app.saveAll = true;
        this.#outage.failed(error);
      });
  }
}

function priorStateOf(known: AppHistory | undefined): PriorAppState {
  if (!known) return { history: [] };
  const { changes: history, ...records } = known;
  return { history, ...records };
}

/** The log's position and the end of an open period grow constantly, so they are saved periodically. */
function areMembersDue(
  { savedMembers: saved }: TrackedHistory,
  record: MemberRecord,
  now: string,
): boolean {
  if (!saved) return true;
  const isOld = Date.parse(now) - Date.parse(saved.at) >= RAFT_INTERVAL_MS;
  const textOf = (it: MemberRecord) =>
    JSON.stringify(it, (key, value) =>
      !isOld && (key === 'index' || key === 'until') ? undefined : value,
    );
  return textOf(record) !== textOf(saved.record);
}

/**
 * A change of servers, of the cluster ID or of a loss is saved at once, a higher
 * index only periodically.
 */
function isWorthSaving(
  { known: before, raftSavedAt }: TrackedHistory,
  { raft }: AppHistory,
  now: string,
): boolean {
  if (!raft || raft === before?.raft) return false;
  if (raft.servers !== before?.raft?.servers) return true;
  if (raft.lost !== before.raft.lost) return true;
  if (raft.allLostAt !== before.raft.allLostAt) return true;
  if (raft.clusterId !== before.raft.clusterId) return true;
  const age = Date.parse(now) - Date.parse(raftSavedAt ?? '');
  return !(age < RAFT_INTERVAL_MS);
}

/** Merges changes. A newer record of the same change replaces the older one. */
function withChanges(
  before: IdentityChange[],
  changes: IdentityChange[],
): IdentityChange[] {
  if (changes.length === 0) return before;
  const key = (it: IdentityChange) => `${it.ordinal} ${it.to.podUid}`;
  const all = new Map(before.map(it => [key(it), it]));
  for (const change of changes) all.set(key(change), change);
  return [...all.values()].slice(-MAX_CHANGES);
}
