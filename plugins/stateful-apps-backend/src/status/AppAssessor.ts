import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ClaimRecord,
  ObjectMetadata,
  PodFacts,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { withGracePeriod } from '@stateful-apps/engine/backups';
import {
  emptiedByRestore,
  verifiedRebuild,
} from '@stateful-apps/engine/operations';
import { reportsLeftMs } from '@stateful-apps/engine/protection';
import { overviewOf } from '@stateful-apps/engine/recommendations';
import {
  assessWithClock,
  catchUpLeftMs,
  completedSet,
  nextClaimRecord,
} from '@stateful-apps/engine/status';
import { Clock } from '../lib/clock';
import { CauseReader } from '../probe/CauseReader';
import { MemberProber } from '../probe/MemberProber';
import { probeTargets } from '../probe/probeTargets';
import { UsageReader } from '../probe/UsageReader';
import { ClaimRecords } from '../records/ClaimRecords';
import { HistoryRecorder } from '../records/HistoryRecorder';
import { Lineages } from '../records/Lineages';
import { ClusterWatcher } from '../watch/types';
import { AppStore } from './AppStore';
import { AssessmentScheduler } from './AssessmentScheduler';
import { entityRefsOf } from './entityRefsOf';
import { fingerprintOf } from './fingerprintOf';
import { freshnessFor } from './freshnessFor';
import { gatherInputs } from './gatherInputs';
import { RescuePodSearch } from './RescuePodSearch';
import {
  BackupLookup,
  InheritanceLookup,
  RepairLookup,
  RunLookup,
  TestLookup,
} from './sources';
import { Observation, StatusPublisher } from './StatusPublisher';
import { withoutProbeFix } from './withoutProbeFix';

/** A probe that stays queued must not hide the answers of the others. */
const FIRST_ROUND_MS = 60_000;
const VIEWED_LAGGING_MS = 2_000;

/** What the assessments of all clusters share. The controllers pass it on whole. */
export interface AssessmentSources {
  apps: AppStore;
  lineages?: Lineages;
  claimRecords?: ClaimRecords;
  repairs: RepairLookup;
  runs?: RunLookup;
  backups?: BackupLookup;
  tests?: TestLookup;
  inheritance?: InheritanceLookup;
  defaultMetadata?: ObjectMetadata;
  clock: Clock;
}

/** Gathers the inputs of one cluster's apps, and keeps what each assessment passes to the next. */
export class AppAssessor {
  /** A fingerprint of each app's pods and nodes at its last assessment. */
  readonly #fingerprints = new Map<string, string>();
  /** When each app's first round of probes ended, or ends at the latest, by `Clock.elapsed`. */
  readonly #firstRounds = new Map<string, number>();
  readonly #clocks = new Map<
    string,
    Pick<AppInputs, 'outageClock' | 'replicationClock'>
  >();

  constructor(
    private readonly sources: AssessmentSources & {
      watcher: ClusterWatcher;
      history: HistoryRecorder;
      publisher: StatusPublisher;
      prober: MemberProber;
      usage: UsageReader;
      causes?: CauseReader;
      rescuePods: RescuePodSearch;
      requeue(ref: AppRef): void;
    },
  ) {}

  forget(uid: string): void {
    this.#fingerprints.delete(uid);
    this.#clocks.delete(uid);
    this.#firstRounds.delete(uid);
    this.sources.rescuePods.forget(uid);
  }

  gather(
    { ref, uid }: AssessmentScheduler,
    set: StatefulSetFacts,
    { ignoreReconnects = false } = {},
  ): AppInputs {
    const { watcher, clock, prober, usage, defaultMetadata } = this.sources;
    const backups = this.sources.backups?.of(ref, set);
    const snapshotSchedule = this.sources.backups?.snapshotScheduleOf?.(
      ref,
      set,
    );
    const activity = this.sources.runs?.of(ref) ?? {};
    const rebuild = verifiedRebuild(activity);
    const emptied = emptiedByRestore(activity);
    const inputs = gatherInputs(set, {
      ref,
      store: watcher.store,
      freshness: watcher.freshness({
        namespace: ref.namespace,
        ignoreReconnects,
      }),
      clock,
      probes: prober.probes(ref),
      isFirstRound: clock.elapsed() < (this.#firstRounds.get(uid) ?? Infinity),
      answeredAt: watcher.answeredAt(),
      probingOff: prober.probingOff(ref),
      apiServerSpeed: prober.apiServerSpeed,
      causes: this.sources.causes?.of(ref),
      snapshots: watcher.snapshots(set),
      rescuePods: this.sources.rescuePods.of(uid),
      clientsAmong: pods => prober.clientsAmong(pods),
      usageOf: objects => usage.usageOf(ref, objects),
      usageUnknown: usage.unknown(ref),
      isUsagePending: usage.isPending(ref),
      memory: {
        ...this.sources.history.of(uid),
        lineage: this.sources.lineages?.of(ref),
        ...this.sources.claimRecords?.of(ref),
        mustSurvive: this.sources.backups?.mustSurvive,
        ...watcher.tools?.of(set),
        ...this.#clocks.get(uid),
        ...this.sources.repairs(ref),
        restoreTests: this.sources.tests?.of(ref, set),
        ...(rebuild && { rebuild }),
        ...(emptied && { emptied }),
        ...(backups && { backups }),
        ...(snapshotSchedule && { snapshotSchedule }),
      },
      previous: this.sources.publisher.previous(ref),
      defaultMetadata,
      entityRefs: entityRefsOf(set),
    });
    return (
      this.sources.inheritance?.complete(inputs, watcher.store, () =>
        this.sources.requeue(ref),
      ) ?? inputs
    );
  }

  assess(app: AssessmentScheduler, set: StatefulSetFacts): Observation {
    const inputs = this.gather(app, set, { ignoreReconnects: true });
    if (!inputs.isProbePending) this.#firstRounds.set(app.uid, 0);
    else if (!this.#firstRounds.has(app.uid))
      this.#firstRounds.set(
        app.uid,
        this.sources.clock.elapsed() + FIRST_ROUND_MS,
      );
    // Repairs rely on the history, so it records only what open watches show.
    const freshness = freshnessFor(
      this.sources.watcher.freshness({ namespace: app.ref.namespace }),
      { set, pods: inputs.pods, claims: inputs.claims },
    );
    this.#observe(app, set, inputs.pods);
    this.sources.usage.track(app.ref, inputs);
    this.sources.rescuePods.observe(
      inputs,
      this.sources.runs?.of(app.ref) ?? {},
    );
    const observed = {
      ...withoutProbeFix(inputs),
      ...this.sources.history.observe({ ...inputs, freshness }),
    };
    observed.lineage = this.sources.lineages?.observe(observed);
    const { revision } = this.sources.apps;
    const { context, view, replicas, overdue, outageClock, replicationClock } =
      assessWithClock(observed, revision);
    const record = nextClaimRecord(context, view.verdict.state === 'healthy');
    if (record) this.#recordClaims(app.ref, record);
    if (outageClock || replicationClock)
      this.#clocks.set(app.uid, { outageClock, replicationClock });
    // Neither a replica that is stuck nor one that catches up causes an assessment.
    if (view.identities.some(it => it.appRole?.lagBytes))
      app.scheduleWithOthers(
        this.sources.prober.isViewed(app.ref)
          ? VIEWED_LAGGING_MS
          : catchUpLeftMs(context),
      );
    app.scheduleWithOthers(reportsLeftMs(context));
    this.sources.causes?.observe(inputs, view);
    return {
      inputs,
      replicas,
      overdue,
      // Backups go by the kind in the record, so it has to be the observed one.
      set:
        view.kind === set.app.kind ? set : completedSet(this.gather(app, set)),

      view: {
        ...view,
        ...(inputs.probingOff && { probingOff: inputs.probingOff }),
        ...overviewOf(observed, context),
        ...(inputs.backups?.status && {
          backup: withGracePeriod(inputs.backups.status, observed, view),
        }),
      },
    };
  }

  /** The record keeps the callback. Inside `assess`, it would keep that method's inputs alive too. */
  #recordClaims(ref: AppRef, record: ClaimRecord): void {
    this.sources.claimRecords?.put(ref, record, () =>
      this.sources.requeue(ref),
    );
  }

  /** Passes the current pods to the prober, and speeds up probes after a change. */
  #observe(
    app: AssessmentScheduler,
    set: StatefulSetFacts,
    pods: PodFacts[],
  ): void {
    const { prober, watcher } = this.sources;
    const { ref, uid } = app;
    prober.setTargets(ref, probeTargets(ref, set, pods));
    // An app without an endpoint is never probed, so it needs no fingerprint.
    if (!(set.app.candidate ?? set.app).endpoint) return;
    const fingerprint = fingerprintOf(pods, watcher.store);
    const last = this.#fingerprints.get(uid);
    this.#fingerprints.set(uid, fingerprint);
    if (last !== undefined && last !== fingerprint) prober.speedUp(ref);
  }
}
