import {
  LeftoverClaimsView,
  ProtectionState,
  ToolRestore,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { OwnedApp } from '../disasters/OwnedApp';
import { Run } from '../Run';
import { eventually } from '../settle';

/** Waits for this state, and returns its reason. */
export function shows(
  app: OwnedApp,
  state: ProtectionState,
  reason: RegExp,
): Promise<string> {
  return eventually(90_000, async () => {
    const { protection } = await app.view();
    assert.match(protection?.reason ?? '', reason);
    assert.equal(protection?.state, state, protection?.reason);
    return protection.reason;
  });
}

/** The first restore on a deleted app's page. */
export function restoreOfDeleted(app: OwnedApp): Promise<ToolRestore> {
  return eventually(90_000, async () => {
    const { deleted } = (await app.backend.api.get(
      `/api/stateful-apps/leftover-claims?${new URLSearchParams({ ...app.ref })}`,
    )) as LeftoverClaimsView;
    return deleted?.restores?.[0] ?? assert.fail('No Backup is named.');
  });
}

/** A CronJob whose Jobs do not retry. */
export function cronJob(name: string, schedule: string, pod: object): object {
  const template = { metadata: {}, spec: { restartPolicy: 'Never', ...pod } };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: { schedule, jobTemplate: { spec: { backoffLimit: 0, template } } },
  };
}

/** The annotations that make a Backup use the run's VolumeSnapshotClass, whose location is stated. */
export async function classChoice({ kubectl, prefix }: Run): Promise<object> {
  const [{ driver }] = await kubectl.get([`volumesnapshotclass/${prefix}`]);
  return { [`velero.io/csi-volumesnapshot-class_${driver}`]: prefix };
}
