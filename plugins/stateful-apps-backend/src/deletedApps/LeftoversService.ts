import {
  AppRef,
  LeftoverClaimsView,
  LostAppView,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  cleanText,
  RetainedSnapshot,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { commonOwnership } from '@stateful-apps/engine/create';
import { describeDeletedSet } from '@stateful-apps/engine/status';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { AppOwners } from '../auth/owners';
import { OwnerRecord, SnapshotOwners } from '../auth/SnapshotOwners';
import { contentKeys, recordKey } from '../status/snapshotRecords';
import { Clock } from '../lib/clock';
import { CallOptions } from '../lib/http';
import {
  findUnclaimed,
  UnclaimedGroup,
  unclaimedKeys,
} from '../status/unclaimed';
import { retainedIn } from '../watch/imports';
import { listClaimUsers } from '../watch/listClaimUsers';
import { ClusterWatcher, FleetWatcher } from '../watch/types';
import { DeletedApps } from './DeletedApps';
import { LostApps, MAX_LOST } from './LostApps';
import { retainedRemains } from './retainedRemains';

/** Each namespace costs a list of all its pods. */
const MAX_NAMESPACES = 20;
const CACHE_MS = 15_000;
const MAX_MESSAGE_LENGTH = 300;

type Filter = Partial<AppRef>;
type Group = UnclaimedGroup & { retained?: RetainedSnapshot[] };
type Matcher = Awaited<ReturnType<AppAuthorizer['matcher']>>;

const isSelected = (filter: Filter, { cluster, namespace, name }: AppRef) =>
  cluster === (filter.cluster ?? cluster) &&
  namespace === (filter.namespace ?? namespace) &&
  name === (filter.name ?? name);

/** PVCs of one deleted app. */
export interface LeftoverClaims {
  ref: AppRef;
  claims: ClaimFacts[];
  /** Absent if the caller may not read these PVCs. */
  owners?: () => Promise<string[]>;
}

/** Lists the PVCs, VolumeSnapshots and retained contents of deleted StatefulSets to callers who could read those apps. */
export class LeftoversService {
  readonly #mounted = new Map<
    string,
    { at: number; claims: Promise<Set<string>> }
  >();

  constructor(
    private readonly options: {
      authorizer: AppAuthorizer;
      owners: AppOwners;
      fleet: Pick<FleetWatcher, 'clusters'>;
      snapshotOwners: Pick<SnapshotOwners, 'recordsIn'>;
      deleted?: DeletedApps;
      lost?: LostApps;
      gateway: Gateway;
      clock: Clock;
    },
  ) {}

  async list(
    filter: Filter,
    { credentials }: CallOptions,
    mayRead: Matcher,
  ): Promise<LeftoverClaimsView> {
    const { fleet } = this.options;
    const view: LeftoverClaimsView = { items: [], problems: [] };
    const problems = new Set<string>();
    const namespaces = new Set<string>();
    for (const [cluster, { watcher }] of fleet.clusters()) {
      if (!watcher || cluster !== (filter.cluster ?? cluster)) continue;
      watcher.watchSnapshots();
      const { groups, records } = await this.#groups(watcher, filter, mayRead);
      for (const group of groups) {
        const { namespace, name, retained = [] } = group;
        const ref = { cluster, namespace, name };
        const isOwn = (it: { uid: string }) =>
          mayRead({
            ref,
            owners: records.get(recordKey(watcher.store, it))?.owners ?? [],
          });
        const snapshots = group.snapshots.filter(isOwn);
        const readable = await this.#readable(ref, group, mayRead, isOwn);
        const copies = snapshots.length + retained.length;
        if (readable.length + copies === 0) continue;
        if (namespaces.add(`${cluster}/${namespace}`).size > MAX_NAMESPACES) {
          problems.add(
            `Only ${MAX_NAMESPACES} namespaces were checked. Filter by namespace to see the others.`,
          );
          break;
        }
        try {
          requireLive(watcher, namespace);
          const claims = await this.#unmounted(ref, readable);
          if (claims.length + copies === 0) continue;
          view.items.push(
            describeDeletedSet(
              ref,
              claims,
              volume => watcher.store.find('persistentvolumes', volume),
              snapshots,
              retained,
            ),
          );
        } catch (error) {
          const why = cleanText((error as Error).message, MAX_MESSAGE_LENGTH);
          problems.add(`${cluster}/${namespace} was not checked: ${why}`);
        }
      }
    }
    const deleted = await this.#deleted(filter, mayRead, credentials);
    // Without a list of PVCs, the loop above finds no group to report a problem for.
    if (deleted?.unknown.includes('claims') && problems.size === 0)
      problems.add(
        `${filter.cluster}/${filter.namespace} was not checked: its persistentvolumeclaims are not current.`,
      );
    const lost = await this.#lost(filter, mayRead, credentials);
    if (lost.length === MAX_LOST)
      problems.add(
        `Only ${MAX_LOST} apps of lost clusters are listed. Filter by namespace to see the others.`,
      );
    return {
      ...view,
      problems: [...problems],
      ...(deleted && { deleted }),
      ...(lost.length > 0 && { lost }),
    };
  }

  /** An app's own page also says that it has no copy. */
  async #lost(
    filter: Filter,
    mayRead: Matcher,
    credentials: CallOptions['credentials'],
  ): Promise<LostAppView[]> {
    const { lost } = this.options;
    if (!lost) return [];
    const apps = lost
      .all()
      .filter(({ ref }) => isSelected(filter, ref))
      .filter(({ ref, last }) => mayRead({ ref, owners: last.owners }));
    return filter.cluster && filter.namespace && filter.name
      ? Promise.all(apps.map(it => lost.describe(it, mayRead, credentials)))
      : lost.withCopies(apps, mayRead, credentials);
  }

  /** The deleted apps of a cluster, each with the retained snapshots that the caller may see. */
  async #groups(
    watcher: ClusterWatcher,
    filter: Filter,
    mayRead: Matcher,
  ): Promise<{ groups: Group[]; records: ReadonlyMap<string, OwnerRecord> }> {
    const { store, cluster } = watcher;
    const { deleted, snapshotOwners } = this.options;
    const known = deleted?.readable() ?? [];
    const missing = (
      await Promise.all(
        known
          .filter(it => isSelected({ ...filter, cluster }, it.ref))
          .map(it => deleted!.missingOf(it)),
      )
    ).flat();
    const namespaces = new Set(
      [...store.all('volumesnapshotcontents')]
        .filter(it => it.isRetained)
        .concat(missing.map(it => it.content))
        .map(it => it.snapshot.namespace),
    );
    const checked = [...namespaces].filter(
      it => it === (filter.namespace ?? it) && watcher.knowsSnapshots(it),
    );
    const records = await snapshotOwners.recordsIn({ ...filter, cluster }, [
      ...unclaimedKeys(store, filter.namespace),
      ...[...checked.flatMap(it => retainedIn(store, it)), ...missing].flatMap(
        contentKeys,
      ),
    ]);
    const groups: Group[] = findUnclaimed(store, filter, records);
    const found = checked.flatMap(namespace =>
      retainedRemains(
        store,
        { cluster, namespace },
        {
          known,
          records,
          mayRead,
          missing: missing.filter(
            it => it.content.snapshot.namespace === namespace,
          ),
        },
      ),
    );
    for (const { ref, snapshots: retained } of found) {
      const { namespace, name } = ref;
      if (
        name !== (filter.name ?? name) ||
        store.find('statefulsets', name, namespace)
      )
        continue;
      const group = groups.find(
        it => it.namespace === namespace && it.name === name,
      );
      if (group) group.retained = retained;
      else
        groups.push({ namespace, name, claims: [], snapshots: [], retained });
    }
    return { groups, records };
  }

  async #deleted(
    { cluster, namespace, name }: Filter,
    mayRead: Matcher,
    credentials: CallOptions['credentials'],
  ): Promise<LeftoverClaimsView['deleted']> {
    const { deleted } = this.options;
    const app = deleted
      ?.readable(mayRead)
      .find(
        ({ ref }) =>
          ref.cluster === cluster &&
          ref.namespace === namespace &&
          ref.name === name,
      );
    return app && deleted?.describe(app, credentials);
  }

  /** The PVCs of a cluster's deleted apps, from memory. A pod that the watch leaves out may still mount them. */
  async claimsIn(
    cluster: string,
    { credentials }: CallOptions,
  ): Promise<LeftoverClaims[]> {
    const { fleet, authorizer, snapshotOwners } = this.options;
    const watcher = fleet.clusters().get(cluster)?.watcher;
    if (!watcher || findUnclaimed(watcher.store, {}).length === 0) return [];
    const mayRead = await authorizer.matcher(
      statefulAppsAppReadPermission,
      credentials,
    );
    // Forecasts work without the database. PVCs that only it gives an owner then count as hidden.
    const records = await snapshotOwners
      .recordsIn({ cluster }, unclaimedKeys(watcher.store))
      .catch(() => undefined);
    const recorded = ({ uid }: { uid: string }) =>
      records?.get(uid)?.owners ?? [];
    const found: LeftoverClaims[] = [];
    for (const group of findUnclaimed(watcher.store, {}, records)) {
      const ref = { cluster, namespace: group.namespace, name: group.name };
      const claims = await this.#readable(ref, group, mayRead, it =>
        mayRead({ ref, owners: recorded(it) }),
      );
      const owners = async () => [
        ...(await this.#ownersOf(ref, claims)),
        ...claims.flatMap(recorded),
      ];
      const hidden = group.claims.filter(it => !claims.includes(it));
      found.push({ ref, claims, owners }, { ref, claims: hidden });
    }
    return found.filter(it => it.claims.length > 0);
  }

  async #readable(
    ref: AppRef,
    { claims }: UnclaimedGroup,
    mayRead: Matcher,
    isOwn: (claim: ClaimFacts) => boolean,
  ): Promise<ClaimFacts[]> {
    return claims.length === 0 ||
      mayRead({ ref, owners: [] }) ||
      mayRead({ ref, owners: await this.#ownersOf(ref, claims) })
      ? claims
      : claims.filter(isOwn);
  }

  #ownersOf(ref: AppRef, claims: ClaimFacts[]): Promise<string[]> {
    const ownership = commonOwnership(claims.map(metadata => ({ metadata })));
    const [oldest] = claims.map(it => it.creationTimestamp).sort();
    return this.options.owners.ofLeftovers(ref, ownership, oldest);
  }

  async #unmounted(ref: AppRef, claims: ClaimFacts[]): Promise<ClaimFacts[]> {
    if (claims.length === 0) return [];
    const mounted = await this.#mountedIn(ref);
    return claims.filter(it => !mounted.has(it.name));
  }

  #mountedIn(ref: AppRef): Promise<Set<string>> {
    const { gateway, clock } = this.options;
    const now = clock.elapsed();
    for (const [key, { at }] of this.#mounted) {
      if (now - at >= CACHE_MS) this.#mounted.delete(key);
    }
    const key = `${ref.cluster}/${ref.namespace}`;
    const entry = this.#mounted.get(key) ?? {
      at: now,
      claims: listClaimUsers(gateway, ref).then(
        users => new Set(users.map(({ claim }) => claim)),
      ),
    };
    this.#mounted.set(key, entry);
    return entry.claims;
  }
}

/** A StatefulSet that merely cannot be read must not count as deleted. */
function requireLive(watcher: ClusterWatcher, namespace: string): void {
  const unread = watcher
    .freshness({ namespace })
    .find(
      ({ resource, state }) =>
        ['statefulsets', 'persistentvolumeclaims'].includes(resource) &&
        state !== 'live',
    );
  if (unread) throw new Error(`its ${unread.resource} are not current.`);
}
