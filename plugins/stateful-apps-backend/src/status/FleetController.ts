import { ServiceUnavailableError } from '@backstage/errors';
import {
  AppRef,
  ClusterStatusView,
  MemberParser,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  formatAppName,
  StartupFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { knownAsOf } from '@stateful-apps/engine/status';
import { withDeadline } from '../lib/async';
import { isoTime, systemClock } from '../lib/clock';
import { SlicedQueue } from '../lib/SlicedQueue';
import { ApiServerLatency } from '../probe/ApiServerLatency';
import { CauseReader } from '../probe/CauseReader';
import { MemberProber } from '../probe/MemberProber';
import { PacedGateway } from '../probe/PacedGateway';
import { probeMember } from '../probe/probeMember';
import { probeProvider } from '../probe/probeProvider';
import { Probe, ProbeTarget } from '../probe/probeTargets';
import { shortProbe } from '../probe/shortProbe';
import { UsageReader } from '../probe/UsageReader';
import { ViewerTracker } from '../probe/ViewerTracker';
import { HistoryRecorder } from '../records/HistoryRecorder';
import { HistoryStore } from '../records/HistoryStore';
import { ClusterChange, FleetWatcher, WatchedCluster } from '../watch/types';
import { ClusterController, ControllerOptions } from './ClusterController';
import { clusterStatus } from './clusterStatus';
import {
  ClusterDirectory,
  InputsSource,
  RunLookup,
  TimelineUpdate,
} from './sources';
import { findUnclaimed, snapshotsNamedAfter } from './unclaimed';

/** Enough for a running probe and the next one to time out. */
const FULL_PROBE_WAIT_MS = 8_000;

/**
 * Keeps the apps of all watched clusters in the store, and reports each
 * cluster's status.
 */
export class FleetController implements ClusterDirectory, InputsSource {
  readonly #providers: readonly MemberParser[];
  readonly #queue: SlicedQueue;
  readonly #controllers = new Map<string, ClusterController>();
  readonly #listeners = new Set<() => void>();
  readonly #unsubscribe: Array<() => void>;

  constructor(
    private readonly options: ControllerOptions & {
      fleet: FleetWatcher;
      gateway: Gateway;
      history: HistoryStore;
      viewers: ViewerTracker;
      recoveries?: Pick<RunLookup, 'subscribe'>;
      trials?: Pick<RunLookup, 'subscribe'>;
      providers?: readonly MemberParser[];
      faults?: readonly StartupFault[];
      /** Called with every probe that was not cancelled. */
      onProbe?: (cluster: string, probe: Probe) => void;
    },
  ) {
    this.#providers = options.providers ?? [];
    this.#queue = new SlicedQueue(options.clock);
    this.#unsubscribe = [
      options.fleet.subscribe(it => this.#onChange(it)),
      options.timeline.subscribe(update => this.#onTimeline(update)),
      ...[
        options.backups,
        options.runs,
        options.recoveries,
        options.trials,
        options.tests,
      ].flatMap(
        source =>
          source?.subscribe(ref =>
            this.#controllers.get(ref.cluster)?.requeue(ref),
          ) ?? [],
      ),
    ];
    this.#syncClusters();
  }

  statuses(): ClusterStatusView[] {
    return [...this.options.fleet.clusters().values()]
      .map(watched => clusterStatus(watched, undefined, this.options.faults))
      .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  }

  problems(): string[] {
    const problem = this.options.fleet.problem();
    return problem ? [problem.message] : [];
  }

  status(cluster: string, namespace?: string): ClusterStatusView | undefined {
    const watched = this.options.fleet.clusters().get(cluster);
    return watched && clusterStatus(watched, namespace);
  }

  claimsLeftBy(ref: AppRef): string[] {
    const { fleet } = this.options;
    const store = fleet.clusters().get(ref.cluster)?.watcher?.store;
    const [group] = store ? findUnclaimed(store, ref) : [];
    return group?.claims.map(({ name }) => name).sort() ?? [];
  }

  snapshotsLeftBy(ref: AppRef): string[] {
    const { fleet } = this.options;
    const store = fleet.clusters().get(ref.cluster)?.watcher?.store;
    return store ? snapshotsNamedAfter(store, ref) : [];
  }

  /** Whether the app is known to be deleted or no longer watched. An unreachable cluster may still have it. */
  isGone(ref: AppRef): boolean {
    const { fleet } = this.options;
    const { cluster, namespace, name } = ref;
    const watched = fleet.clusters().get(cluster);
    if (!watched) return fleet.listed() && !fleet.problem();
    const { watcher } = watched;
    if (!watcher || watcher.store.find('statefulsets', name, namespace))
      return false;
    const limits = watcher.namespaces();
    return (
      (limits.length > 0 && !limits.includes(namespace)) ||
      watcher
        .freshness({ namespace, ignoreReconnects: true })
        .some(it => it.resource === 'statefulsets' && it.state === 'live')
    );
  }

  /** Whether the app's namespace is watched and current, and has no such StatefulSet, not even an unreadable one. */
  isDeleted(ref: AppRef): boolean {
    const { cluster, namespace, name } = ref;
    const watcher = this.options.fleet.clusters().get(cluster)?.watcher;
    if (!watcher || !this.isGone(ref)) return false;
    const limits = watcher.namespaces();
    if (limits.length > 0 && !limits.includes(namespace)) return false;
    return !watcher
      .freshness({ namespace })
      .flatMap(it => (it.resource === 'statefulsets' && it.unreadable) || [])
      .some(it => it.namespace === namespace && it.name === name);
  }

  isPending(ref: AppRef): boolean {
    return this.#controllers.get(ref.cluster)?.isPending(ref) ?? false;
  }

  isLoading(cluster?: string): boolean {
    const { fleet } = this.options;
    if (!fleet.listed()) return fleet.problem() === undefined;
    return [...fleet.clusters()].some(([name, watched]) => {
      if (cluster !== undefined && cluster !== name) return false;
      const { state } = clusterStatus(watched);
      // A failed cluster will not deliver more apps.
      if (state === 'failed') return false;
      return state === 'loading' || !this.#controllers.get(name)?.isSettled();
    });
  }

  inputsOf(ref: AppRef): AppInputs | undefined {
    return this.#controllers.get(ref.cluster)?.inputsOf(ref);
  }

  async probeInFull(ref: AppRef): Promise<void> {
    const prober = this.#controllers.get(ref.cluster)?.prober;
    if (!prober) return;
    // The timeouts of requests run on real time, so this limit does too.
    await withDeadline(
      systemClock,
      FULL_PROBE_WAIT_MS,
      prober.probeInFull(ref),
    ).catch(() => {
      throw new ServiceUnavailableError(
        `The servers of ${formatAppName(ref)} are still being queried. Try again in a moment.`,
      );
    });
  }

  asOf(cluster?: string, namespace?: string): string {
    const { clock, fleet } = this.options;
    const now = isoTime(clock);
    const watched =
      cluster === undefined
        ? [...fleet.clusters().values()]
        : [fleet.clusters().get(cluster)];
    return watched
      .map(it => {
        const watcher = it?.watcher;
        return watcher
          ? knownAsOf(
              watcher.freshness({ namespace }),
              now,
              watcher.answeredAt(),
            )
          : now;
      })
      .reduce((a, b) => (a < b ? a : b), now);
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  stop(): void {
    for (const end of this.#unsubscribe) end();
    for (const controller of this.#controllers.values()) controller.stop();
    this.#controllers.clear();
  }

  #onChange(change: ClusterChange): void {
    switch (change.type) {
      case 'objects':
        this.#controllers.get(change.cluster)?.touch(change.touched);
        break;
      case 'progress':
        this.#controllers.get(change.cluster)?.advance(change.touched);
        break;
      case 'freshness':
        this.#controllers.get(change.cluster)?.refresh();
        this.#emit();
        break;
      case 'clusters':
        this.#syncClusters();
        this.#emit();
        break;
      default:
        throw new Error(`Unknown change ${JSON.stringify(change)}`);
    }
  }

  /**
   * The view includes the ID of the newest timeline entry. The first ID is set
   * directly, so that a start assesses each app once. Later ones go through an
   * assessment, which limits the rate of updates.
   */
  #onTimeline({ ref, entries }: TimelineUpdate): void {
    const record = this.options.apps.get(ref);
    const timeline = this.options.timeline.last(ref);
    if (record?.view.timeline || entries.some(it => it.lane === 'action')) {
      this.#controllers.get(ref.cluster)?.requeue(ref);
    } else if (record && record.view.timeline !== timeline) {
      this.options.apps.put(
        { ...record.view, timeline },
        record.statefulSet,
        record.assessed,
      );
    }
  }

  #syncClusters(): void {
    const watched = this.options.fleet.clusters();
    for (const [name, controller] of this.#controllers) {
      if (watched.get(name)?.watcher === controller.watcher) continue;
      controller.remove(`Cluster ${name} is no longer watched.`);
      this.#controllers.delete(name);
    }
    for (const [name, it] of watched) {
      const controller = !this.#controllers.has(name) && this.#controllerOf(it);
      if (controller) this.#controllers.set(name, controller);
    }
  }

  #controllerOf({
    cluster,
    watcher,
  }: WatchedCluster): ClusterController | undefined {
    const { gateway, clock, viewers, history } = this.options;
    if (!watcher) return undefined;
    const logger = this.options.logger.child({ cluster: cluster.name });
    // The timeouts of requests run on real time, so latency is measured on it.
    const latency = new ApiServerLatency({
      gateway,
      cluster: cluster.name,
      clock: systemClock,
      onChange: () => this.#controllers.get(cluster.name)?.refresh(),
    });
    const paced = new PacedGateway(gateway, latency, systemClock);
    return new ClusterController({
      ...this.options,
      cluster,
      watcher,
      history: new HistoryRecorder({ store: history, logger }),
      prober: onProbe =>
        new MemberProber({
          clock,
          viewers,
          latency,
          ask: async (target, signal, previous, waitedMs) => {
            const probe = await this.#probe(
              paced.after(waitedMs),
              target,
              signal,
              previous,
            );
            if (!signal.aborted) this.options.onProbe?.(cluster.name, probe);
            return probe;
          },
          askShort: async (target, signal, plan) => {
            const probe = await shortProbe(paced, clock, target, signal, plan);
            if (probe && !signal.aborted)
              this.options.onProbe?.(cluster.name, probe);
            return probe;
          },
          onProbe,
          onError: error => logger.error('A probe failed', error),
        }),
      usage: onUsage =>
        new UsageReader({ gateway, cluster, clock, viewers, onUsage }),
      causes: onCause => new CauseReader({ gateway, clock, logger, onCause }),
      queue: this.#queue,
      logger,
    });
  }

  #probe(
    gateway: Pick<Gateway, 'askMember'>,
    target: ProbeTarget,
    signal: AbortSignal,
    previous: Probe | undefined,
  ): Promise<Probe> {
    const request = [gateway, this.options.clock, target, signal] as const;
    const parser = this.#providers.find(({ id }) => id === target.provider);
    return parser
      ? probeProvider(...request, {
          parser,
          previous: previous?.kind === 'provider' ? previous : undefined,
        })
      : probeMember(
          ...request,
          previous?.kind === 'provider' ? undefined : previous,
        );
  }

  #emit(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
