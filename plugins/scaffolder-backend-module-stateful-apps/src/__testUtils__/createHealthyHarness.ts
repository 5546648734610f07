import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { ActionHarness } from './ActionHarness';
import { fixtureView } from './fixtureView';

/**
 * A harness in which every app is healthy and the catalog has this component.
 */
export function createHealthyHarness(component: string): ActionHarness {
  const rig = new ActionHarness();
  rig.apps.views = [fixtureView('consul-healthy')];
  rig.apps.repairs.inputs = [loadFixture('consul-healthy')];
  rig.apps.members = { pod: 'consul-0', text: 'Node  Address\n' };
  rig.catalog = catalogServiceMock({
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: { name: component, namespace: 'default' },
      },
    ],
  });
  // An operator approves the plan of a restore as soon as the log links to it.
  rig.onSleep = () => {
    const link = /https:\S+repair=restore\S+/.exec(rig.lines.at(-1) ?? '');
    if (!link) return;
    const query = new URL(link[0]).searchParams;
    rig.apps.repairs.approve({
      planId: 'read',
      reason: 'Test',
      request: {
        repair: 'restore',
        backup: query.get('backup'),
        ...(query.has('key') && { keys: query.getAll('key') }),
        ...(query.has('prefix') && { prefix: query.get('prefix') }),
      },
    });
  };
  return rig;
}
