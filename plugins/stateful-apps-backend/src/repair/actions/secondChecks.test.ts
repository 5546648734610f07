import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { setStrategy } from './borrowedFields';
import { changeSet } from './changeSet';
import { deleteClaim } from './deleteObjects';
import { recoverPeers } from './recoverPeers';
import { removeRescue } from './rescuePod';
import { checkRestorePath } from './restorePath';
import { saveVerified } from './saveData';
import { undoAction } from './undoAction';

const servers = ['db-0', 'db-1'].map(pod => ({
  pod,
  podUid: pod,
  container: 'main',
  containerId: 'first',
  dataPath: '/data',
}));

const runningPod = (metadata, containerID = 'first') => ({
  metadata,
  status: {
    containerStatuses: [{ name: 'main', containerID, state: { running: {} } }],
  },
});

let context;
beforeEach(() => {
  context = actionContext({
    'db-0': runningPod({ uid: 'db-0' }),
    'db-1': runningPod({ uid: 'db-1' }),
  });
});

describe('paused rollouts', () => {
  const resume = () =>
    setStrategy({ strategy: { type: 'RollingUpdate' } }, context);

  beforeEach(() => {
    context.objects.db.spec.updateStrategy = { type: 'OnDelete' };
    const { revision } = context.run.plan;
    context.watched.pods = [{ revision }, { revision }];
  });

  it('resume once all pods have the newest template', async () => {
    await resume();
    expect(context.gateway.patchObject.mock.calls[0][1].spec).toEqual({
      updateStrategy: { type: 'RollingUpdate' },
    });
  });

  it('stay paused while one pod has the old template', async () => {
    context.watched.pods[1].revision = 'old';
    await expect(resume()).rejects.toThrow('rollouts stay paused');
    expect(context.writes).toEqual([]);
  });

  it.each([
    ['has an unobserved change', { generation: 2 }, 'rollouts stay paused'],
    ['was recreated', { uid: 'other' }, 'deleted or recreated'],
  ])('stay paused if the StatefulSet %s', async (_, change, message) => {
    Object.assign(context.objects.db.metadata, change);
    await expect(resume()).rejects.toThrow(message);
    expect(context.writes).toEqual([]);
  });

  it('get no new image if something else has resumed them', async () => {
    context.objects.db.spec.updateStrategy.type = 'RollingUpdate';
    const change = { container: 'main', image: 'consul:1.15' };
    await expect(changeSet({ change, isPaced: true }, context)).rejects.toThrow(
      'changed the update strategy',
    );
    expect(context.writes).toEqual([]);
  });
});

describe('a recovery with peers.json', () => {
  const action = { type: 'recover-peers', servers, peers: [] };
  const commands = () =>
    context.gateway.run.mock.calls.map(([, { command }]) => command);
  const failInSecond = name =>
    context.gateway.run.mockImplementation(async ({ pod }, { command }) => ({
      exitCode: pod === 'db-1' && command === name ? 1 : 0,
      stdout: '',
      stderr: '',
    }));
  const CHANGES = [
    ['was replaced', runningPod({ uid: 'other' })],
    ['has restarted', runningPod({ uid: 'db-1' }, 'second')],
  ];

  it.each(CHANGES)('does not start if one server %s', async (_, pod) => {
    context.objects['db-1'] = pod;
    await expect(recoverPeers(action, context)).rejects.toThrow(
      'Nothing was changed',
    );
    expect(commands()).toEqual([]);
  });

  it('removes the files and restarts no server if one write fails', async () => {
    failInSecond('stage-peers');
    await expect(recoverPeers(action, context)).rejects.toThrow(
      'No server was restarted',
    );
    expect(commands()).toEqual([
      'stage-peers',
      'stage-peers',
      'unstage-peers',
      'unstage-peers',
    ]);
  });

  it('is reverted while all servers are unchanged', async () => {
    expect(await undoAction(action, context)).toBe(true);
  });

  it.each([
    ...CHANGES,
    [
      'is Terminating',
      runningPod({ uid: 'db-1', deletionTimestamp: '2026-11-22T10:00:00Z' }),
    ],
  ])('is not reverted if one server %s', async (_, pod) => {
    context.objects['db-1'] = pod;
    expect(await undoAction(action, context)).toBe(false);
    expect(commands()).toEqual([]);
  });

  it('reports a file that could not be removed', async () => {
    failInSecond('unstage-peers');
    expect(await undoAction(action, context)).toMatch(
      'peers.json may still exist in db-1',
    );
  });
});

it("keeps another pod that has taken the rescue pod's name", async () => {
  await expect(removeRescue({ rescuePod: 'db-0' }, context)).rejects.toThrow(
    'not created by a repair',
  );
  expect(context.writes).toEqual([]);
});

it('does not report a refused deletion as done', async () => {
  context.gateway.deleteObject.mockRejectedValue(
    new GatewayError('forbidden', 'Denied.'),
  );
  await expect(
    deleteClaim({ claim: 'data-db-0', claimUid: 'claim' }, context),
  ).rejects.toThrow('Denied.');
});

it('requires the snapshotToken on every new server', async () => {
  context.gateway.run = async ({ pod }) => ({
    exitCode: 0,
    stdout: JSON.stringify({ token: { isConfigured: pod !== 'db-2' } }),
  });
  const check = (...pods) =>
    checkRestorePath(context, servers[0], {
      successors: pods.map(pod => ({ pod })),
    });
  await expect(check('db-1')).resolves.toBeUndefined();
  await expect(check('db-1', 'db-2')).rejects.toThrow('initial_management');
});

it('does not accept a damaged copy as saved', async () => {
  context.gateway.save = async function* save() {
    yield Buffer.from('not an archive');
  };
  context.backups = {
    save: (_hold, _name, bytes, verify) => verify(bytes).then(() => ({})),
  };
  await expect(
    saveVerified(
      context,
      { target: servers[0], content: 'snapshot' },
      { name: 'db-0.snap', expected: 'snapshot' },
    ),
  ).rejects.toThrow(/failed verification.* data is unchanged\. Try again\.$/);
});
