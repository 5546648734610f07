import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppInputs,
  AppRef,
  IdentityChange,
  nextHistory,
  nextRaftRecord,
} from '@stateful-apps/backstage-plugin-common';
import { OutageLog } from '../lib/database/OutageLog';
import { AppHistory, HistoryStore, MAX_CHANGES } from './HistoryStore';

/** What an assessment is told of before. */
export type PriorAppState = Pick<
  AppInputs,
  'history' | 'incarnations' | 'raft'
>;

/** An index grows all the time; what was seen of it is saved this often. */
const RAFT_INTERVAL_MS = 60_000;

interface KeptHistory {
  ref: AppRef;
  /** Left out until it is loaded. */
  known?: AppHistory;
  loading: boolean;
  onLoaded: () => void;
  /** Whether all that is known is to be saved with the next observation. */
  saveAll: boolean;
  /** When the raft record was last saved, ISO 8601. */
  raftSavedAt?: string;
  /** Savings of one app go one after the other. */
  saving: Promise<void>;
}

/**
 * Follows the identities of the apps of one cluster. What was remembered is
 * loaded once for each; until then nothing counts as a change. A database that
 * does not answer costs the memory, never the view.
 */
export class HistoryRecorder {
  readonly #store: HistoryStore;
  readonly #outage: OutageLog;
  readonly #apps = new Map<string, KeptHistory>();

  constructor(options: { store: HistoryStore; logger: LoggerService }) {
    this.#store = options.store;
    this.#outage = new OutageLog('Replica histories', options.logger);
  }

  /** Begins to follow a StatefulSet; tells when its history is there. */
  open(ref: AppRef, setUid: string, onLoaded: () => void): void {
    // The first observation is saved whole, to note that it is still there.
    const app: KeptHistory = {
      ref,
      loading: false,
      onLoaded,
      saveAll: true,
      saving: Promise.resolve(),
    };
    this.#apps.set(setUid, app);
    this.#load(app, setUid);
  }

  close(setUid: string): void {
    this.#apps.delete(setUid);
  }

  /** What is known before the present observation. */
  of(setUid: string): PriorAppState {
    return memoryOf(this.#apps.get(setUid)?.known);
  }

  /** Takes in an observation; answers with what is known now. */
  observe(inputs: AppInputs): PriorAppState {
    const setUid = inputs.statefulSet.uid;
    const app = this.#apps.get(setUid);
    if (!app?.known) {
      if (app) this.#load(app, setUid);
      return memoryOf(undefined);
    }
    const next = nextHistory(app.known.incarnations, inputs);
    const hasChanged = next.incarnations !== app.known.incarnations;
    const raft = nextRaftRecord(app.known.raft, inputs);
    const known: AppHistory = {
      incarnations: next.incarnations,
      changes: withChanges(app.known.changes, next.changes),
      ...(raft && { raft }),
    };
    const isRaftDue = isWorthSaving(app, known, inputs.now);
    app.known = known;
    if (app.saveAll || isRaftDue) app.raftSavedAt = inputs.now;
    if (app.saveAll) this.#save(app, setUid, known, inputs.now);
    else if (hasChanged || isRaftDue) {
      const { incarnations } = known;
      const news = { incarnations, changes: next.changes };
      this.#save(app, setUid, isRaftDue ? { ...news, raft } : news, inputs.now);
    }
    return memoryOf(known);
  }

  #load(app: KeptHistory, setUid: string): void {
    if (app.loading) return;
    app.loading = true;
    this.#store
      .load(app.ref.cluster, setUid)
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

  #save(
    app: KeptHistory,
    setUid: string,
    history: AppHistory,
    seenAt: string,
  ): void {
    app.saveAll = false;
    app.saving = app.saving
      .then(() => this.#store.save(app.ref, setUid, history, seenAt))
      .then(() => this.#outage.succeeded())
      .catch(error => {
        app.saveAll = true;
        this.#outage.failed(error);
      });
  }
}

function memoryOf(known: AppHistory | undefined): PriorAppState {
  if (!known) return { history: [] };
  const { changes: history, incarnations, raft } = known;
  return { history, incarnations, ...(raft && { raft }) };
}

/** Other servers or a loss are saved at once, a longer log now and then. */
function isWorthSaving(
  { known: before, raftSavedAt }: KeptHistory,
  { raft }: AppHistory,
  now: string,
): boolean {
  if (!raft || raft === before?.raft) return false;
  if (raft.servers !== before?.raft?.servers) return true;
  if (raft.lost !== before.raft.lost) return true;
  const age = Date.parse(now) - Date.parse(raftSavedAt ?? '');
  return !(age < RAFT_INTERVAL_MS);
}

/** A change that is known better now takes the place of what was known. */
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
