import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  RetainedContent,
  RetainedSnapshot,
  SnapshotContentFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { nameRetained, splitSnapshotName } from '@stateful-apps/engine/status';
import { OwnerRecord } from '../auth/SnapshotOwners';
import { recordOfContent } from '../status/snapshotRecords';
import { retainedIn, snapshotsIn } from '../watch/imports';
import { ClusterStore } from '../watch/types';
import { KnownApp } from './KnownApps';

/** What one app has retained. */
export interface RetainedRemains {
  ref: AppRef;
  /** Those that the cluster has, newest first. */
  contents: RetainedContent[];
  /** Those whose names give their PVC and set, so that they can be imported. */
  snapshots: RetainedSnapshot[];
}

/** A content from an app's lifetime belongs to its last owners, and any other to its recorded ones. */
export function ownersOfContent(
  { creationTimestamp = '', isPreProvisioned }: SnapshotContentFacts,
  app: KnownApp | undefined,
  recorded: string[] = [],
): string[] {
  if (!app || isPreProvisioned) return recorded;
  const at = Date.parse(creationTimestamp);
  const isFromLifetime =
    at >= Date.parse(app.last.createdAt ?? '') &&
    !(at > Date.parse(app.deletedAt ?? ''));
  return isFromLifetime ? app.last.owners : recorded;
}

/**
 * The retained contents of a namespace that a caller may see, by app. A content
 * belongs to the app of its record, or else to a known app that had its PVC.
 */
export function retainedRemains(
  store: ClusterStore,
  { cluster, namespace }: Omit<AppRef, 'name'>,
  sources: {
    known: readonly KnownApp[];
    records: ReadonlyMap<string, OwnerRecord>;
    /** The recorded snapshots that the cluster has no content for. */
    missing: readonly RetainedContent[];
    mayRead: (app: AppResource) => boolean;
  },
): RetainedRemains[] {
  const { records, missing, mayRead } = sources;
  const known = sources.known.filter(
    ({ ref }) => ref.cluster === cluster && ref.namespace === namespace,
  );
  const knownAs = (name: string) => known.find(it => it.ref.name === name);
  const byApp = new Map<string, RetainedContent[]>();
  for (const each of [...retainedIn(store, namespace), ...missing]) {
    const { content } = each;
    const record = recordOfContent(records, content);
    const name =
      record?.name ??
      known.find(({ last }) =>
        splitSnapshotName(content.snapshot.name, it =>
          last.claims.includes(it),
        ),
      )?.ref.name;
    if (!name) continue;
    const owners = ownersOfContent(content, knownAs(name), record?.owners);
    if (!mayRead({ ref: { cluster, namespace, name }, owners })) continue;
    if (!byApp.has(name)) byApp.set(name, []);
    byApp.get(name)!.push(each);
  }
  return [...byApp].map(([name, contents]) => ({
    ref: { cluster, namespace, name },
    contents: contents.filter(it => !it.recorded),
    snapshots: nameRetained(
      contents,
      // The record of an app expires before those of its handles.
      claim =>
        knownAs(name)?.last.claims.includes(claim) ||
        /^(.+)-\d+$/.exec(claim)?.[1].endsWith(`-${name}`) === true,
      snapshotsIn(store, namespace),
    ),
  }));
}
