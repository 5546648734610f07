import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { ConflictError, NotAllowedError, toError } from '@backstage/errors';
import {
  AppRef,
  BackupManifest,
  BackupRun,
  KUBERNETES_ID_ANNOTATION,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  isDuringLoss,
  lossBeforeBackup,
} from '@stateful-apps/backstage-plugin-common/internal';
import { SnapshotHead } from '@stateful-apps/backstage-plugin-node';
import { randomUUID } from 'node:crypto';
import { Clock, isoTime } from '../../lib/clock';
import { AppLookup } from '../../state/AppLookup';
import { AppRecord } from '../../state/AppStore';
import { BackupSettings, whyDisabled } from '../settings';
import { BackupRepository, BackupTaker, NewBackup } from '../types';
import { keptDuringAmbiguity } from './ambiguousSchedule';
import { BackupRuns, StoredRun } from './BackupRuns';
import { BackupSlot, BackupSlots } from './BackupSlots';
import { BackupStates, setKeyOf } from './BackupStates';
import { LiveSnapshots } from './LiveSnapshots';
import { RepairActivity } from './RepairActivity';

const BEAT_MS = 10_000;
/** A run without a heartbeat for this long has lost its backend. */
const ABANDONED_MS = 60_000;
const MAX_ERROR_LENGTH = 2000;

const INTERRUPTED =
  'The Backstage backend stopped during the backup. Earlier backups are unchanged.';

type TakeOptions = Parameters<BackupTaker['take']>[1];
type Caller = Pick<TakeOptions, 'onWait'> & {
  signal: AbortSignal;
  slot: BackupSlot;
};

/** A run that this backend replica executes. */
export interface StartedRun {
  run: StoredRun;
  /** Never rejects. */
  outcome: Promise<{ run: StoredRun } & Result>;
}

type Result =
  | { backup: BackupManifest; error?: undefined }
  | { backup?: undefined; error: Error };

/** Takes backups, and records each attempt as a run. */
export class BackupRunner implements BackupTaker {
  /** Called after the end of a run has been recorded. */
  onFinished = () => {};
  readonly #stopping = new AbortController();
  readonly #active = new Map<string, Promise<unknown>>();
  /** When the heartbeat of another replica's run last changed, by this replica's clock. */
  #seen = new Map<string, { beats: number; at: number }>();

  constructor(
    private readonly options: {
      settings: BackupSettings;
      apps: AppLookup;
      snapshots: LiveSnapshots;
      repository: BackupRepository;
      storeError?: string;
      slots: BackupSlots;
      runs: BackupRuns;
      states: BackupStates;
      repairs: RepairActivity;
      ownersOf: (record: AppRecord) => Promise<string[]>;
      /** IDs of the backups that running rehearsals read. */
      rehearsing: () => Promise<string[]>;
      auditor: AuditorService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  async take(app: AppRef, options: TakeOptions): Promise<BackupManifest> {
    const { backup, error } = await (await this.start(app, options)).outcome;
    if (error) throw error;
    return backup;
  }

  async start(app: AppRef, options: TakeOptions): Promise<StartedRun> {
    const occasion = `request:${randomUUID()}`;
    const started = await this.attempt(app, options, { occasion, attempt: 1 });
    return started!;
  }

  /** Starts a numbered attempt, unless another backend replica has claimed it. */
  async attempt(
    ref: AppRef,
    { trigger, createdBy, signal, isForUndo, onWait }: TakeOptions,
    claim: Pick<StoredRun, 'occasion' | 'attempt'>,
  ): Promise<StartedRun | undefined> {
    const { settings, storeError, apps, runs, clock } = this.options;
    this.#stopping.signal.throwIfAborted();
    const record = apps.record(ref);
    const disabled = whyDisabled(settings, ref, record.statefulSet);
    if (disabled) throw new NotAllowedError(disabled);
    if (storeError && !isForUndo) throw new ConflictError(storeError);
    const run = await runs.claim({
      ...claim,
      ref,
      setUid: appUidOf(record.statefulSet),
      trigger,
      createdBy,
      startedAt: isoTime(clock),
    });
    if (!run) return undefined;
    const outcome = this.#execute(run, record, { signal, onWait }).finally(() =>
      this.#active.delete(run.id),
    );
    this.#active.set(run.id, outcome);
    return { run, outcome };
  }

  /** Fails the runs of killed backends. The scheduler retries automatic ones; a user's request is retried once, here. */
  async failAbandoned(): Promise<void> {
    const { runs, clock } = this.options;
    const now = clock.elapsed();
    const before = this.#seen;
    this.#seen = new Map();
    for (const run of await runs.running()) {
      if (this.#active.has(run.id)) continue;
      const last = before.get(run.id);
      const at = last?.beats === run.beats ? last.at : now;
      this.#seen.set(run.id, { beats: run.beats, at });
      if (now - at < ABANDONED_MS) continue;
      const end = { finishedAt: isoTime(clock), error: INTERRUPTED };
      if (!(await this.#finish(run, end, run.beats))) continue;
      if (run.trigger === 'manual' && run.attempt === 1) {
        await this.#retry(run).catch(this.#warn(run.ref, 'retry a backup'));
      }
    }
  }

  /** Deletes the backups that retention does not keep and nothing is using. Never throws. */
  async prune(ref: AppRef): Promise<void> {
    const { apps, states, repository, repairs, rehearsing } = this.options;
    try {
      const restoring = (await repairs.running()).flatMap(({ request }) =>
        request.repair === 'restore' ? [request.backup] : [],
      );
      const state = await states.get(setKeyOf(apps.record(ref)));
      const keep = [
        ...restoring,
        ...(await rehearsing()),
        ...keptDuringAmbiguity(state, await repository.list(ref)),
      ];
      await repository.prune(ref, { keep });
    } catch (error) {
      this.#warn(ref, 'delete expired backups')(error);
    }
  }

  async stop(): Promise<void> {
    this.#stopping.abort(new Error(INTERRUPTED));
    await Promise.all(this.#active.values());
  }

  async #retry(run: StoredRun): Promise<void> {
    const { ref, setUid, occasion } = run;
    if (appUidOf(this.options.apps.record(ref).statefulSet) !== setUid) return;
    const repairs = await this.options.repairs.running();
    if (repairs.some(repair => repair.setUid === setUid)) return;
    await this.attempt(ref, run, { occasion, attempt: 2 });
  }

  async #execute(
    run: StoredRun,
    record: AppRecord,
    { signal: cancel, onWait }: Partial<Caller>,
  ): StartedRun['outcome'] {
    const done = new AbortController();
    const signal = AbortSignal.any(
      [done.signal, this.#stopping.signal, cancel ?? []].flat(),
    );
    const slot = this.options.slots.take(run.ref.cluster, run.trigger, signal);
    const stopBeating = this.#beat(run);
    let result: Result;
    try {
      result = {
        backup: await this.#audited(run, record, { signal, onWait, slot }),
      };
    } catch (error) {
      result = { error: toError(signal.aborted ? signal.reason : error) };
      this.#warn(run.ref, 'take a backup')(result.error);
    } finally {
      done.abort();
      stopBeating();
    }
    const { backup, error } = result;
    const end = {
      finishedAt: isoTime(this.options.clock),
      backupId: backup?.id,
      bytes: backup?.snapshot.bytes,
      error: error?.message.slice(0, MAX_ERROR_LENGTH),
    };
    await this.#finish(run, end).catch(this.#warn(run.ref, 'record a backup'));
    // A restore is waiting for its safety backup.
    if (backup && run.trigger !== 'safety') await this.prune(run.ref);
    const state = backup ? 'succeeded' : 'failed';
    return { ...result, run: { ...run, ...end, state } };
  }

  async #audited(
    run: StoredRun,
    record: AppRecord,
    caller: Caller,
  ): Promise<BackupManifest> {
    const { ref, id, trigger, createdBy } = run;
    const event = await this.options.auditor.createEvent({
      eventId: 'app-backup',
      severityLevel: 'medium',
      meta: {
        actionType: 'save',
        app: { ...ref },
        run: id,
        trigger,
        ...(createdBy && { initiator: createdBy }),
      },
    });
    let backup: BackupManifest;
    try {
      backup = await this.#save(run, record, caller);
    } catch (error) {
      await event.fail({ error: toError(error) });
      throw error;
    }
    await event.success({ meta: { backup: backup.id } });
    return backup;
  }

  async #save(
    { ref, setUid, trigger, createdBy }: StoredRun,
    record: AppRecord,
    { signal, onWait, slot }: Caller,
  ): Promise<BackupManifest> {
    const { snapshots, repository, ownersOf } = this.options;
    const stale = trigger === 'quorum-lost';
    const earlier = await repository.listWithRenamed(ref, setUid);
    let owners = await ownersOf(record);
    const { labels, templateLabels } = record.statefulSet;
    const usesCatalog =
      record.view.entityRefs.length > 0 ||
      KUBERNETES_ID_ANNOTATION in { ...labels, ...templateLabels };
    // A catalog outage must not cut the owner off from this backup.
    if (owners.length === 0 && usesCatalog) {
      owners = earlier.find(it => it.setUid === setUid)?.owners ?? [];
    }
    const { head, bytes, createdAt } = await snapshots.open(ref, {
      stale,
      signal,
      onWait,
    });
    const source = await this.#describe(
      { ref, setUid },
      { ...head, isStale: stale },
      earlier,
    );
    return repository.save(
      { app: ref, setUid, owners, trigger, createdBy, createdAt, ...source },
      await slot.transfer(bytes),
      { signal },
    );
  }

  async #describe(
    { ref, setUid }: Pick<StoredRun, 'ref' | 'setUid'>,
    head: SnapshotHead & { isStale: boolean },
    backups: BackupManifest[],
  ): Promise<
    Pick<NewBackup, 'consul' | 'afterLossAt' | 'isDuringLoss' | 'restoredAt'>
  > {
    const { apps, repairs, repository } = this.options;
    const inputs = apps.inputsOf(ref);
    if (appUidOf(inputs.statefulSet) !== setUid) {
      throw new Error('The StatefulSet was recreated during the backup.');
    }
    const clusters = backups.map(it => it.app.cluster);
    const { request, approvedAt, endedAt } =
      (await repairs.lastRestore(ref, clusters)) ?? {};
    // A rebuild continues the data that it found, including an earlier loss.
    const source =
      request?.repair === 'restore'
        ? await repository.find(request.backup)
        : backups.find(({ trigger }) => trigger !== 'upload');
    const facts = {
      inputs,
      snapshot: head,
      backups,
      restored: endedAt
        ? {
            at: endedAt,
            afterLossAt: source?.afterLossAt,
            isDuringLoss: source?.isDuringLoss && source.setUid === setUid,
            repairedFrom:
              request?.repair === 'restore' ? undefined : approvedAt,
          }
        : undefined,
    };
    const { nodeId, version, edition, datacenter, acl } = head;
    const known = inputs.raft?.servers.map(server => server.nodeId) ?? [];
    // The remembered servers may be those of a cluster that was just lost.
    const nodeIds = !nodeId || known.includes(nodeId) ? known : [nodeId];
    return {
      consul: { version, edition, datacenter, acl, nodeIds },
      afterLossAt: lossBeforeBackup(facts),
      isDuringLoss: isDuringLoss(facts) || undefined,
      restoredAt: request?.repair === 'restore' ? endedAt : undefined,
    };
  }

  async #finish(
    { id, ref, setUid }: StoredRun,
    end: Pick<BackupRun, 'finishedAt' | 'backupId' | 'bytes' | 'error'>,
    beats?: number,
  ): Promise<boolean> {
    const { runs, states } = this.options;
    const record = () =>
      states.update(
        { cluster: ref.cluster, setUid },
        { last_run_id: id, last_error: end.error ?? null },
      );
    // A client that sees its run end must also see the new status.
    if (beats === undefined) await record();
    if (!(await runs.finish(id, end, beats))) return false;
    if (beats !== undefined) await record();
    this.onFinished();
    return true;
  }

  #beat({ id, ref }: StoredRun): () => void {
    const { runs, clock } = this.options;
    let cancel: () => void;
    const beat = () => {
      cancel = clock.after(BEAT_MS, beat);
      runs.beat(id).catch(this.#warn(ref, 'record a backup'));
    };
    cancel = clock.after(BEAT_MS, beat);
    return () => cancel();
  }

  #warn(ref: AppRef, action: string): (error: unknown) => void {
    return error =>
      this.options.logger.warn(
        `Could not ${action} of ${stringifyAppRef(ref)}.`,
        toError(error),
      );
  }
}
