import { SetupView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { CLUSTER } from '../backend/settings';
import { post } from '../create/directCreation';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

const SCRATCH_POD = 'app-upgrade-check';

/** The deletion takes the Lease and the RoleBindings with it, so the upgrade cannot even clean up. */
export async function namespaceDeleted(app: ChangedApp): Promise<void> {
  await app.step("the setup check reads the API server's clock", async () => {
    const { clusters } = await post<SetupView>(app.run, 'setup/check', {});
    const clock = clusters
      .find(it => it.name === CLUSTER)
      ?.checks.find(it => it.id === 'clock');
    assert.equal(clock?.status, 'passed');
    return clock?.message;
  });
  await app.step('the upgrade ends, and names its scratch pod', async () => {
    await app.create(app.consul({ image: 'hashicorp/consul:1.13' }));
    const { id } = await eventually(
      240_000,
      () => app.approve({ repair: 'upgrade', image: '1.14' }),
      5_000,
    );
    await eventually(120_000, () => app.kubectl('get', 'pod', SCRATCH_POD));
    await app.kubectl('delete', 'namespace', app.ref.namespace, '--wait=false');
    // Kubernetes deletes the pods first. Until the Lease follows, the cleanup could still succeed.
    await app.kubectl('delete', 'leases', '--all');
    await app.post(`repairs/${id}/cancel`, {});
    const { state, why = '' } = await app.ended(id);
    assert.equal(state, 'needs-person', why);
    assert(why.includes(`Pod ${SCRATCH_POD} could not be deleted`), why);
    return why;
  });
}
