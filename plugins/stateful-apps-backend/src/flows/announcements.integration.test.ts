import {
  coreServices,
  createBackendPlugin,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { VERDICT_TOPIC } from '@stateful-apps/backstage-plugin-node';
import express from 'express';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

/** A stand-in for the notifications backend that records each notification. */
function notificationsInto(sent: any[]) {
  return createBackendPlugin({
    pluginId: 'notifications',
    register(env) {
      env.registerInit({
        deps: {
          httpAuth: coreServices.httpAuth,
          httpRouter: coreServices.httpRouter,
        },
        async init({ httpAuth, httpRouter }) {
          const router = express.Router().use(express.json());
          router.post('/', async (request, response) => {
            await httpAuth.credentials(request, { allow: ['service'] });
            sent.push(request.body);
            response.json([]);
          });
          httpRouter.use(router);
        },
      });
    },
  });
}

/** A pod whose container is waiting with this reason. */
function failingPod(reason: string) {
  const pod = rawPod('web', 0, { ready: false, restarts: 7 });
  (pod.status as any).containerStatuses[0].state = { waiting: { reason } };
  return pod;
}

describe('an app whose status worsens', () => {
  const gateway = new FakeGateway();

  beforeAll(() => {
    gateway.put(
      'statefulsets',
      rawStatefulSet('web', {
        labels: { 'stateful-apps.io/entity': 'component.default.web' },
      }),
    );
    gateway.put('pods', rawPod('web', 0));
  });

  it('publishes an event and notifies its owners with the next step', async () => {
    const sent: any[] = [];
    const published: any[] = [];
    const plugin = await startPlugin({
      gateway,
      config: { statefulApps: { notifications: { delay: '0s' } } },
      features: [
        notificationsInto(sent),
        createServiceFactory({
          service: eventsServiceRef,
          deps: {},
          factory: () => ({
            publish: async event => {
              published.push(event);
            },
          }),
        }),
      ],
    });
    const path = '/apps/one/course/web';
    await plugin.ready(path);
    await eventually(async () => {
      const { items } = await (
        await fetch(`${plugin.url}${path}/timeline`)
      ).json();
      return items.length > 0;
    }, 'a first verdict');
    expect(published).toEqual([]);

    gateway.put('pods', failingPod('CrashLoopBackOff'));
    await eventually(() => sent.length > 0, 'a notification');
    await eventually(
      () => published.some(it => it.eventPayload.state === 'needs-person'),
      'an event',
    );
    const { recipients, payload } = sent[0];
    expect(recipients.entityRef).toEqual(['component:default/web']);
    expect(payload).toMatchObject({
      title: 'course/web on one requires action',
      // The catalog has no such entity.
      link: '/stateful-apps/one/course/web',
    });
    const { topic, eventPayload } = published.at(-1);
    expect(topic).toBe(VERDICT_TOPIC);
    expect(eventPayload).toMatchObject({
      app: { cluster: 'one', namespace: 'course', name: 'web' },
      entityRefs: ['component:default/web'],
      state: 'needs-person',
    });
    expect(payload.description).toContain(eventPayload.sentence);

    gateway.put('pods', failingPod('ImagePullBackOff'));
    await eventually(() => sent.length > 1, 'a notification of the new reason');
    await eventually(
      () => published.at(-1).eventPayload.reason === 'ImagePullBackOff',
      'an event of the new reason',
    );
    expect(published.at(-1).eventPayload).toMatchObject({
      was: 'needs-person',
      state: 'needs-person',
    });
    await plugin.stop();
  });

  it('still reports its status without a notifications backend', async () => {
    const plugin = await startPlugin({
      gateway,
      config: { statefulApps: { notifications: { delay: '0s' } } },
    });
    await plugin.ready('/apps/one/course/web');
    const answer = await fetch(`${plugin.url}/apps/one/course/web`);
    expect((await answer.json()).verdict.state).not.toBe('healthy');
    await plugin.stop();
  });
});
