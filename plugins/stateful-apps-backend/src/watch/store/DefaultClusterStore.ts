import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  FactsByResource,
  matchesLabels,
  namedClaims,
  NodeFacts,
  originOfClaim,
  PersistentVolumeFacts,
  PodFacts,
  RESOURCES,
  StatefulSetFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ClusterStore, Labels } from '../types';
import { EventLog } from './EventLog';
import { claimPrefixesOf, objectKey } from './keys';
import { Index } from './ObjectIndex';
import { releaseKeys, stemKey, StoreIndexes } from './StoreIndexes';
import { isTemporaryPodOf } from './temporaryPodNames';

type Facts = FactsByResource[ResourceName];

/** The objects that belong to the PVCs of a StatefulSet's templates, or to those that its pod template names. */
function ofClaims<T extends { uid: string }>(
  set: StatefulSetFacts,
  index: Index<T>,
  claimOf: (object: T) => string | undefined,
): T[] {
  return [
    ...new Set([
      ...claimPrefixesOf(set).flatMap(stem => index.get(stem)),
      ...namedClaims(set).flatMap(name =>
        index
          .get(stemKey(set.namespace, name))
          .filter(it => originOfClaim(claimOf(it)) === name),
      ),
    ]),
  ];
}

/** Holds facts and nothing else; `applyEvent` decides what goes in and out. */
export class DefaultClusterStore implements ClusterStore {
  readonly indexes = new StoreIndexes();
  readonly events = new EventLog();
  readonly #byUid = new Map<ResourceName, Map<string, Facts>>();
  readonly #byName = new Map<ResourceName, Map<string, Facts>>();
  readonly #stamps = new Map<string | undefined, symbol>();
  #nodes?: NodeFacts[];

  constructor() {
    for (const { name: resource } of Object.values(RESOURCES)) {
      this.#byUid.set(resource, new Map());
      this.#byName.set(resource, new Map());
    }
  }

  get<R extends ResourceName>(
    resource: R,
    uid: string,
  ): FactsByResource[R] | undefined {
    return resource === 'events'
      ? (this.events.get(uid) as FactsByResource[R] | undefined)
      : (this.#objects(resource).get(uid) as FactsByResource[R] | undefined);
  }

  find<R extends ResourceName>(
    resource: R,
    name: string,
    namespace?: string,
  ): FactsByResource[R] | undefined {
    return this.#names(resource).get(objectKey(namespace, name)) as
      FactsByResource[R] | undefined;
  }

  all<R extends ResourceName>(resource: R): Iterable<FactsByResource[R]> {
    return (
      resource === 'events'
        ? this.events.all()
        : this.#objects(resource).values()
    ) as Iterable<FactsByResource[R]>;
  }

  count(resource: ResourceName): number {
    return resource === 'events'
      ? this.events.size
      : this.#objects(resource).size;
  }

  podsOf(statefulSetUid: string): PodFacts[] {
    return this.indexes.podsByOwner.get(statefulSetUid);
  }

  podsWithoutOwner(namespace: string): PodFacts[] {
    return this.indexes.podsWithoutOwner.get(namespace);
  }

  temporaryPodEventsOf(set: StatefulSetFacts) {
    return this.events
      .ofTemporaryPods(set.namespace ?? '')
      .filter(({ involved }) => isTemporaryPodOf(set, involved.name));
  }

  revisionsOf(statefulSetUid: string) {
    return this.indexes.revisionsByOwner.get(statefulSetUid);
  }

  formerClaimsOf(set: StatefulSetFacts): ClaimFacts[] {
    const { claimsBySetName, podsByClaim } = this.indexes;
    const { namespace } = set;
    return claimsBySetName
      .get(objectKey(namespace, set.name))
      .filter(
        it =>
          this.#hasNoSet(it) &&
          podsByClaim.count(objectKey(namespace, it.name)) === 0 &&
          matchesLabels(set, it.labels),
      );
  }

  releaseClaimsOf({ namespace, matchLabels }: StatefulSetFacts): ClaimFacts[] {
    return releaseKeys(namespace, matchLabels)
      .flatMap(key => this.indexes.claimsByRelease.get(key))
      .filter(it => this.#hasNoSet(it));
  }

  copyClaimsOf({ namespace, name }: StatefulSetFacts): ClaimFacts[] {
    return this.indexes.claimsByCopiedApp.get(objectKey(namespace, name));
  }

  claimsNamedAfter(set: StatefulSetFacts): ClaimFacts[] {
    return ofClaims(set, this.indexes.claimsByStem, it => it.name);
  }

  volumesNamedAfter(set: StatefulSetFacts): PersistentVolumeFacts[] {
    return ofClaims(set, this.indexes.volumesByClaimStem, it => it.claim?.name);
  }

  snapshotsOf(set: StatefulSetFacts): VolumeSnapshotFacts[] {
    return ofClaims(set, this.indexes.snapshotsByClaimStem, it => it.claim);
  }

  copiesOfClaim(namespace: string, name: string) {
    const key = stemKey(namespace, name);
    const isIt = (claim = '') => originOfClaim(claim) === name;
    const { volumesByClaimStem, snapshotsByClaimStem } = this.indexes;
    return {
      volumes: volumesByClaimStem.get(key).filter(it => isIt(it.claim?.name)),
      snapshots: snapshotsByClaimStem.get(key).filter(it => isIt(it.claim)),
    };
  }

  contentsIn(namespace: string) {
    return this.indexes.contentsByNamespace.get(namespace);
  }

  attachmentsOf(persistentVolumeName: string) {
    return this.indexes.attachmentsByVolume.get(persistentVolumeName);
  }

  budgetsIn(namespace: string, labels: Labels = {}) {
    return this.indexes.budgetsByNamespace.near(namespace, labels);
  }

  setsIn(namespace: string, selector: Labels = {}): StatefulSetFacts[] {
    const { setsByNamespace, podsByNamespace } = this.indexes;
    const sets = setsByNamespace.near(namespace, selector);
    if (sets.length === setsByNamespace.count(namespace)) return sets;
    const owners = podsByNamespace
      .near(namespace, selector)
      .flatMap(it => this.get('statefulsets', it.owner?.uid ?? '') ?? []);
    return [...new Set([...sets, ...owners])];
  }

  setsGovernedBy(namespace: string, service: string): StatefulSetFacts[] {
    return this.indexes.setsByService.get(objectKey(namespace, service));
  }

  servicesIn(namespace: string, labels: Labels = {}) {
    return this.indexes.servicesByNamespace.near(namespace, labels);
  }

  nodes(): NodeFacts[] {
    // Sorted, because a forecast picks the first suitable node, and a heartbeat must not change that.
    this.#nodes ??= Object.freeze(
      [...this.all('nodes')].sort((a, b) => (a.name < b.name ? -1 : 1)),
    ) as NodeFacts[];
    return this.#nodes;
  }

  stampOf(namespace: string | undefined): symbol {
    if (!this.#stamps.has(namespace)) this.#stamps.set(namespace, Symbol());
    return this.#stamps.get(namespace)!;
  }

  slicesOf(namespace: string, serviceName: string) {
    return this.indexes.slicesByService.get(objectKey(namespace, serviceName));
  }

  eventsOf(involvedUid: string) {
    return this.events.of(involvedUid);
  }

  eventsAbout(kind: string, namespace: string, name: string) {
    return this.events.about(kind, namespace, name);
  }

  /** Replaces `before`, which must be the stored facts of this UID. */
  put(resource: ResourceName, facts: Facts, before: Facts | undefined): void {
    if (before) this.drop(resource, before);
    this.#noteChange(resource, facts);
    this.#objects(resource).set(facts.uid, facts);
    this.#names(resource).set(objectKey(facts.namespace, facts.name), facts);
    for (const index of this.indexes.of(resource)) index.add(facts);
  }

  drop(resource: ResourceName, facts: Facts): void {
    this.#noteChange(resource, facts);
    this.#objects(resource).delete(facts.uid);
    this.#names(resource).delete(objectKey(facts.namespace, facts.name));
    for (const index of this.indexes.of(resource)) index.remove(facts);
  }

  #hasNoSet({ namespace, name }: ClaimFacts): boolean {
    const { setsByClaimStem, setsByClaim } = this.indexes;
    return (
      setsByClaimStem.count(stemKey(namespace, name)) === 0 &&
      setsByClaim.count(objectKey(namespace, name)) === 0
    );
  }

  #noteChange(resource: ResourceName, { namespace }: Facts): void {
    if (resource === 'nodes') this.#nodes = undefined;
    else this.#stamps.delete(namespace);
  }

  #objects(resource: ResourceName): Map<string, Facts> {
    return this.#byUid.get(resource)!;
  }

  #names(resource: ResourceName): Map<string, Facts> {
    return this.#byName.get(resource)!;
  }
}
