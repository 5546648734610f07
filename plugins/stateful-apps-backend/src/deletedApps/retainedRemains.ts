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
  /** Newest first. */
  contents: RetainedContent[];
  /** Those whose names give their PVC and set, so that they can be imported. */
  snapshots: RetainedSnapshot[];
}

function isFromLifetimeOf(
  { last, deletedAt }: KnownApp,
  { creationTimestamp = '', isPreProvisioned }: SnapshotContentFacts,
): boolean {
  const at = Date.parse(creationTimestamp);
  return (
    !isPreProvisioned &&
    at >= Date.parse(last.createdAt ?? '') &&
    !(at > Date.parse(deletedAt ?? ''))
  );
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
    mayRead: (app: AppResource) => boolean;
  },
): RetainedRemains[] {
  const { records, mayRead } = sources;
  const known = sources.known.filter(
    ({ ref }) => ref.cluster === cluster && ref.namespace === namespace,
  );
  const knownAs = (name: string) => known.find(it => it.ref.name === name);
  const byApp = new Map<string, RetainedContent[]>();
  for (const each of retainedIn(store, namespace)) {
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
    const app = knownAs(name);
    const owners =
      app && isFromLifetimeOf(app, content) ? app.last.owners : record?.owners;
    if (!mayRead({ ref: { cluster, namespace, name }, owners: owners ?? [] }))
      continue;
    if (!byApp.has(name)) byApp.set(name, []);
    byApp.get(name)!.push(each);
  }
  return [...byApp].map(([name, contents]) => ({
    ref: { cluster, namespace, name },
    contents,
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
