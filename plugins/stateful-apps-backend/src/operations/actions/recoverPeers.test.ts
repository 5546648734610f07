import {
  CHANGES,
  commandsRun,
  failInSecond,
  servers,
  twoServersContext,
} from './__testUtils__/twoServers';
import { recoverPeers } from './recoverPeers';

let context;
beforeEach(() => {
  context = twoServersContext();
});

describe('a recovery with peers.json', () => {
  const action = { type: 'recover-peers', servers, peers: [] };

  it.each(CHANGES)('does not start if one server %s', async (_, pod) => {
    context.objects['db-1'] = pod;
    await expect(recoverPeers(action, context)).rejects.toThrow(
      'Nothing was changed',
    );
    expect(commandsRun(context)).toEqual([]);
  });

  it('removes the files and restarts no server if one write fails', async () => {
    failInSecond(context, 'stage-peers');
    await expect(recoverPeers(action, context)).rejects.toThrow(
      'No server was restarted',
    );
    expect(commandsRun(context)).toEqual([
      'stage-peers',
      'stage-peers',
      'unstage-peers',
      'unstage-peers',
    ]);
  });
});
