import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  LostAppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import {
  describeRemoteSets,
  isUnreachable,
} from '@stateful-apps/engine/status';
import { BackupRepository } from '../consulBackups/types';
import { AppStore } from '../status/AppStore';
import { FleetController } from '../status/FleetController';
import { RemoteSnapshots } from '../status/RemoteSnapshots';
import { DeletedApps } from './DeletedApps';
import { KnownApp, KnownApps } from './KnownApps';
import { ownersOfContent } from './retainedRemains';

/** Each app costs two queries, and pages poll. */
export const MAX_LOST = 50;

type MayRead = (app: AppResource) => boolean;

/**
 * Describes the apps of clusters that are no longer listed or do not answer,
 * with the copies that are stored elsewhere. Such an app may still run.
 */
export class LostApps {
  constructor(
    private readonly options: {
      known: Pick<KnownApps, 'all'>;
      deleted: Pick<DeletedApps, 'backupsOf'>;
      store: Pick<AppStore, 'get'>;
      clusters: Pick<FleetController, 'status' | 'statuses'>;
      remoteSnapshots: Pick<RemoteSnapshots, 'has' | 'of'>;
      /** Absent if backups are disabled. */
      backups?: Pick<BackupRepository, 'listAll'>;
    },
  ) {}

  /** The apps of lost clusters, before any permission check. */
  all(): KnownApp[] {
    const { known, clusters } = this.options;
    const statuses = clusters.statuses();
    const listed = new Set(statuses.map(it => it.name));
    const troubled = new Set(
      statuses.filter(it => it.state !== 'live').map(it => it.name),
    );
    return known.all().filter(({ ref, unlistedAt }) => {
      if (!listed.has(ref.cluster)) return unlistedAt !== undefined;
      if (!troubled.has(ref.cluster)) return false;
      const status = clusters.status(ref.cluster, ref.namespace);
      return status !== undefined && isUnreachable(status);
    });
  }

  /** Those of `all` that no list shows otherwise, as an app or as a deleted one. */
  hidden(): KnownApp[] {
    const { store } = this.options;
    return this.all().filter(it => !it.deletedAt && !store.get(it.ref));
  }

  /** Describes up to `MAX_LOST` of the apps that have a copy outside their cluster, or may have one. */
  async withCopies(
    apps: KnownApp[],
    mayRead: MayRead,
    credentials: BackstageCredentials,
  ): Promise<LostAppView[]> {
    const views = await Promise.all(
      (await this.#likeliest(apps)).map(it =>
        this.describe(it, mayRead, credentials),
      ),
    );
    return views.filter(
      it => it.retained || it.backups.length + it.unknown.length > 0,
    );
  }

  async describe(
    app: KnownApp,
    mayRead: MayRead,
    credentials: BackstageCredentials,
  ): Promise<LostAppView> {
    const { clusters, deleted, remoteSnapshots } = this.options;
    const { ref } = app;
    const unknown: LostAppView['unknown'] = [];
    const orUnknown = <T>(key: (typeof unknown)[0], list: Promise<T[]>) =>
      list.catch((): T[] => {
        unknown.push(key);
        return [];
      });
    const [snapshots, backups] = await Promise.all([
      orUnknown('remoteSnapshots', remoteSnapshots.of(ref)),
      orUnknown('backups', deleted.backupsOf(app, credentials)),
    ]);
    return {
      ref,
      reason: clusters.status(ref.cluster) ? 'unreachable' : 'unlisted',
      ...describeRemoteSets(
        snapshots.filter(({ content, owners }) =>
          mayRead({ ref, owners: ownersOfContent(content, app, owners) }),
        ),
      ),
      backups,
      unknown,
    };
  }

  /** Most apps of a large cluster have no copy, and must not crowd out those that have. */
  async #likeliest(apps: KnownApp[]): Promise<KnownApp[]> {
    if (apps.length <= MAX_LOST) return apps;
    const { backups, remoteSnapshots } = this.options;
    const all = (await backups?.listAll().catch(() => [])) ?? [];
    const backedUp = new Set(all.map(it => stringifyAppRef(it.app)));
    return apps
      .filter(
        ({ ref }) =>
          remoteSnapshots.has(ref) || backedUp.has(stringifyAppRef(ref)),
      )
      .slice(0, MAX_LOST);
  }
}
