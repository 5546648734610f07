import { ANNOTATION_BACKUP_SCHEDULE } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ClaimFacts,
  projectObject,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { Clock, isoTime } from '../../../lib/clock';

export const CLAIMS = ['www-web-0', 'www-web-1'];

/** How the storage treats a new snapshot. */
export type Driver =
  'works' | 'never-cuts' | 'is-silent' | 'uploads' | 'rejects' | 'rejects-one';

/** An app with two replicas, whose objects a test changes directly. */
export class SimulatedApp {
  driver: Driver = 'works';
  /** What the backends have stored. */
  record: AppInputs['claimRecord'];
  /** The source of the running restore. */
  restoring?: string;
  /** The other pods that mount a PVC, which only a run finds. */
  otherUsers: Array<{ pod: string; claim: string }> = [];
  /** Since when the second replica has had no page. */
  pageLostAt = NaN;
  /** The UID of the PVC that each snapshot was taken from, by the snapshot's UID. */
  readonly sources = new Map<string, string | undefined>();
  readonly objects = withSnapshots(loadFixture('web-two-identities'));
  readonly #template = this.objects.claims[0];
  readonly #volume = this.objects.persistentVolumes[0];
  /** What a broken watch still shows. */
  #frozen?: AppInputs;
  #count = 0;

  constructor(
    private readonly clock: Clock,
    cluster = 'one',
    namespace = 'course',
  ) {
    this.objects.ref = { cluster, namespace, name: 'web' };
    this.objects.snapshots!.items = [];
    this.objects.statefulSet.firstUid = `${namespace}-web`;
  }

  get snapshots(): VolumeSnapshotFacts[] {
    return this.objects.snapshots!.items;
  }

  get schedule(): string | undefined {
    return this.objects.statefulSet.annotations[ANNOTATION_BACKUP_SCHEDULE];
  }

  set schedule(text: string) {
    this.objects.statefulSet.annotations = {
      [ANNOTATION_BACKUP_SCHEDULE]: text,
    };
  }

  /** The status with which the second replica answers `GET /`. */
  set pageStatus(status: number) {
    const { probes, pods } = this.objects;
    Object.assign(probes.get(pods[1].uid)!, { status });
    if (status === 200) this.pageLostAt = NaN;
    else this.pageLostAt ||= this.clock.now();
  }

  /** A crashing app's pods are not ready. */
  set isCrashing(isCrashing: boolean) {
    for (const { conditions } of this.objects.pods)
      conditions.find(it => it.type === 'Ready')!.status = isCrashing
        ? 'False'
        : 'True';
  }

  get isStale(): boolean {
    return this.#frozen !== undefined;
  }

  set isStale(isStale: boolean) {
    if (!isStale) this.#frozen = undefined;
    else if (!this.#frozen) {
      this.#frozen = structuredClone(this.objects);
      for (const each of this.#frozen.freshness) each.state = 'stale';
    }
  }

  inputs(): AppInputs {
    const seen = this.#frozen ?? this.objects;
    const now = isoTime(this.clock);
    for (const probe of seen.probes.values()) probe.at = now;
    return {
      ...seen,
      statefulSet: { ...seen.statefulSet },
      now,
    };
  }

  claim(name: string): ClaimFacts | undefined {
    return this.objects.claims.find(it => it.name === name);
  }

  loseClaim(name: string): void {
    this.objects.claims = this.objects.claims.filter(it => it.name !== name);
  }

  /** Gives a PVC a new volume, which is empty unless it is restored. */
  replaceClaim(name: string, { isRestored = false } = {}): void {
    const uid = this.#newUid();
    const volumeName = `pvc-${uid}`;
    this.loseClaim(name);
    this.objects.persistentVolumes.push({ ...this.#volume, name: volumeName });
    this.objects.claims.push({
      ...this.#template,
      name,
      uid,
      volumeName,
      creationTimestamp: isoTime(this.clock),
      ...(isRestored && {
        hasDataSource: true,
        filledFrom: this.snapshots.findLast(
          it => it.claim === name && it.isReady,
        )?.name,
      }),
    });
  }

  pendingClaims: ClaimFacts[] = [];

  /** Adds a Pending PVC that waits for a snapshot, or removes it. */
  awaitSnapshot(sourceSnapshot: string | undefined): void {
    this.pendingClaims = sourceSnapshot
      ? [{ ...this.#template, name: 'copy', phase: 'Pending', sourceSnapshot }]
      : [];
  }

  /** An operation keeps the app's first UID. Any other new StatefulSet is a new app. */
  recreate({ byOperation }: { byOperation: boolean }): void {
    const { statefulSet } = this.objects;
    statefulSet.uid = this.#newUid();
    if (!byOperation) statefulSet.firstUid = statefulSet.uid;
  }

  create(manifest: any, driver = this.driver): void {
    const claim = manifest.spec.source.persistentVolumeClaimName;
    if (
      driver === 'rejects' ||
      (driver === 'rejects-one' && claim === CLAIMS[0])
    )
      throw new Error('exceeded quota');
    if (this.snapshots.some(it => it.name === manifest.metadata.name))
      throw new GatewayError('conflict', 'already exists');
    const uid = this.#newUid();
    const now = isoTime(this.clock);
    this.sources.set(uid, this.claim(claim)?.uid);
    this.objects.snapshots!.items = [
      ...this.snapshots,
      projectObject('volumesnapshots', {
        ...manifest,
        metadata: { ...manifest.metadata, uid, creationTimestamp: now },
        status: driver !== 'never-cuts' && {
          boundVolumeSnapshotContentName: uid,
          creationTime: driver !== 'is-silent' && now,
          readyToUse: driver !== 'uploads' && driver !== 'is-silent',
        },
      })!,
    ];
  }

  finishUploads(): void {
    for (const each of this.snapshots) each.isReady ||= each.isCut === true;
  }

  remove(uid: string): void {
    this.objects.snapshots!.items = this.snapshots.filter(it => it.uid !== uid);
  }

  #newUid(): string {
    this.#count += 1;
    return `${this.objects.ref.namespace}-${this.#count}`;
  }
}
