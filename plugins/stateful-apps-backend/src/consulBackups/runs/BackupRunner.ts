import { ConflictError, NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  BackupManifest,
  KUBERNETES_ID_ANNOTATION,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  isRestore,
} from '@stateful-apps/backstage-plugin-common/internal';
import { SnapshotHead } from '@stateful-apps/backstage-plugin-node';
import { marksOfBackup } from '@stateful-apps/engine/backups';
import { backupsOfTests } from '@stateful-apps/engine/restoreTests';
import { randomUUID } from 'node:crypto';
import { AppLookup } from '../../status/AppLookup';
import { AppRecord } from '../../status/AppStore';
import {
  BackupSettings,
  scheduleOf,
  whyDisabled,
} from '../../protection/settings';
import { BackupRepository, BackupTaker, NewBackup } from '../types';
import { StoredRun } from '../../protection/scheduler/BackupRuns';
import { BackupSlot } from '../../protection/scheduler/BackupSlots';
import { LiveSnapshots } from './LiveSnapshots';
import { RepairActivity } from '../../protection/scheduler/RepairActivity';
import { RunTracker, StartedRun } from '../../protection/scheduler/RunTracker';

type TakeOptions = Parameters<BackupTaker['take']>[1];
type Caller = Pick<TakeOptions, 'onWait'> & {
  signal: AbortSignal;
  slot: BackupSlot;
};

type StartedBackup = StartedRun<{ backup: BackupManifest }>;

/** Takes Consul backups, each attempt as a run. */
export class BackupRunner implements BackupTaker {
  constructor(
    private readonly options: {
      settings: BackupSettings;
      apps: AppLookup;
      snapshots: LiveSnapshots;
      repository: BackupRepository;
      storeError?: string;
      /** Set if this database is a copy, whose backups may be another installation's. */
      whyNotOwner?: string;
      tracker: RunTracker;
      repairs: RepairActivity;
      ownersOf: (record: AppRecord) => Promise<string[]>;
      /** IDs of the backups that running rehearsals read. */
      rehearsing: () => Promise<string[]>;
    },
  ) {}

  async take(app: AppRef, options: TakeOptions): Promise<BackupManifest> {
    const { saved, error } = await (await this.start(app, options)).outcome;
    if (error) throw error;
    return saved.backup;
  }

  async start(app: AppRef, options: TakeOptions): Promise<StartedBackup> {
    const occasion = `request:${randomUUID()}`;
    const started = await this.attempt(app, options, { occasion, attempt: 1 });
    return started!;
  }

  /** Starts a numbered attempt, unless another backend replica has claimed it. */
  async attempt(
    ref: AppRef,
    { trigger, createdBy, signal: cancel, isForUndo, onWait }: TakeOptions,
    claim: Pick<StoredRun, 'occasion' | 'attempt'>,
  ): Promise<StartedBackup | undefined> {
    const { settings, storeError, apps, tracker } = this.options;
    const record = apps.record(ref);
    const disabled = whyDisabled(settings, ref, record.statefulSet);
    if (disabled) throw new NotAllowedError(disabled);
    if (storeError && !isForUndo) throw new ConflictError(storeError);
    return tracker.attempt(
      record,
      { ...claim, trigger, createdBy },
      {
        action: 'take a backup',
        signal: cancel,
        work: async (run, signal, slot) => {
          const backup = await this.#save(run, record, {
            signal,
            onWait,
            slot,
          });
          return { backup, backupId: backup.id, bytes: backup.snapshot.bytes };
        },
        // A restore is waiting for its safety backup.
        afterwards: trigger === 'safety' ? undefined : () => this.prune(ref),
      },
    );
  }

  /** Repeats a user's request once after its backend was killed. The scheduler retries the automatic runs. */
  async retryAbandoned(run: StoredRun): Promise<void> {
    if (run.trigger !== 'manual' || run.attempt !== 1) return;
    const warn = this.options.tracker.warn(run.ref, 'retry a backup');
    await this.#retry(run).catch(warn);
  }

  /** Deletes the backups that retention does not keep and nothing is using. Never throws. */
  async prune(ref: AppRef): Promise<void> {
    const { settings, apps, repository, repairs, rehearsing, whyNotOwner } =
      this.options;
    try {
      // The default in place of an invalid schedule may be more frequent, and would displace backups.
      if (
        whyNotOwner ??
        scheduleOf(settings, apps.record(ref).statefulSet)?.error
      )
        return;
      const restoring = (await repairs.running()).flatMap(({ request }) =>
        isRestore(request) ? [request.backup] : [],
      );
      const keep = [
        ...restoring,
        ...(await rehearsing()),
        ...backupsOfTests(apps.inputsOf(ref)),
      ];
      await repository.prune(ref, { keep });
    } catch (error) {
      this.options.tracker.warn(ref, 'delete expired backups')(error);
    }
  }

  async #retry(run: StoredRun): Promise<void> {
    const { ref, setUid, occasion } = run;
    if (appUidOf(this.options.apps.record(ref).statefulSet) !== setUid) return;
    const repairs = await this.options.repairs.running();
    if (repairs.some(it => it.setUid === setUid && !it.dataBackAt)) return;
    await this.attempt(ref, run, { occasion, attempt: 2 });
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
      {
        ...{
          app: ref,
          setUid,
          owners,
          trigger,
          createdBy,
          createdAt,
          ...source,
        },
        isOfUnhealthyApp:
          record.assessed.verdict.state === 'needs-person' || undefined,
      },
      await slot.transfer(bytes),
      { signal },
    );
  }

  async #describe(
    { ref, setUid }: Pick<StoredRun, 'ref' | 'setUid'>,
    head: SnapshotHead & { isStale: boolean },
    backups: BackupManifest[],
  ): Promise<Pick<NewBackup, 'consul' | 'marksOf' | 'restoredAt'>> {
    const { apps, repairs } = this.options;
    const inputs = apps.inputsOf(ref);
    if (appUidOf(inputs.statefulSet) !== setUid) {
      throw new Error('The StatefulSet was recreated during the backup.');
    }
    const clusters = backups.map(it => it.app.cluster);
    const {
      request,
      backup,
      approvedAt,
      dataBackAt,
      endedAt = dataBackAt,
    } = (await repairs.lastRestore(ref, clusters)) ?? {};
    // A rebuild continues the data that it found, including an earlier loss.
    const continued = backups.find(({ trigger }) => trigger !== 'upload');
    const source = backup
      ? { ...backup, isDuringLoss: backup.isDuringLoss && !backup.isForeign }
      : { afterLossAt: continued?.afterLossAt, repairedFrom: approvedAt };
    const restored = endedAt ? { ...source, at: endedAt } : undefined;
    const { nodeId, version, edition, datacenter, acl } = head;
    const known = inputs.raft?.servers.map(server => server.nodeId) ?? [];
    // The remembered servers may be those of a cluster that was just lost.
    const nodeIds = !nodeId || known.includes(nodeId) ? known : [nodeId];
    return {
      consul: { version, edition, datacenter, acl, nodeIds },
      marksOf: clusterId =>
        marksOfBackup({
          inputs,
          snapshot: { ...head, clusterId },
          backups,
          restored,
        }),
      restoredAt: isRestore(request) ? endedAt : undefined,
    };
  }
}
