import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { detailsOf } from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { AccessControl } from '../auth/AccessControl';
import { AppOwners } from '../auth/owners';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { LostApps } from '../deletedApps/LostApps';
import { Clock, isoTime } from '../lib/clock';
import { AppRecord, AppStore } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { FleetWatcher } from '../watch/types';
import { AppEntities } from './AppEntities';
import { EntityPolls } from './EntityPolls';
import {
  progressOf,
  readEntity,
  selectForEntity,
  selectKnown,
} from './entitySelection';
import {
  countFacets,
  matchesFacets,
  matchesQuery,
  pageOfRows,
  visibleClusters,
} from './query';
import { ListAppsRequest } from './requests';

/** Lists the apps of the fleet, or of one entity. */
export class AppLister {
  readonly #polls: EntityPolls<Entity>;

  constructor(
    private readonly options: {
      store: AppStore;
      clusters: ClusterDirectory;
      fleet: Pick<FleetWatcher, 'clusters'>;
      entities: AppEntities;
      deleted?: DeletedApps;
      lost?: LostApps;
      catalog: CatalogService;
      clock: Clock;
      owners: AppOwners;
      control: AccessControl;
    },
  ) {
    this.#polls = new EntityPolls(options.clock);
  }

  list(
    request: ListAppsRequest,
    credentials: BackstageCredentials,
  ): Promise<AppListView> {
    const { entityRef } = request;
    if (!entityRef) return this.#list(request, credentials);
    return this.#polls.serve(
      entityRef,
      credentials,
      () => readEntity(this.options.catalog, credentials, entityRef),
      entity => this.#list(request, credentials, entity),
    );
  }

  async #list(
    request: ListAppsRequest,
    credentials: BackstageCredentials,
    entity?: Entity,
  ): Promise<AppListView> {
    const { store, clock, control, entities } = this.options;
    const past = this.options.deleted;
    const { readable = () => true, couldRead = () => true, mayKnow } = request;
    const all = [...store.records()];
    // Taken first, because the rows lack changes made during the catalog calls.
    const { revision } = store;
    const directory = this.options.clusters;
    const ofEach = directory
      .statuses()
      .map(({ name }) => ({ name, ...progressOf(directory, name) }));
    const asked = ofEach.filter(it => request.clusters?.includes(it.name));
    const relevant = asked.length > 0 ? asked : ofEach;
    const ofAsked =
      relevant.length === 0
        ? progressOf(directory)
        : {
            asOf: relevant.map(it => it.asOf).sort()[0],
            isLoading: relevant.some(it => it.isLoading),
          };
    const clusters = visibleClusters(directory, mayKnow);
    // Bare pods are not apps, so callers with limited access do not see them.
    const fleet = (mayKnow?.() ?? true) ? this.options.fleet : undefined;
    const isListed =
      (ofEach.length > 0 || !ofAsked.isLoading) &&
      clusters.problems.length === 0;
    const among = {
      all,
      readableOf: async (found: AppRecord[]) => {
        // The decision can be older than the app.
        await this.options.owners.load(found);
        return found.filter(readable);
      },
      couldRead,
      visibleClusters: clusters.statuses.map(it => it.name),
      fleet,
      progress: ofEach,
      ...(isListed && { clusters: clusters.statuses }),
    };
    const {
      records,
      problems,
      progress = ofAsked,
      deleted,
    } = entity
      ? await selectForEntity(entity, { ...among, deleted: past?.readable() })
      : { records: all.filter(readable), problems: [] };
    const now = clock.now();
    const usesOwners = request.mine || request.owners || request.search;
    if (usesOwners) await this.options.owners.load(records);
    const claims = request.mine && (await control.ownerClaims(credentials));
    const searched = request.search
      ? await entities.of(records, credentials)
      : [];
    const matching = records.filter((it, index) => {
      const owners = usesOwners ? this.options.owners.of(it) : [];
      return (
        (!claims || owners.some(owner => claims.includes(owner))) &&
        matchesQuery(it, request, now, owners, searched[index])
      );
    });
    const summaries = matching.map(({ summary }) => summary);
    const rows = matching.filter(it => matchesFacets(it.summary, request));
    const { page, nextCursor } = pageOfRows(rows, request);
    const [entityRefs] = await Promise.all([
      entities.of(page, credentials, entity && stringifyEntityRef(entity)),
      usesOwners || this.options.owners.load(page),
    ]);
    const owners = page.map(it => [...new Set(this.options.owners.of(it))]);
    const gone = deleted ?? (await past?.recent(request, claims));
    const allProblems = [
      ...clusters.problems,
      ...problems,
      ...(request.mine || request.owners
        ? this.options.owners.problemsOf(records)
        : []),
    ];
    return {
      items: page.map(({ summary, view }, index) => ({
        ...summary,
        ...((request.details || entity) && { details: detailsOf(view) }),
        entityRefs: entityRefs[index].length ? entityRefs[index] : undefined,
        owners: owners[index].length ? owners[index] : undefined,
      })),
      ...(nextCursor && { nextCursor }),
      total: rows.length,
      ...countFacets(summaries, request),
      clusters: clusters.statuses,
      revision,
      asOf: progress.asOf,
      ...(progress.isLoading && { loading: true }),
      sentAt: isoTime(clock),
      ...(allProblems.length > 0 && { problems: allProblems }),
      ...(await past?.describeAll(gone, credentials)),
      ...(await this.#lost(entity, couldRead, credentials)),
    };
  }

  async #lost(
    entity: Entity | undefined,
    couldRead: (app: AppResource) => boolean,
    credentials: BackstageCredentials,
  ): Promise<Pick<AppListView, 'lost'>> {
    const { lost } = this.options;
    if (!entity || !lost) return {};
    const apps = selectKnown(entity, lost.hidden(), couldRead);
    const views = await lost.withCopies(apps, couldRead, credentials);
    return views.length > 0 ? { lost: views } : {};
  }
}
