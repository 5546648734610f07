import {
  CHANGES,
  commandsRun,
  failInSecond,
  runningPod,
  servers,
  twoServersContext,
} from './__testUtils__/twoServers';
import { undoAction } from './undoAction';

let context;
beforeEach(() => {
  context = twoServersContext();
});

describe('a recovery with peers.json', () => {
  const action = { type: 'recover-peers', servers, peers: [] };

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
    expect(commandsRun(context)).toEqual([]);
  });

  it('reports a file that could not be removed', async () => {
    failInSecond(context, 'unstage-peers');
    expect(await undoAction(action, context)).toMatch(
      'peers.json may still exist in db-1',
    );
  });
});
