import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('recordAction', () => {
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  async function timeline(): Promise<TimelineEntry[]> {
    const { body } = await creator.ask(
      'GET',
      '/apps/one/course/web/timeline',
      '/apps/{cluster}/{namespace}/{name}/timeline',
    );
    return body.items ?? [];
  }

  beforeEach(async () => {
    creator = await startCreationService();
  });

  afterEach(() => creator.stop());

  it('records creations and deletions in the timeline with their user, even after the app is deleted', async () => {
    await creator.create(nginxRequest(), true);
    expect(await timeline()).toEqual([]);

    await creator.create(nginxRequest());
    await creator.clock.advance(1000);
    // Nothing is left to change.
    await creator.create(nginxRequest());
    const choices = {
      deleteClaims: true,
      deleteData: true,
      deleteSecrets: true,
    };
    await creator.remove('web', { ...choices, deleteData: false });
    await creator.remove('web', choices, true);
    await creator.remove('web', choices);

    const by = { lane: 'action', initiator: 'user:default/mock' };
    expect(await timeline()).toEqual([
      expect.objectContaining({
        ...by,
        reason: 'AppDeleted',
        evidence: expect.arrayContaining([
          { object: 'StatefulSet/web', field: 'change', value: 'deleted' },
        ]),
      }),
      expect.objectContaining({
        ...by,
        reason: 'AppCreated',
        sentence: 'The app was created: 5 objects.',
      }),
    ]);
  });

  it('records where a creation failed', async () => {
    creator.cluster.onWrite = async ({ resource }) => {
      if (resource === 'services') {
        throw new GatewayError('forbidden', 'A webhook refuses it.');
      }
    };
    await creator.create(nginxRequest());
    const [entry] = await timeline();
    expect(entry.sentence).toMatch(
      /^The app was changed: 1 object\. It failed partway, at Service course\/web: /,
    );
  });
});
