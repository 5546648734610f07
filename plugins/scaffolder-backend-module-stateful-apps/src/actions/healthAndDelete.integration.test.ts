import { ActionHarness } from '../__testUtils__/ActionHarness';
import { fixtureView } from '../__testUtils__/fixtureView';

const HEALTH = 'stateful-apps:consul:health';
const DELETE = 'stateful-apps:delete';
const input = { cluster: 'practice', namespace: 'course', name: 'consul' };

describe('stateful-apps:consul:health', () => {
  it('outputs the status for later steps', async () => {
    const rig = new ActionHarness();
    rig.apps.views = [fixtureView('consul-healthy')];
    await rig.run(HEALTH, { ...input, failWhenWorseThan: 'healthy' });
    expect(rig.outputs).toMatchObject({
      appId: 'practice/course/consul',
      state: 'healthy',
      canLose: 1,
      leader: expect.stringMatching(/^consul-headless-\d$/),
    });
  });

  it('sets its outputs, then fails if the state is worse than allowed', async () => {
    const rig = new ActionHarness();
    rig.apps.views = [fixtureView('consul-quorum-lost-survivor-has-data')];
    await rig.run(HEALTH, input);
    expect(rig.outputs.state).toBe('needs-person');
    await expect(
      rig.run(HEALTH, { ...input, failWhenWorseThan: 'unknown' }),
    ).rejects.toThrow('is needs-person, which is worse than unknown: ');
  });

  it('refuses an app that is not Consul', async () => {
    const rig = new ActionHarness();
    rig.apps.views = [fixtureView('web-two-identities')];
    await expect(rig.run(HEALTH, input)).rejects.toThrow(
      'web on course is not a Consul cluster',
    );
  });

  it('fails with a sentence and no stack', async () => {
    const rig = new ActionHarness();
    const error = await rig.run(HEALTH, input).catch(failure => failure);
    expect(error.stack).toBe(`Error: ${error.message}`);
    const refused = await rig
      .run(HEALTH, { ...input, namespace: 'No Namespace' })
      .catch(failure => failure);
    expect(refused.stack).toBe(`InputError: ${refused.message}`);
  });

  it("passes on the backend's message", async () => {
    const rig = new ActionHarness();
    await expect(rig.run(HEALTH, input)).rejects.toThrow(
      /Cannot read the status of course\/consul on practice: .*There is no/,
    );
  });
});

describe('stateful-apps:delete', () => {
  it('keeps Secrets unless asked otherwise, and lists them', async () => {
    const rig = new ActionHarness();
    await rig.run(DELETE, input);
    expect(rig.outputs).toEqual({
      appId: 'practice/course/consul',
      changed: true,
      changes: 1,
      kept: ['Secret course/consul-gossip'],
    });
    expect(rig.log).toContain('deleted   StatefulSet course/consul');
    expect(rig.log).toContain('kept      Secret course/consul-gossip');
  });

  it('deletes them when asked to', async () => {
    const rig = new ActionHarness();
    await rig.run(DELETE, { ...input, deleteSecrets: true });
    expect(rig.outputs).toMatchObject({ changes: 2, kept: [] });
  });

  it.each([{}, { deleteClaims: true }, { deleteData: true }])(
    'accepts a loss of data only by name, with %j',
    async choices => {
      const rig = new ActionHarness();
      const deleteApp = jest.spyOn(rig.apps, 'deleteApp');
      await rig.run(DELETE, { ...input, ...choices });
      expect(deleteApp.mock.calls[0][0].deleteData).toBe(
        'deleteData' in choices,
      );
    },
  );

  it('deletes nothing in a dry run, and once in a recovered task', async () => {
    const rig = new ActionHarness();
    await rig.run(DELETE, input, { isDryRun: true });
    expect(rig.apps.calls).toMatchObject([{ dryRun: true }]);
    expect(rig.log).toContain('would be deleted');
    await rig.run(DELETE, input);
    await rig.run(DELETE, input);
    expect(rig.apps.calls).toHaveLength(2);
  });

  it('reports the object that failed and how to continue', async () => {
    const rig = new ActionHarness();
    rig.apps.deleteAnswer = {
      outcome: 'failed',
      failure: {
        object: {
          apiVersion: 'v1',
          kind: 'Service',
          namespace: 'course',
          name: 'consul',
        },
        message: 'forbidden',
        next: 'Run it again.',
      },
    };
    await expect(rig.run(DELETE, input)).rejects.toThrow(
      'Service course/consul: forbidden Run it again.',
    );
    expect(rig.checkpoints.size).toBe(0);
  });

  it('does not deny a deletion that got no answer', async () => {
    const rig = new ActionHarness();
    rig.apps.deleteApp = () => Promise.reject(new TypeError('fetch failed'));
    await expect(rig.run(DELETE, input)).rejects.toThrow(
      'was not confirmed, and may have happened',
    );
  });
});
