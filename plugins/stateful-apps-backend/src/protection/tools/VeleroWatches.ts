import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  includesNamespace,
  VeleroBackupFacts,
  VeleroInputs,
  VeleroLocationFacts,
  VeleroRun,
  VeleroScheduleFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { createHash } from 'node:crypto';
import { OptionalWatches, ToolWatchOptions } from '../../watch/OptionalWatches';
import { affectedStatefulSets } from '../../watch/store/affectedStatefulSets';
import { StoreEvent } from '../../watch/types';
import { dueAfter } from './dueAfter';
import { VeleroRecords } from './VeleroRecords';
import { whyUnreadable } from './whyUnreadable';

const RECORDS = ['podvolumebackups', 'datauploads'] as const;
const DETAILS = ['backups', 'backupstoragelocations', ...RECORDS] as const;

/** A name as Velero writes it into a label. */
function asLabel(name: string): string {
  if (name.length <= 63) return name;
  const hash = createHash('sha256').update(name).digest('hex');
  return name.slice(0, 57) + hash.slice(0, 6);
}

const keysOf = ({ uid, namespace, name }: VeleroBackupFacts) => [
  uid,
  `${namespace}/${asLabel(name)}`,
];

/** The finished Backups by the keys that records use, and by Schedule, newest first. */
interface Backups {
  byKey: Map<string, VeleroBackupFacts>;
  bySchedule: Map<string | undefined, VeleroBackupFacts[]>;
}

/** Watches Velero in one namespace. Without Velero, that is one list every ten minutes. */
export class VeleroWatches {
  readonly #watches: OptionalWatches;
  readonly #records = {
    podvolumebackups: this.#createRecords('podvolumebackups'),
    datauploads: this.#createRecords('datauploads'),
  };
  #backups?: Backups;
  /** The last result of `access`, so that only its changes reassess all apps. */
  #shown: ReturnType<VeleroWatches['access']>;

  constructor(
    private readonly namespace: string,
    private readonly options: ToolWatchOptions,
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
    const unlisted = whyUnreadable('schedules', schedules, this.options);
    if (unlisted) return { unreadable: unlisted };
    const unreadable = DETAILS.map(it =>
      // Velero has had DataUploads only since 1.12.
      it === 'datauploads' && stateOf(it)?.isAbsent
        ? undefined
        : whyUnreadable(it, stateOf(it), this.options),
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
      return { runs, records: [], unreadable, mayApply };
    }
    const { byKey } = this.#finished();
    const records = claims.flatMap(name => {
      const { uid } =
        store.find('persistentvolumeclaims', name, namespace) ?? {};
      const all = RECORDS.flatMap(it =>
        this.#records[it].of(namespace, name, uid),
      ).flatMap(({ claim, result }) => {
        const backup = byKey.get(result.backupKey);
        return backup ? { claim, result, backup } : [];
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
    return { runs, records };
  }

  /** Resolves once the watches have ended. */
  ended(): Promise<unknown> {
    return this.#watches.ended();
  }

  #runOf(schedule: VeleroScheduleFacts): VeleroRun {
    const all = this.#finished().bySchedule.get(asLabel(schedule.name)) ?? [];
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
      hasFailed: all[0]?.outcome === 'failed',
      dueAt: dueAfter(
        schedule.cron,
        all[0]?.startedAt ?? schedule.creationTimestamp,
      ),
      backup,
      uploads: (backup ? keysOf(backup) : []).reduce(
        (sum, key) => sum + this.#records.datauploads.count(key),
        0,
      ),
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

  #finished(): Backups {
    if (this.#backups) return this.#backups;
    const backups: Backups = { byKey: new Map(), bySchedule: new Map() };
    const finished = [...this.options.store.all('backups')]
      .filter(it => it.outcome && it.namespace === this.namespace)
      .map(backup => ({ backup, at: Date.parse(backup.startedAt) }))
      .sort((a, b) => b.at - a.at || (a.backup.name < b.backup.name ? 1 : -1));
    for (const { backup } of finished) {
      for (const key of keysOf(backup)) backups.byKey.set(key, backup);
      const own = backups.bySchedule.get(backup.schedule);
      if (own) own.push(backup);
      else backups.bySchedule.set(backup.schedule, [backup]);
    }
    this.#backups = backups;
    return backups;
  }

  #createRecords(resource: (typeof RECORDS)[number]): VeleroRecords {
    return new VeleroRecords(record => {
      // The end of the first list, or of the record's Backup, reassesses its apps.
      if (!this.#watches.isLive(resource)) return;
      const backup = this.#finished().byKey.get(record.result.backupKey);
      if (!backup) return;
      const { store, touch } = this.options;
      // The number of uploads decides whether the skips of other PVCs are proven.
      touch(
        resource === 'datauploads'
          ? affectedStatefulSets(store, 'backups', backup)
          : affectedStatefulSets(store, resource, { ...backup, ...record }),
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
          if (resource === 'backups') this.#backups = undefined;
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
