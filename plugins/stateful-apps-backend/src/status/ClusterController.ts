import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  FailureMode,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayCluster } from '@stateful-apps/backstage-plugin-node';
import { SlicedQueue } from '../lib/SlicedQueue';
import { CauseReader } from '../probe/CauseReader';
import { MemberProber } from '../probe/MemberProber';
import { UsageReader } from '../probe/UsageReader';
import { HistoryRecorder } from '../records/HistoryRecorder';
import { ClusterWatcher } from '../watch/types';
import { AppAssessor, AssessmentSources } from './AppAssessor';
import { AssessmentScheduler } from './AssessmentScheduler';
import { hasEssentials } from './clusterStatus';
import { entityRefsOf } from './entityRefsOf';
import { goneReason } from './goneReason';
import { Recreations } from './Recreations';
import { RescuePodSearch } from './RescuePodSearch';
import { SetOrigins } from './SetOrigins';
import { StatusTimeline } from './sources';
import { StatusPublisher } from './StatusPublisher';
import { unassessedView } from './unassessedView';
import { withWholeCluster } from './withWholeCluster';

/**
 * Unhealthy apps are reassessed this often, because their status depends on how
 * long a problem has lasted.
 */
const UNHEALTHY_MS = 5_000;

/** Just over Patroni's interval, so that two reports of an unviewed primary share one assessment. */
const PROGRESS_MS = 10_250;

/** Transient reasons, which the next probes will resolve. */
const SETTLING: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'Changing',
  'Electing',
]);

/** Retry delay after a failed assessment, unless something changes sooner. */
const FAILED_MS = 10_000;

/** What the controllers of all clusters share. */
export interface ControllerOptions extends AssessmentSources {
  timeline: StatusTimeline;
  recreations?: Recreations;
  logger: LoggerService;
}

/**
 * Reassesses one cluster's apps whenever an object, a probe, volume usage or
 * freshness changes.
 */
export class ClusterController {
  readonly #publisher: StatusPublisher;
  readonly prober: MemberProber;
  readonly #usage: UsageReader;
  readonly #causes?: CauseReader;
  readonly #origins: SetOrigins;
  readonly #tracked = new Map<string, AssessmentScheduler>();
  readonly #trackedByName = new Map<string, AssessmentScheduler>();
  readonly #rescuePods: RescuePodSearch;
  readonly #assessor: AppAssessor;
  /** Apps whose last assessment failed, so that each failure is logged once. */
  readonly #failing = new Set<string>();
  /** StatefulSets that are known to have a view. Each list of apps asks for all of them. */
  readonly #listed = new Set<string>();

  constructor(
    private readonly options: ControllerOptions & {
      cluster: GatewayCluster;
      watcher: ClusterWatcher;
      history: HistoryRecorder;
      prober: (onProbe: (ref: AppRef, delayMs: number) => void) => MemberProber;
      usage: (onUsage: (ref: AppRef) => void) => UsageReader;
      causes?: (onCause: (ref: AppRef) => void) => CauseReader;
      queue: SlicedQueue;
    },
  ) {
    this.#publisher = new StatusPublisher(options);
    this.prober = options.prober((ref, delayMs) => this.requeue(ref, delayMs));
    this.#usage = options.usage(ref =>
      this.#trackedByName.get(stringifyAppRef(ref))?.scheduleWithOthers(),
    );
    this.#causes = options.causes?.(ref => this.requeue(ref));
    this.#origins = new SetOrigins({
      ...options,
      onLoaded: uid => this.touch([uid]),
    });
    const requeue = (ref: AppRef) => this.requeue(ref);
    this.#rescuePods = new RescuePodSearch({ ...options, requeue });
    this.#assessor = new AppAssessor({
      ...options,
      publisher: this.#publisher,
      prober: this.prober,
      usage: this.#usage,
      causes: this.#causes,
      rescuePods: this.#rescuePods,
      requeue,
    });
    this.refresh();
  }

  get watcher(): ClusterWatcher {
    return this.options.watcher;
  }

  /** Objects of these StatefulSets changed. */
  touch(uids: Iterable<string>): void {
    for (const uid of uids) {
      const set = this.options.watcher.store.get('statefulsets', uid);
      if (set) this.#track(set);
      else this.#untrack(uid);
    }
  }

  /** The primaries of these StatefulSets reported a later position. */
  advance(uids: Iterable<string>): void {
    for (const uid of uids) {
      const app = this.#tracked.get(uid);
      app?.schedule(this.prober.isViewed(app.ref) ? 0 : PROGRESS_MS);
    }
  }

  /** Reassesses every app, because the freshness of the data or the API server's speed changed. */
  refresh(): void {
    this.prober.reschedule();
    for (const set of this.options.watcher.store.all('statefulsets')) {
      this.#track(set, app => app.scheduleWithOthers());
    }
  }

  /** Reassesses an app after a change that is not a Kubernetes object. */
  requeue(ref: AppRef, delayMs = 0): void {
    this.#trackedByName.get(stringifyAppRef(ref))?.schedule(delayMs);
  }

  /** Whether the app exists but is not yet assessed. */
  isPending(ref: AppRef): boolean {
    const { store } = this.options.watcher;
    const set = store.find('statefulsets', ref.name, ref.namespace);
    return set !== undefined && !this.options.apps.get(ref);
  }

  /** Whether every StatefulSet that was read has been assessed. */
  isSettled(): boolean {
    const { watcher, cluster, apps } = this.options;
    const sets = watcher.store.all('statefulsets');
    for (const { uid, name, namespace = '' } of sets) {
      if (this.#listed.has(uid)) continue;
      const ref = { cluster: cluster.name, namespace, name };
      if (apps.get(ref)?.statefulSet.uid === uid) this.#listed.add(uid);
      // The cluster's status reports namespaces that are loading or failed.
      else if (this.#hasEssentials(namespace)) return false;
    }
    return true;
  }

  /**
   * The app's current inputs, with all nodes of the cluster. `undefined` if the
   * app is not tracked.
   */
  inputsOf(ref: AppRef): AppInputs | undefined {
    const { store } = this.options.watcher;
    const app = this.#trackedByName.get(stringifyAppRef(ref));
    const set = app && this.#setOf(app.uid);
    return set && withWholeCluster(this.#assessor.gather(app, set), store);
  }

  /** Removes all apps, because the cluster is no longer watched. */
  remove(reason: string): void {
    for (const uid of [...this.#tracked.keys()]) this.#untrack(uid, reason);
    this.stop();
  }

  /**
   * Stops all work. The apps stay in the store, so open streams do not report
   * them as deleted.
   */
  stop(): void {
    for (const app of this.#tracked.values()) {
      app.end();
      this.options.inheritance?.forget(app.ref);
    }
    this.prober.stop();
    this.#origins.stop();
    this.#publisher.stop();
    this.#usage.stop();
    this.#causes?.stop();
    this.#rescuePods.stop();
  }

  #track(
    set: StatefulSetFacts,
    schedule = (app: AssessmentScheduler) => app.schedule(),
  ): void {
    const { cluster, clock, queue, history } = this.options;
    const known = this.#tracked.get(set.uid);
    if (known) {
      schedule(known);
      return;
    }
    // Until pods are loaded, a view would report them as missing.
    if (!this.#hasEssentials(set.namespace)) return;
    const ref: AppRef = {
      cluster: cluster.name,
      namespace: set.namespace ?? '',
      name: set.name,
    };
    if (!this.#origins.isKnown(ref, set)) return;
    const app = new AssessmentScheduler({
      ref,
      uid: set.uid,
      clock,
      queue,
      run: () => this.#assess(app),
    });
    this.#tracked.set(set.uid, app);
    this.#trackedByName.set(stringifyAppRef(ref), app);
    history.open(
      ref,
      set.uid,
      () => app.schedule(),
      appUidOf(this.#origins.complete(set)),
    );
    schedule(app);
  }

  #requeueSiblings(view: AppView | undefined): void {
    view?.siblings?.forEach(({ name }) => this.requeue({ ...view.ref, name }));
  }

  #setOf(uid: string): StatefulSetFacts | undefined {
    const set = this.options.watcher.store.get('statefulsets', uid);
    return set && this.#origins.complete(set);
  }

  #hasEssentials(namespace: string | undefined): boolean {
    return hasEssentials(this.options.watcher.freshness({ namespace }));
  }

  #untrack(uid: string, reason?: string): void {
    const { history, apps, inheritance, watcher } = this.options;
    this.#origins.forget(uid);
    this.#listed.delete(uid);
    const app = this.#tracked.get(uid);
    if (!app) return;
    app.end();
    this.#tracked.delete(uid);
    this.#assessor.forget(uid);
    this.#failing.delete(uid);
    history.close(uid);
    // A recreated StatefulSet of the same name may have replaced this one.
    const { ref } = app;
    const key = stringifyAppRef(ref);
    if (this.#trackedByName.get(key) !== app) return;
    this.#trackedByName.delete(key);
    this.#requeueSiblings(apps.get(ref)?.view);
    inheritance?.forget(ref);
    this.#publisher.remove(
      ref,
      reason ?? goneReason(watcher, ref),
      reason ? undefined : uid,
      () => {
        this.prober.forget(ref);
        this.#usage.forget(ref);
        this.#causes?.forget(ref);
      },
    );
  }

  #assess(app: AssessmentScheduler): void {
    const { ref, uid } = app;
    const set = this.#setOf(uid);
    if (!set) {
      this.#untrack(uid);
      return;
    }
    let view: AppView;
    try {
      const observation = this.#assessor.assess(app, set);
      view = observation.view;
      if (
        this.#publisher.previous(ref)?.set.readyReplicas !==
        view.set.readyReplicas
      )
        this.#requeueSiblings(view);
      this.#publisher.publish(observation);
      if (this.#failing.delete(uid)) {
        const name = stringifyAppRef(ref);
        this.options.logger.info(`StatefulSet ${name} can be assessed again.`);
      }
    } catch (error) {
      view = this.#failed(app, set, error as Error);
      this.#publisher.replace(view, set);
    }
    const { state, reason } = view.verdict;
    this.prober.setHealthy(ref, state === 'healthy');
    const shown = this.options.apps.get(ref)?.view.verdict.state;
    if (state !== 'healthy' || shown !== 'healthy') app.schedule(UNHEALTHY_MS);
    // If probes stall, the status must expire with the probes that it rests on.
    else app.scheduleWithOthers(this.prober.nextExpiryMs(ref));
    if (SETTLING.has(reason)) this.prober.keepFast(ref);
  }

  /** Replaces the last view, which may wrongly say that the app is healthy. */
  #failed(
    app: AssessmentScheduler,
    set: StatefulSetFacts,
    error: Error,
  ): AppView {
    const { logger, watcher, clock, apps } = this.options;
    const { ref, uid } = app;
    if (!this.#failing.has(uid)) {
      this.#failing.add(uid);
      const name = stringifyAppRef(ref);
      logger.error(`StatefulSet ${name} could not be assessed.`, error);
    }
    app.schedule(FAILED_MS);
    const sources = {
      freshness: watcher.freshness({ namespace: ref.namespace }),
      clock,
      entityRefs: entityRefsOf(set),
    };
    return unassessedView(ref, set, sources, apps.revision);
  }
}
