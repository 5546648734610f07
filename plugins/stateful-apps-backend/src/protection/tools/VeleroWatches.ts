import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  includesNamespace,
  VeleroBackupFacts,
  VeleroInputs,
  VeleroLocationFacts,
  VeleroRun,
  VeleroScheduleFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { OptionalWatches, ToolWatchOptions } from '../../watch/OptionalWatches';
import { affectedStatefulSets } from '../../watch/store/affectedStatefulSets';
import { StoreEvent } from '../../watch/types';
import { veleroTiming } from './timing';
import { isSynced, keysOf, VeleroBackups } from './VeleroBackups';
import { VeleroRecords } from './VeleroRecords';
import { seenSnapshot, VeleroSnapshots } from './VeleroSnapshots';
import { whyUnreadable } from './whyUnreadable';

const RECORDS = ['podvolumebackups', 'datauploads'] as const;
const DETAILS = ['backups', 'backupstoragelocations', ...RECORDS] as const;

/** Watches Velero in one namespace. Without Velero, that is one list every ten minutes. */
export class VeleroWatches {
  readonly #watches: OptionalWatches;
  readonly #records = {
    podvolumebackups: this.#createRecords('podvolumebackups'),
    datauploads: this.#createRecords('datauploads'),
    // `observe` and `#loadSnapshots` reassess the apps themselves.
    volumesnapshots: new VeleroRecords(() => {}),
  };
  #cached?: VeleroBackups;
  /** The Backups whose stored snapshots were requested. */
  readonly #loaded = new Set<string>();
  /** The last result of `access`, so that only its changes reassess all apps. */
  #shown: ReturnType<VeleroWatches['access']>;

  constructor(
    private readonly namespace: string,
    private readonly options: ToolWatchOptions,
    private readonly stored: Pick<VeleroSnapshots, 'save' | 'load'>,
  ) {
    this.#watches = new OptionalWatches({
      signal: options.signal,
      optionsOf: resource => this.#optionsOf(resource),
      onStates: () => {
        const access = this.access();
        if (JSON.stringify(access) !== JSON.stringify(this.#shown))
          options.touch();
        this.#shown = access;
      },
    });
  }

  /** Starts the watches. `undefined` without Velero, or without the permission to list its Schedules. */
  access(): { unreadable?: string } | undefined {
    const stateOf = (it: ResourceName) =>
      this.#watches.stateOf(it, this.namespace);
    const schedules = stateOf('schedules');
    const { state = 'loading', isAbsent } = schedules ?? {};
    if (isAbsent || state === 'loading' || state === 'forbidden')
      return undefined;
    const unlisted = whyUnreadable(
      'read-velero',
      'schedules',
      schedules,
      this.options,
    );
    if (unlisted) return { unreadable: unlisted };
    const unreadable = DETAILS.map(it =>
      // Velero has had DataUploads only since 1.12.
      it === 'datauploads' && stateOf(it)?.isAbsent
        ? undefined
        : whyUnreadable('read-velero', it, stateOf(it), this.options),
    ).find(Boolean);
    return { unreadable };
  }

  /** What this Velero has of a namespace's PVCs. */
  of(namespace: string, claims: readonly string[]): VeleroInputs | undefined {
    const access = this.access();
    if (!access) return undefined;
    const { store } = this.options;
    const runs = [...store.all('schedules')]
      .filter(
        it =>
          it.namespace === this.namespace &&
          includesNamespace(it.scope, namespace),
      )
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(it => this.#runOf(it));
    const { unreadable } = access;
    if (unreadable) {
      const mayApply = runs.length > 0 || !this.#watches.isLive('schedules');
      return { runs, records: [], counted: [], unreadable, mayApply };
    }
    const backups = this.#backups();
    const records = claims.flatMap(name => {
      const { uid } =
        store.find('persistentvolumeclaims', name, namespace) ?? {};
      const all = Object.values(this.#records)
        .flatMap(it => it.of(namespace, name, uid))
        .flatMap(({ claim, result }) => {
          const backup = backups.get(result.backupKey);
          return backup?.outcome ? { claim, result, backup } : [];
        });
      // Of a present PVC, only the Schedules' last Backups and the newest copy matter.
      const [newest] = all
        .filter(it => it.claim.uid === uid && it.result.outcome === 'copied')
        .filter(it => it.backup.outcome === 'completed')
        .sort((a, b) => (a.backup.startedAt < b.backup.startedAt ? 1 : -1));
      return all.filter(
        it =>
          it.claim.uid !== uid ||
          it === newest ||
          runs.some(run => run.backup === it.backup),
      );
    });
    const counted = backups
      .withAllSnapshots(namespace)
      .filter(it => this.#count('podvolumebackups', it) === 0)
      .filter(it => !isSynced(it) || runs.some(run => run.backup === it));
    return { runs, records, counted };
  }

  /** Records a ready VolumeSnapshot that one of this Velero's Backups took while it ran. */
  observe(snapshot: VolumeSnapshotFacts): void {
    const { namespace = '', claim: name = '', className } = snapshot;
    const backup = this.#backups().get(
      `${this.namespace}/${snapshot.veleroBackup}`,
    );
    const claim = this.options.store.find(
      'persistentvolumeclaims',
      name,
      namespace,
    );
    if (!snapshot.isReady || !claim || !backup?.takesSnapshots) return;
    const at = Date.parse(snapshot.creationTimestamp ?? '');
    const isOfBackup =
      includesNamespace(backup.scope, namespace) &&
      at >= Date.parse(backup.startedAt) &&
      !(at > Date.parse(backup.completedAt ?? '')) &&
      !(at < Date.parse(claim.creationTimestamp ?? ''));
    if (!isOfBackup) return;
    const seen = seenSnapshot(
      backup.uid,
      { uid: claim.uid, namespace, name },
      className,
    );
    this.#records.volumesnapshots.put(seen);
    this.stored.save(seen, backup);
    if (backup.outcome) this.options.touch();
  }

  /** Resolves once the watches have ended. */
  ended(): Promise<unknown> {
    return this.#watches.ended();
  }

  #runOf(schedule: VeleroScheduleFacts): VeleroRun {
    const all = this.#backups().of(schedule);
    const last = all.find(it => it.outcome);
    const backup = all.find(it => it.outcome === 'completed');
    const location =
      backup &&
      this.options.store.find(
        'backupstoragelocations',
        backup.location,
        this.namespace,
      );
    return {
      schedule,
      failed: last?.outcome === 'failed' ? last : undefined,
      timing: veleroTiming(schedule, all),
      backup,
      uploads: this.#count('datauploads', backup),
      snapshots: this.#count('volumesnapshots', backup),
      location,
      serviceNamespace: location && this.#serviceNamespaceOf(location),
    };
  }

  /** The namespace of the Service that a location's URL names, if it names one. */
  #serviceNamespaceOf({ host }: VeleroLocationFacts): string | undefined {
    if (!host || host.startsWith('[')) return undefined;
    const labels = host.split('.');
    if (labels.indexOf('svc') > 1) return labels[labels.indexOf('svc') - 1];
    const [name, namespace = this.namespace] = labels;
    const isService =
      labels.length <= 2 &&
      (namespace === this.namespace ||
        this.options.store.find('services', name, namespace));
    return isService ? namespace : undefined;
  }

  #count(
    resource: 'volumesnapshots' | (typeof RECORDS)[number],
    backup: VeleroBackupFacts | undefined,
  ): number {
    return (backup ? keysOf(backup) : []).reduce(
      (sum, key) => sum + this.#records[resource].count(key),
      0,
    );
  }

  #backups(): VeleroBackups {
    if (this.#cached) return this.#cached;
    const all = [...this.options.store.all('backups')];
    this.#cached = new VeleroBackups(
      all.filter(it => it.namespace === this.namespace),
    );
    this.#loadSnapshots(this.#cached.all);
    return this.#cached;
  }

  /** An earlier start, or another backend replica, may have seen a finished Backup's snapshots. */
  async #loadSnapshots(backups: VeleroBackupFacts[]): Promise<void> {
    const uids = backups
      .filter(it => it.outcome && it.csiSnapshots.attempted > 0)
      .map(it => it.uid)
      .filter(it => !this.#loaded.has(it));
    if (uids.length === 0) return;
    for (const uid of uids) this.#loaded.add(uid);
    const found = await this.stored.load(uids);
    if (!found) for (const uid of uids) this.#loaded.delete(uid);
    for (const it of found ?? []) this.#records.volumesnapshots.put(it);
    if (found?.length) this.options.touch();
  }

  #forgetSnapshots(): void {
    const exists = (uid: string) => !!this.options.store.get('backups', uid);
    for (const uid of this.#loaded) if (!exists(uid)) this.#loaded.delete(uid);
    this.#records.volumesnapshots.retain({
      has: key => exists(key.split(' ')[0]),
    });
  }

  #createRecords(resource: (typeof RECORDS)[number]): VeleroRecords {
    return new VeleroRecords(record => {
      // The end of the first list, or of the record's Backup, reassesses its apps.
      if (!this.#watches.isLive(resource)) return;
      const backup = this.#backups().get(record.result.backupKey);
      if (!backup?.outcome) return;
      const { store, touch } = this.options;
      // The number of records decides what is known of other PVCs.
      touch(
        resource === 'podvolumebackups'
          ? affectedStatefulSets(store, resource, { ...backup, ...record })
          : affectedStatefulSets(store, 'backups', backup),
      );
    });
  }

  #optionsOf(resource: ResourceName) {
    const shared = this.options.optionsOf(resource);
    const options = {
      ...shared,
      namespaces: [this.namespace],
      isLimited: true,
    };
    if (resource !== 'podvolumebackups' && resource !== 'datauploads')
      return {
        ...options,
        apply: (event: StoreEvent) => {
          shared.apply(event);
          if (resource !== 'backups') return;
          this.#cached = undefined;
          if (event.type !== 'upsert') this.#forgetSnapshots();
        },
      };
    const records = this.#records[resource];
    return {
      ...options,
      selectors: { labelSelector: 'velero.io/pvc-uid' },
      apply: (event: StoreEvent) => {
        if (event.type === 'delete') records.remove(event.uid);
        else if (event.type === 'retain') records.retain(event.uids);
        else if ('result' in event.facts) records.put(event.facts);
      },
    };
  }
}
