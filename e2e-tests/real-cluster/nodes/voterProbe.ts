import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { strict as assert } from 'node:assert';
import { ChangedApp } from '../change/ChangedApp';
import { startReleased } from '../change/reruns';
import { untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';

const ADOPT: RepairRequest = {
  repair: 'update',
  settings: { readinessProbe: true },
};

/** Runs an operation, after which all servers must be ready and have the data. */
async function operate(
  app: ChangedApp,
  request: RepairRequest,
): Promise<string> {
  const result = await app.operate(request);
  await untilHealthy(app.run, app.ref);
  assert.deepEqual(await app.pods('.status.containerStatuses[0].ready'), [
    'true',
    'true',
    'true',
  ]);
  assert.equal(await app.sh(2, 'consul kv get kept'), 'yes');
  return result;
}

export async function loseTwoAndRepair(app: ChangedApp): Promise<string> {
  await app.kubectl(
    'delete',
    'pvc',
    'data-app-1',
    'data-app-2',
    '--wait=false',
    '--ignore-not-found',
  );
  await app.kubectl(
    'delete',
    'pod',
    'app-1',
    'app-2',
    '--force',
    '--grace-period=0',
  );
  await eventually(180_000, async () =>
    assert.equal((await app.run.api.app(app.ref)).verdict.reason, 'QuorumLost'),
  );
  const [survivor] = await app.pods('.status.containerStatuses[0].ready');
  assert.equal(survivor, 'true');
  return operate(app, { repair: 'quorum' });
}

/** Moves a released Consul to the probe that waits for the vote, and back. */
export async function probeAdopted(app: ChangedApp, tls?: true): Promise<void> {
  const change = async (request: RepairRequest, probes: number) => {
    const result = await operate(app, request);
    const found = await app.pods(
      '.spec.containers[0].startupProbe.failureThreshold',
    );
    assert.equal(found.filter(Boolean).length, probes);
    return result;
  };
  await app.step('an update adopts the probe', async () => {
    await startReleased(app, 'consul', tls);
    await app.sh(0, 'consul kv put kept yes');
    return change(ADOPT, 3);
  });
  await app.step('a rollback returns to pods without it', () =>
    change({ repair: 'roll-back' }, 0),
  );
  await app.step('another rollback returns to pods with it', () =>
    change({ repair: 'roll-back' }, 3),
  );
  await app.step('a lost quorum is repaired', () => loseTwoAndRepair(app));
}

/** The new servers of a lost quorum are not ready until the repair gives them a vote. */
export async function repairedUnready(
  app: ChangedApp,
  input: object,
): Promise<void> {
  await app.step('a lost quorum is repaired', async () => {
    await app.create(app.consul(input));
    await app.sh(0, 'consul kv put kept yes');
    return loseTwoAndRepair(app);
  });
}
