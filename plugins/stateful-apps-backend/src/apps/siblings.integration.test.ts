import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { SseReader } from '../__testUtils__/SseReader';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(60_000);

it('shows only the name and the ready pods of a sibling that the caller may not read', async () => {
  const gateway = new FakeGateway();
  for (const name of ['a', 'b', 'c']) {
    const annotations =
      name === 'c' ? {} : { 'stateful-apps.io/entity': 'component:default/db' };
    gateway.put('statefulsets', rawStatefulSet(name, { annotations }));
    gateway.put('pods', rawPod(name, 0));
  }
  gateway.put('poddisruptionbudgets', {
    metadata: { name: 'all', namespace: 'course', uid: 'all' },
    spec: { selector: {} },
  });
  const { resourceType } = statefulAppsAppReadPermission;
  const conditions = {
    resourceType,
    rule: 'IS_ENTITY_OWNER',
    params: { claims: ['group:default/shop'] },
  };
  const plugin = await startPlugin({
    gateway,
    config: { permission: { enabled: true } },
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: { name: 'db', namespace: 'default', uid: 'db' },
        relations: [{ type: 'ownedBy', targetRef: 'group:default/shop' }],
      },
    ],
    permissions: mockServices.permissions.mock({
      authorizeConditional: async () => [
        {
          result: AuthorizeResult.CONDITIONAL,
          pluginId: 'stateful-apps',
          resourceType,
          conditions,
        },
      ],
    }),
  });
  for (const name of ['a', 'b']) await plugin.ready(`/apps/one/course/${name}`);
  const reader = new SseReader(`${plugin.url}/apps/one/course/a/events`);
  try {
    const stopped = rawStatefulSet('c');
    gateway.put('pods', rawPod('c', 0, { ready: false }));
    gateway.put('statefulsets', {
      ...stopped,
      status: { ...stopped.status, readyReplicas: 0 },
    });
    const { view } = await reader.next(
      it => it.view?.siblings?.[1]?.readyPods === 0,
    );
    expect(view.siblings).toEqual([
      { name: 'b', readyPods: 1, isReadable: true },
      { name: 'c', readyPods: 0 },
    ]);
  } finally {
    reader.close();
    await plugin.stop();
  }
});
