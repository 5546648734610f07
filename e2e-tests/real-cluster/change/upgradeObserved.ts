import {
  BackupsView,
  LeftoverClaimsView,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { appPath } from '../backend/appPath';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';
import { setsOf } from './upgradedDatabase';

/** The story's `statefulApps.notifications.delay`. */
export const DELAY_SECONDS = 20;
/** That delay, and the next check for problems that are due. */
const QUIET_MS = (DELAY_SECONDS + 20) * 1000;

/** The apps that an upgrade must leave as they are. */
export interface UpgradedApps {
  healthy: ChangedApp;
  emptied: ChangedApp;
  deleted: ChangedApp;
  database: OwnedApp;
}

interface Notification {
  id: string;
  updated?: string;
  payload: { title: string; description?: string; topic?: string };
}

/** The guest's notifications. A repeated alert replaces the earlier one, and so changes `updated`. */
export async function alertsOf({ run }: ChangedApp): Promise<Notification[]> {
  const { notifications } = (await run.api.get(
    '/api/notifications?limit=100',
  )) as { notifications: Notification[] };
  return notifications.map(({ id, updated, payload }) => ({
    id,
    updated,
    payload,
  }));
}

/** The IDs of an app's backups, or of those with this trigger, oldest first. */
export async function backupsOf(
  { run, ref }: ChangedApp,
  trigger?: string,
): Promise<string[]> {
  const { items } = (await run.api.get(
    `${appPath(ref)}/backups`,
  )) as BackupsView;
  return items
    .filter(it => !trigger || it.trigger === trigger)
    .map(it => it.id)
    .reverse();
}

/** The UIDs of the pods and PVCs in the app's namespace. */
export function objectsOf(app: ChangedApp): Promise<string> {
  return app.kubectl('get', 'pods,pvc', '-o=jsonpath={.items[*].metadata.uid}');
}

async function observe({ healthy, emptied, deleted, database }: UpgradedApps) {
  const { api } = healthy.run;
  const reasons: string[] = [(await database.view()).verdict.reason];
  const records = await setsOf(database);
  for (const app of [healthy, emptied]) {
    reasons.push((await api.app(app.ref)).verdict.reason);
    const { items } = (await api.get(
      `${appPath(app.ref)}/timeline?limit=200`,
    )) as TimelineView;
    records.push(...items.map(it => `${it.at} ${it.reason}`));
    records.push(...(await backupsOf(app)));
  }
  const remains = (await api.get(
    `/api/stateful-apps/leftover-claims?${new URLSearchParams({ ...deleted.ref })}`,
  )) as LeftoverClaimsView;
  const { deletedAt, claims } = remains.deleted!;
  return {
    state: { reasons, deletedAt, claims },
    records,
    alerts: await alertsOf(healthy),
  };
}

/** Fails if a deployment changes a status, drops a backup, a set or an event, or repeats an alert. Returns the new alerts. */
export async function keepsAll(
  apps: UpgradedApps,
  deploy: () => Promise<void>,
): Promise<Notification[]> {
  const before = await observe(apps);
  await deploy();
  // An app is Unknown until its first probe.
  await eventually(120_000, async () =>
    assert.deepEqual((await observe(apps)).state, before.state),
  );
  await sleep(QUIET_MS);
  const { state, records, alerts } = await observe(apps);
  assert.deepEqual(state, before.state);
  assert.deepEqual(
    before.records.filter(it => !records.includes(it)),
    [],
  );
  const isNew = ({ id }: Notification) =>
    before.alerts.every(it => it.id !== id);
  assert.deepEqual(
    alerts.filter(it => !isNew(it)),
    before.alerts,
  );
  return alerts.filter(isNew);
}
