import { twoServersContext } from './__testUtils__/twoServers';
import { removeRescue } from './rescuePod';

it("keeps another pod that has taken the rescue pod's name", async () => {
  const context = twoServersContext();
  await expect(removeRescue({ rescuePod: 'db-0' }, context)).rejects.toThrow(
    'not created by a repair',
  );
  expect(context.writes).toEqual([]);
});
