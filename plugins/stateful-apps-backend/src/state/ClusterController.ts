import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppInputs,
  AppRef,
  appUidOf,
  AppView,
  assessWithClock,
  completedSet,
  countAdvice,
  FailureMode,
  hasSingleCopy,
  PodFacts,
  StatefulSetFacts,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayCluster } from '@stateful-apps/backstage-plugin-node';
import { HistoryRecorder } from '../history/HistoryRecorder';
import { Lineages } from '../history/Lineages';
import { Clock } from '../lib/clock';
import { SlicedQueue } from '../lib/SlicedQueue';
import { CauseReader } from '../probe/CauseReader';
import { MemberProber } from '../probe/MemberProber';
import { probeTargets } from '../probe/probeTargets';
import { UsageReader } from '../probe/UsageReader';
import { TimelineRecorder } from '../timeline/TimelineRecorder';
import { ClusterWatcher } from '../watch/types';
import { AppStore } from './AppStore';
import { AssessmentScheduler } from './AssessmentScheduler';
import { hasEssentials } from './clusterStatus';
import { entityRefsOf } from './entityRefsOf';
import { fingerprintOf } from './fingerprintOf';
import { freshnessFor } from './freshnessFor';
import { gatherInputs } from './gatherInputs';
import { goneReason } from './goneReason';
import { Recreations } from './Recreations';
import { SetOrigins } from './SetOrigins';
import {
  BackupLookup,
  InheritanceLookup,
  RepairLookup,
  RunLookup,
} from './sources';
import { Observation, StatusPublisher } from './StatusPublisher';
import { unassessedView } from './unassessedView';
import { withoutProbeFix } from './withoutProbeFix';

/**
 * Unhealthy apps are reassessed this often, because their status depends on how
 * long a problem has lasted.
 */
const UNHEALTHY_MS = 5_000;
const LAGGING_MS = 15_000;

/** Transient reasons, which the next probes will resolve. */
const SETTLING: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'Changing',
  'Electing',
]);

/** Retry delay after a failed assessment, unless something changes sooner. */
const FAILED_MS = 10_000;

/**
 * Reassesses one cluster's apps whenever an object, a probe, volume usage or
 * freshness changes.
 */
export class ClusterController {
  readonly #cluster: GatewayCluster;
  readonly #watcher: ClusterWatcher;
  readonly #apps: AppStore;
  readonly #history: HistoryRecorder;
  readonly #lineages?: Lineages;
  readonly #publisher: StatusPublisher;
  readonly prober: MemberProber;
  readonly #usage: UsageReader;
  readonly #causes?: CauseReader;
  readonly #repairs: RepairLookup;
  readonly #origins: SetOrigins;
  readonly #backups?: BackupLookup;
  readonly #inheritance?: InheritanceLookup;
  readonly #clock: Clock;
  readonly #queue: SlicedQueue;
  readonly #logger: LoggerService;
  readonly #tracked = new Map<string, AssessmentScheduler>();
  readonly #trackedByName = new Map<string, AssessmentScheduler>();
  /** A fingerprint of each app's pods and nodes at its last assessment. */
  readonly #fingerprints = new Map<string, string>();
  readonly #clocks = new Map<
    string,
    Pick<AppInputs, 'outageClock' | 'replicationClock'>
  >();
  /** Apps whose last assessment failed, so that each failure is logged once. */
  readonly #failing = new Set<string>();

  constructor(options: {
    cluster: GatewayCluster;
    watcher: ClusterWatcher;
    apps: AppStore;
    history: HistoryRecorder;
    lineages?: Lineages;
    timeline: TimelineRecorder;
    prober: (onProbe: (ref: AppRef, delayMs: number) => void) => MemberProber;
    usage: (onUsage: (ref: AppRef) => void) => UsageReader;
    causes?: (onCause: (ref: AppRef) => void) => CauseReader;
    repairs: RepairLookup;
    runs?: RunLookup;
    recreations?: Recreations;
    backups?: BackupLookup;
    inheritance?: InheritanceLookup;
    clock: Clock;
    queue: SlicedQueue;
    logger: LoggerService;
  }) {
    this.#cluster = options.cluster;
    this.#watcher = options.watcher;
    this.#apps = options.apps;
    this.#history = options.history;
    this.#lineages = options.lineages;
    this.#publisher = new StatusPublisher(options);
    this.prober = options.prober((ref, delayMs) => this.requeue(ref, delayMs));
    this.#usage = options.usage(ref =>
      this.#trackedByName.get(stringifyAppRef(ref))?.scheduleWithOthers(),
    );
    this.#causes = options.causes?.(ref => this.requeue(ref));
    this.#repairs = options.repairs;
    this.#origins = new SetOrigins({
      ...options,
      onLoaded: uid => this.touch([uid]),
    });
    this.#backups = options.backups;
    this.#inheritance = options.inheritance;
    this.#clock = options.clock;
    this.#queue = options.queue;
    this.#logger = options.logger;
    this.refresh();
  }

  get watcher(): ClusterWatcher {
    return this.#watcher;
  }

  /** Objects of these StatefulSets changed. */
  touch(uids: Iterable<string>): void {
    for (const uid of uids) {
      const set = this.#watcher.store.get('statefulsets', uid);
      if (set) this.#track(set);
      else this.#untrack(uid);
    }
  }

  /** Reassesses every app, because the freshness of the data or the API server's speed changed. */
  refresh(): void {
    this.prober.reschedule();
    for (const set of this.#watcher.store.all('statefulsets')) {
      this.#track(set, app => app.scheduleWithOthers());
    }
  }

  /** Reassesses an app after a change that is not a Kubernetes object. */
  requeue(ref: AppRef, delayMs = 0): void {
    this.#trackedByName.get(stringifyAppRef(ref))?.schedule(delayMs);
  }

  /** Whether the app exists but is not yet assessed. */
  isPending(ref: AppRef): boolean {
    const { store } = this.#watcher;
    const set = store.find('statefulsets', ref.name, ref.namespace);
    return set !== undefined && !this.#apps.get(ref);
  }

  /** Whether every StatefulSet that was read has been assessed. */
  isSettled(): boolean {
    for (const { uid, name, namespace = '' } of this.#watcher.store.all(
      'statefulsets',
    )) {
      const ref = { cluster: this.#cluster.name, namespace, name };
      const isAssessed = this.#apps.get(ref)?.statefulSet.uid === uid;
      // The cluster's status reports namespaces that are loading or failed.
      if (!isAssessed && this.#hasEssentials(namespace)) return false;
    }
    return true;
  }

  /**
   * The app's current inputs, with all nodes of the cluster. `undefined` if the
   * app is not tracked.
   */
  inputsOf(ref: AppRef): AppInputs | undefined {
    const { store } = this.#watcher;
    const app = this.#trackedByName.get(stringifyAppRef(ref));
    const set = app && this.#setOf(app.uid);
    if (!set) return undefined;
    const services = store
      .servicesIn(ref.namespace)
      .filter(it => it.name !== set.serviceName);
    const nodes = [...store.all('nodes')];
    return { ...this.#gather(app, set), nodes, services };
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
      this.#inheritance?.forget(app.ref);
    }
    this.prober.stop();
    this.#origins.stop();
    this.#publisher.stop();
    this.#usage.stop();
    this.#causes?.stop();
  }

  #track(
    set: StatefulSetFacts,
    schedule = (app: AssessmentScheduler) => app.schedule(),
  ): void {
    const known = this.#tracked.get(set.uid);
    if (known) {
      schedule(known);
      return;
    }
    // Until pods are loaded, a view would report them as missing.
    if (!this.#hasEssentials(set.namespace)) return;
    const ref: AppRef = {
      cluster: this.#cluster.name,
      namespace: set.namespace ?? '',
      name: set.name,
    };
    if (!this.#origins.isKnown(ref, set)) return;
    const app = new AssessmentScheduler({
      ref,
      uid: set.uid,
      clock: this.#clock,
      queue: this.#queue,
      run: () => this.#assess(app),
    });
    this.#tracked.set(set.uid, app);
    this.#trackedByName.set(stringifyAppRef(ref), app);
    this.#history.open(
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
    const set = this.#watcher.store.get('statefulsets', uid);
    return set && this.#origins.complete(set);
  }

  #hasEssentials(namespace: string | undefined): boolean {
    return hasEssentials(this.#watcher.freshness({ namespace }));
  }

  #untrack(uid: string, reason?: string): void {
    this.#origins.forget(uid);
    const app = this.#tracked.get(uid);
    if (!app) return;
    app.end();
    this.#tracked.delete(uid);
    this.#fingerprints.delete(uid);
    this.#clocks.delete(uid);
    this.#failing.delete(uid);
    this.#history.close(uid);
    // A recreated StatefulSet of the same name may have replaced this one.
    const { ref } = app;
    const key = stringifyAppRef(ref);
    if (this.#trackedByName.get(key) !== app) return;
    this.#trackedByName.delete(key);
    this.#requeueSiblings(this.#apps.get(ref)?.view);
    this.#inheritance?.forget(ref);
    this.#publisher.remove(
      ref,
      reason ?? goneReason(this.#watcher, ref),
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
      const observation = this.#observationOf(app, set);
      view = observation.view;
      this.#publisher.publish(observation);
      if (this.#failing.delete(uid)) {
        const name = stringifyAppRef(ref);
        this.#logger.info(`StatefulSet ${name} can be assessed again.`);
      }
    } catch (error) {
      view = this.#failed(app, set, error as Error);
      this.#publisher.replace(view, set);
    }
    const { state, reason } = view.verdict;
    this.prober.setHealthy(ref, state === 'healthy');
    const shown = this.#apps.get(ref)?.view.verdict.state;
    if (state !== 'healthy' || shown !== 'healthy') app.schedule(UNHEALTHY_MS);
    // If probes stall, the status must expire with the probes that it rests on.
    else app.scheduleWithOthers(this.prober.nextExpiryMs(ref));
    if (SETTLING.has(reason)) this.prober.keepFast(ref);
  }

  #gather(
    { ref, uid }: AssessmentScheduler,
    set: StatefulSetFacts,
    { ignoreReconnects = false } = {},
  ): AppInputs {
    const backups = this.#backups?.of(ref, set);
    const inputs = gatherInputs(set, {
      ref,
      store: this.#watcher.store,
      freshness: this.#watcher.freshness({
        namespace: ref.namespace,
        ignoreReconnects,
      }),
      clock: this.#clock,
      probes: this.prober.probes(ref),
      probingOff: this.prober.probingOff(ref),
      apiServerSpeed: this.prober.apiServerSpeed,
      causes: this.#causes?.of(ref),
      snapshots: this.#watcher.snapshots(set),
      clientsAmong: pods => this.prober.clientsAmong(pods),
      usageOf: objects => this.#usage.usageOf(ref, objects),
      usageUnknown: this.#usage.unknown(ref),
      isUsagePending: this.#usage.isPending(ref),
      memory: {
        ...this.#history.of(uid),
        lineage: this.#lineages?.of(ref),
        ...this.#clocks.get(uid),
        ...this.#repairs(ref),
        ...(backups && { backups }),
      },
      previous: this.#publisher.previous(ref),
      entityRefs: entityRefsOf(set),
    });
    return (
      this.#inheritance?.complete(inputs, this.#watcher.store, () =>
        this.requeue(ref),
      ) ?? inputs
    );
  }

  #observationOf(app: AssessmentScheduler, set: StatefulSetFacts): Observation {
    const inputs = this.#gather(app, set, { ignoreReconnects: true });
    // Repairs rely on the history, so it records only what open watches show.
    const freshness = freshnessFor(
      this.#watcher.freshness({ namespace: app.ref.namespace }),
      { set, pods: inputs.pods, claims: inputs.claims },
    );
    this.#observe(app, set, inputs.pods);
    this.#usage.track(app.ref, inputs);
    const observed = {
      ...withoutProbeFix(inputs),
      ...this.#history.observe({ ...inputs, freshness }),
    };
    observed.lineage = this.#lineages?.observe(observed);
    const { revision } = this.#apps;
    const { view, replicas, outageClock, replicationClock } = assessWithClock(
      observed,
      revision,
    );
    if (outageClock || replicationClock)
      this.#clocks.set(app.uid, { outageClock, replicationClock });
    // A replica that is stuck behind an idle primary causes no event.
    if (view.identities.some(it => it.appRole?.lagBytes))
      app.scheduleWithOthers(LAGGING_MS);
    if (
      this.#publisher.previous(app.ref)?.set.readyReplicas !==
      view.set.readyReplicas
    )
      this.#requeueSiblings(view);
    this.#causes?.observe(inputs, view);
    return {
      inputs,
      replicas,
      // Backups go by the kind in the record, so it has to be the observed one.
      set:
        view.kind === set.app.kind ? set : completedSet(this.#gather(app, set)),

      view: {
        ...view,
        ...(inputs.probingOff && { probingOff: inputs.probingOff }),
        advice: countAdvice({ ...inputs, history: observed.history }),
        ...(hasSingleCopy(inputs) && { hasSingleCopy: true }),
        ...(inputs.backups?.status && { backup: inputs.backups.status }),
      },
    };
  }

  /** Replaces the last view, which may wrongly say that the app is healthy. */
  #failed(
    app: AssessmentScheduler,
    set: StatefulSetFacts,
    error: Error,
  ): AppView {
    const { ref, uid } = app;
    if (!this.#failing.has(uid)) {
      this.#failing.add(uid);
      const name = stringifyAppRef(ref);
      this.#logger.error(`StatefulSet ${name} could not be assessed.`, error);
    }
    app.schedule(FAILED_MS);
    const sources = {
      freshness: this.#watcher.freshness({ namespace: ref.namespace }),
      clock: this.#clock,
      entityRefs: entityRefsOf(set),
    };
    return unassessedView(ref, set, sources, this.#apps.revision);
  }

  /** Passes the current pods to the prober, and speeds up probes after a change. */
  #observe(
    app: AssessmentScheduler,
    set: StatefulSetFacts,
    pods: PodFacts[],
  ): void {
    const { ref, uid } = app;
    this.prober.setTargets(ref, probeTargets(ref, set, pods));
    // An app without an endpoint is never probed, so it needs no fingerprint.
    if (!(set.app.candidate ?? set.app).endpoint) return;
    const fingerprint = fingerprintOf(pods, this.#watcher.store);
    const last = this.#fingerprints.get(uid);
    this.#fingerprints.set(uid, fingerprint);
    if (last !== undefined && last !== fingerprint) this.prober.speedUp(ref);
  }
}
