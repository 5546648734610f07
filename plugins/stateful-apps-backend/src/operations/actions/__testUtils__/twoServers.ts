import { actionContext } from '../../../__testUtils__/actionContext';

export const servers = ['db-0', 'db-1'].map(pod => ({
  pod,
  podUid: pod,
  container: 'main',
  containerId: 'first',
  dataPath: '/data',
}));

export const runningPod = (metadata, containerID = 'first') => ({
  metadata,
  status: {
    containerStatuses: [{ name: 'main', containerID, state: { running: {} } }],
  },
});

/** The context of an action while both `servers` run unchanged. */
export const twoServersContext = () =>
  actionContext({
    'db-0': runningPod({ uid: 'db-0' }),
    'db-1': runningPod({ uid: 'db-1' }),
  });

/** States of `db-1` that differ from its entry in `servers`. */
export const CHANGES = [
  ['was replaced', runningPod({ uid: 'other' })],
  ['has restarted', runningPod({ uid: 'db-1' }, 'second')],
];

export const commandsRun = context =>
  context.gateway.run.mock.calls.map(([, { command }]) => command);

export const failInSecond = (context, name) =>
  context.gateway.run.mockImplementation(async ({ pod }, { command }) => ({
    exitCode: pod === 'db-1' && command === name ? 1 : 0,
    stdout: '',
    stderr: '',
  }));
