import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  EventFacts,
  FactsByResource,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { compact } from '../../lib/compact';
import { StoreEvent } from '../types';
import { affectedStatefulSets } from './affectedStatefulSets';
import { DefaultClusterStore } from './DefaultClusterStore';
import { compareResourceVersions } from './keys';

const KINDS_WITH_EVENTS: ReadonlySet<string> = new Set([
  'StatefulSet',
  'Pod',
  'PersistentVolumeClaim',
]);

/**
 * Whether an object can concern a StatefulSet at all. Most pods and events of
 * a large cluster cannot, and are most of its size.
 */
function isRelevant<R extends ResourceName>(
  resource: R,
  facts: FactsByResource[R],
): boolean {
  if (resource === 'pods') {
    // Any pod whose name ends in a number can have a replica's name.
    const { owner, ordinal } = facts as PodFacts;
    return !owner || owner.kind === 'StatefulSet' || ordinal !== undefined;
  }
  if (resource === 'events') {
    return KINDS_WITH_EVENTS.has((facts as EventFacts).involved.kind);
  }
  // Velero deletes its own snapshots when the Backup ends. They count only through it.
  return !('veleroBackup' in facts);
}

/**
 * Applies one change and returns the UIDs of the affected StatefulSets. It
 * depends only on the store and the event.
 *
 * A new UID under the same name replaces the old object. For the same UID, the
 * newer version wins.
 *
 * @param progressed - Gets a StatefulSet whose primary only reports a later position.
 */
export function applyEvent(
  store: DefaultClusterStore,
  event: StoreEvent,
  progressed?: Set<string>,
): ReadonlySet<string> {
  const touched = new Set<string>();
  switch (event.type) {
    case 'upsert':
      upsert(store, event.resource, event.facts, touched, progressed);
      break;
    case 'delete':
      remove(store, event.resource, event.uid, touched);
      break;
    case 'retain':
      for (const facts of [...store.all(event.resource)]) {
        if (event.namespace && facts.namespace !== event.namespace) continue;
        if (event.uids.has(facts.uid)) continue;
        remove(store, event.resource, facts.uid, touched);
      }
      break;
    default:
      throw new TypeError(`No such store event: ${JSON.stringify(event)}`);
  }
  return touched;
}

function upsert<R extends ResourceName>(
  store: DefaultClusterStore,
  resource: R,
  facts: FactsByResource[R],
  touched: Set<string>,
  progressed = touched,
): void {
  const before = store.get(resource, facts.uid);
  if (!isRelevant(resource, facts)) {
    if (before) remove(store, resource, facts.uid, touched);
    return;
  }
  if (before && isOlder(facts, before)) return;
  if (resource === 'events') {
    store.events.add(facts as EventFacts);
    touch(store, resource, facts, touched);
    return;
  }
  const namesake = store.find(resource, facts.name, facts.namespace);
  if (namesake && namesake.uid !== facts.uid) {
    remove(store, resource, namesake.uid, touched);
  }
  const expected =
    before && resource === 'pods'
      ? withProgress(before as PodFacts, facts as PodFacts)
      : before;
  const changed = !expected || !sameApartFromVersion(expected, facts);
  if (before && changed) touch(store, resource, before, touched);
  const { resourceVersion } = facts;
  // The stored facts are compact already.
  const stored = changed ? compact(facts) : { ...expected, resourceVersion };
  store.put(resource, stored, before);
  if (changed) touch(store, resource, facts, touched);
  else if (expected !== before && isPrimary(facts as PodFacts))
    touch(store, resource, facts, progressed);
}

function remove<R extends ResourceName>(
  store: DefaultClusterStore,
  resource: R,
  uid: string,
  touched: Set<string>,
): void {
  const facts = store.get(resource, uid);
  if (!facts) return;
  touch(store, resource, facts, touched);
  if (resource === 'events') store.events.remove(uid);
  else store.drop(resource, facts);
}

function touch<R extends ResourceName>(
  store: DefaultClusterStore,
  resource: R,
  facts: FactsByResource[R],
  touched: Set<string>,
): void {
  for (const uid of affectedStatefulSets(store, resource, facts))
    touched.add(uid);
}

function isOlder(
  facts: { resourceVersion: string },
  known: { resourceVersion: string },
): boolean {
  const order = compareResourceVersions(
    facts.resourceVersion,
    known.resourceVersion,
  );
  return order !== undefined && order < 0;
}

/**
 * Each Patroni member reports its position every 10 s. A streaming replica's
 * progress can wait for the assessment that the primary's report causes.
 */
function withProgress(before: PodFacts, pod: PodFacts): PodFacts {
  const { position = 0, isStreaming } = pod.patroni ?? {};
  const hasAdvanced = position > (before.patroni?.position ?? Infinity);
  return hasAdvanced && (isStreaming || isPrimary(pod))
    ? { ...before, patroni: { ...before.patroni, position } }
    : before;
}

function isPrimary({ patroni }: PodFacts): boolean {
  return patroni?.role === 'primary';
}

/**
 * Nodes are updated every few minutes without a change to the stored fields.
 */
function sameApartFromVersion(
  a: { resourceVersion: string },
  b: { resourceVersion: string },
): boolean {
  return isDeepStrictEqual(
    { ...a, resourceVersion: '' },
    { ...b, resourceVersion: '' },
  );
}
