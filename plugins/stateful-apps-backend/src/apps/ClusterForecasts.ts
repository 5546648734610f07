import {
  InputError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  AppForecast,
  AppView,
  ClusterForecastRequest,
  ClusterForecastView,
  IdentityView,
  NodeQuestion,
  NodeSummary,
  NodesView,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  hasUnlocatedData,
  impactOf,
  NodeFacts,
  worstImpact,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  countOutcomes,
  decideGate,
  describeCoverage,
  describeUnaffected,
  forecast,
  forecastSortKey,
  isRecovering,
  parseAcceptance,
  selectNodes,
  worseOutcome,
} from '@stateful-apps/engine/forecast';
import { isReturning } from '@stateful-apps/engine/status';
import { z } from 'zod';
import { AppOwners } from '../auth/owners';
import { LeftoversService } from '../deletedApps/LeftoversService';
import { systemClock } from '../lib/clock';
import { CallOptions } from '../lib/http';
import { nextTurn } from '../lib/nextTurn';
import { AppLookup } from '../status/AppLookup';
import { AppRecord, AppStore } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { ClusterStore, ClusterWatcher, FleetWatcher } from '../watch/types';
import { DrainCache } from './DrainCache';
import { forecastDeletedApp } from './forecastDeletedApp';
import { decodeCursor, encodeCursor } from '../lib/cursor';
import { ClusterRequest } from './requests';

/** The longest time between two turns of the event loop, apart from one app's forecast. */
const SLICE_MS = 8;

async function inSlices<T>(
  items: readonly T[],
  visit: (item: T) => void,
): Promise<void> {
  let since = systemClock.elapsed();
  for (const item of items) {
    visit(item);
    if (systemClock.elapsed() - since < SLICE_MS) continue;
    await nextTurn();
    since = systemClock.elapsed();
  }
}

/** Only these scenarios destroy the data of a PVC that no pod mounts. */
function destroysDisks({ type }: NodeQuestion): boolean {
  return type === 'lose-node' || type === 'replace-nodes';
}

/** A leftover PVC, a replica without a scheduled pod, or a volume whose node is unknown can still have data on the nodes. */
function isElsewhere(
  { statefulSet, view }: AppRecord,
  objects: ClusterStore,
  nodes: ReadonlySet<string>,
  question: NodeQuestion,
): boolean {
  const pods = objects.podsOf(statefulSet.uid);
  return (
    (view.leftoverClaims.length === 0 || !destroysDisks(question)) &&
    pods.length >= Math.max(statefulSet.replicas, 1) &&
    !view.identities.some(hasUnlocatedData) &&
    pods.every(it => it.nodeName && !nodes.has(it.nodeName))
  );
}

function conditionOf({
  ready,
  unschedulable,
}: NodeFacts): NodeSummary['condition'] {
  if (ready !== 'True') return 'NotReady';
  return unschedulable ? 'SchedulingDisabled' : undefined;
}

function roleOf({
  member,
  health,
  appRole,
}: Partial<IdentityView> = {}): NodeSummary['replicas'][number]['role'] {
  if (appRole?.isPrimary) return 'primary';
  return (member?.raft ?? health?.role) === 'leader' ? 'leader' : undefined;
}

interface Row {
  app: Omit<AppForecast, 'owners'>;
  /** For a blocked drain: the forecast if no PDB held it. */
  unblocked?: Pick<AppForecast, 'impact' | 'sentence'>;
  /** Absent for a deleted app. */
  record?: AppRecord;
  owners: () => Promise<string[]> | string[];
}

/** Answers questions about a cluster's nodes from memory, with the forecast of each app. */
export class ClusterForecasts {
  readonly #drains: DrainCache;

  constructor(
    private readonly options: {
      store: AppStore;
      clusters: ClusterDirectory;
      fleet: Pick<FleetWatcher, 'clusters'>;
      apps: AppLookup;
      owners: AppOwners;
      leftovers: LeftoversService;
    },
  ) {
    this.#drains = new DrainCache(options.apps);
  }

  async forecast(
    request: ClusterForecastRequest & ClusterRequest,
    caller: CallOptions,
  ): Promise<ClusterForecastView> {
    const {
      cluster,
      readable,
      mayKnow,
      limit = 50,
      cursor,
      accept = [],
      ...question
    } = request;
    const invalid = accept.find(it => !parseAcceptance(it));
    if (invalid !== undefined)
      throw new InputError(
        `accept: ${JSON.stringify(invalid)} is invalid. Write it as the finding begins, such as shop/cache=data-lost, shop/web=down or shop/db=unhealthy.`,
      );
    const [after] = cursor ? decodeCursor(z.tuple([z.string()]), cursor) : [''];
    const { rows, hasHidden } = await this.#deleted(cluster, question, caller);
    const { records, watcher, hasNodes, atBest, ...coverage } = this.#open(
      request,
      hasHidden,
    );
    const objects = watcher.store;
    const { names, error } = selectNodes([...objects.all('nodes')], question);
    if (error && hasNodes) throw new InputError(error);

    const { owners } = this.options;
    await inSlices(records, record => {
      const { id, state } = record.summary;
      const answer =
        atBest === 'unaffected' && isElsewhere(record, objects, names, question)
          ? {
              outcome: atBest,
              impact: impactOf(atBest),
              sentence: describeUnaffected(record.view.ref.name, question),
            }
          : this.#forecastApp(record, question);
      rows.push({
        app: { id, state, ...answer },
        unblocked:
          answer.impact.isBlocked &&
          this.#forecastApp(record, question, { disruptionBudgets: [] }),
        record,
        owners: () => owners.of(record),
      });
    });

    const rest = rows
      .map(row => ({ ...row, key: forecastSortKey(row.app) }))
      .filter(it => it.key > after)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
    const page = rest.slice(0, limit);
    await owners.load(page.map(it => it.record));
    return {
      ...countOutcomes(
        rows.map(it => it.app),
        atBest,
      ),
      ...coverage,
      gate: decideGate(
        rows.map(({ app, unblocked, record: { view } = {} }) => ({
          ...app,
          unblocked,
          state: view?.verdict.escalatedFrom?.state ?? app.state,
          status: view?.verdict.sentence ?? '',
          mayRecover: view ? this.#mayRecover(view) : false,
          isWaiting: view?.identities.some(it => it.wait),
          hasReturningPod: view?.identities.some(isReturning),
        })),
        accept,
        { ...coverage, isOutdated: atBest === 'unknown' },
      ),
      items: await Promise.all(
        page.map(async row => ({
          ...row.app,
          owners: [...new Set(await row.owners())],
        })),
      ),
      ...(rest.length > limit && {
        nextCursor: encodeCursor([page[limit - 1].key]),
      }),
    };
  }

  async listNodes(request: ClusterRequest): Promise<NodesView> {
    const { records, watcher, hasNodes, atBest, ...coverage } =
      this.#open(request);
    const objects = watcher.store;
    const nodes = new Map<string, NodeSummary>();
    const summaryOf = (name: string): NodeSummary => {
      const facts = objects.find('nodes', name);
      const node = nodes.get(name) ?? {
        name,
        zone: facts?.zone,
        condition: facts && conditionOf(facts),
        replicas: [],
        drain: atBest,
        impact: impactOf(atBest),
      };
      nodes.set(name, node);
      return node;
    };
    // A caller with limited access sees only the nodes that the pages of their apps name.
    if (request.mayKnow?.() ?? true)
      for (const { name } of objects.all('nodes')) summaryOf(name);

    await inSlices(records, record => {
      const { view, summary } = record;
      for (const step of this.#drains.drainsOf(record, watcher)) {
        const node = summaryOf(step.node);
        node.drain = worseOutcome(node.drain, step.outcome);
        node.impact = worstImpact([node.impact, step.impact]);
        for (const name of step.identities)
          node.replicas.push({
            app: summary.id,
            name,
            role: roleOf(view.identities.find(it => it.name === name)),
            impact: step.impact,
          });
      }
    });
    const { compare } = new Intl.Collator('en', { numeric: true });
    const items = [...nodes.values()].sort(
      (a, b) => compare(a.zone ?? '', b.zone ?? '') || compare(a.name, b.name),
    );
    const actionRequired = records
      .filter(it => it.summary.state === 'needs-person')
      .map(it => ({ app: it.summary.id, reason: it.view.verdict.reason }))
      .sort((a, b) => compare(a.app, b.app));
    return { ...coverage, items, actionRequired };
  }

  /** The deleted apps whose PVCs a scenario affects, and whether the caller may not read some. */
  async #deleted(
    cluster: string,
    question: NodeQuestion,
    caller: CallOptions,
  ): Promise<{ rows: Row[]; hasHidden: boolean }> {
    const { fleet, leftovers } = this.options;
    const watcher = fleet.clusters().get(cluster)?.watcher;
    const result = { rows: [] as Row[], hasHidden: false };
    if (!watcher || !destroysDisks(question)) return result;
    await inSlices(await leftovers.claimsIn(cluster, caller), deleted => {
      const app = forecastDeletedApp(deleted, watcher, question);
      const { owners } = deleted;
      if (app && owners) result.rows.push({ app, owners });
      else if (app) result.hasHidden = true;
    });
    return result;
  }

  #mayRecover({ ref, verdict, siblings = [] }: AppView): boolean {
    return [
      verdict,
      ...siblings.flatMap(
        ({ name }) =>
          this.options.store.get({ ...ref, name })?.view.verdict ?? [],
      ),
    ].some(isRecovering);
  }

  #forecastApp(
    { view }: AppRecord,
    question: NodeQuestion,
    assumed?: Partial<AppInputs>,
  ): Omit<AppForecast, 'id' | 'owners' | 'state'> {
    const inputs = this.options.apps.findInputs(view.ref);
    if (!inputs)
      return {
        outcome: 'unknown',
        impact: impactOf('unknown'),
        sentence: 'The app is reloading. Try again in a moment.',
      };
    const {
      outcome,
      impact,
      sentence,
      summary,
      staysAvailable,
      mayStayAvailable,
      staysDown,
    } = forecast({ ...inputs, ...assumed }, question);
    return {
      outcome,
      impact,
      sentence: summary ?? sentence,
      details: summary && sentence,
      staysAvailable,
      mayStayAvailable,
      staysDown,
    };
  }

  #open(
    { cluster, readable, mayKnow }: ClusterRequest,
    hasHidden = false,
  ): ReturnType<typeof describeCoverage> & {
    records: AppRecord[];
    watcher: ClusterWatcher;
    hasNodes: boolean;
  } {
    const { clusters, fleet, store } = this.options;
    const status =
      (mayKnow?.(cluster) ?? true) ? clusters.status(cluster) : undefined;
    // A caller with limited access must not learn which hidden names exist.
    const named = (mayKnow?.() ?? true) ? cluster : undefined;
    if (
      !status &&
      (clusters.isLoading(named) || clusters.problems().length > 0)
    )
      throw new ServiceUnavailableError(
        `Cluster ${cluster} is not known yet. Try again in a moment.`,
      );
    if (!status)
      throw new NotFoundError(
        `There is no cluster ${cluster}. The fleet page lists the watched clusters that you can access.`,
      );
    const watcher = fleet.clusters().get(cluster)?.watcher;
    if (!watcher)
      throw new ServiceUnavailableError(
        `Cannot read cluster ${cluster}: ${status.message}`,
      );

    const all = [...store.records()].filter(
      it => it.view.ref.cluster === cluster,
    );
    const records = readable ? all.filter(readable) : all;
    return {
      records,
      watcher,
      hasNodes: !status.notLive.some(it => it.resource === 'nodes'),
      ...describeCoverage({
        status,
        isLoading: clusters.isLoading(cluster),
        hasHiddenApps: hasHidden || records.length < all.length,
        asOf: clusters.asOf(cluster),
      }),
    };
  }
}
