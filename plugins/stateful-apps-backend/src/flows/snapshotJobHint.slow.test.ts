import { ANNOTATION_SNAPSHOTS } from '@stateful-apps/backstage-plugin-common';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(60_000);

const LOOK_EVERY_MS = 500;
/** Empty servers form a cluster after 13 s. */
const WITHIN_MS = 30_000;

describe('data loss on all servers', () => {
  it('points to the snapshot job that the StatefulSet names', async () => {
    const stage = await PracticeDriver.start(1, 'container');
    try {
      stage.world.store.update(
        'statefulsets',
        stage.namespace,
        stage.set,
        ({ metadata }) => {
          metadata.annotations = {
            ...metadata.annotations,
            [ANNOTATION_SNAPSHOTS]: 'cronjob/save',
          };
        },
      );
      const pods = (await stage.pods()).map(({ metadata }) => metadata.name);
      await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
      const next = new Map<string, string | undefined>();
      const end = stage.now() + WITHIN_MS;
      while (stage.now() < end) {
        await stage.pass(LOOK_EVERY_MS);
        const { verdict } = (await stage.view())!;
        next.set(verdict.reason, verdict.next?.sentence);
      }
      for (const reason of ['AllLost', 'RecreatedEmpty']) {
        expect(next.get(reason)).toContain(
          'cronjob/save takes snapshots; check where it stores them.',
        );
      }
    } finally {
      await stage.stop();
    }
  });
});
