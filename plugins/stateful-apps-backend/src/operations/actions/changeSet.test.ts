import { actionContext } from '../../__testUtils__/actionContext';
import { changeSet } from './changeSet';

it('sets no new image if something else has resumed the paused rollouts', async () => {
  const context = actionContext();
  context.objects.db.spec.updateStrategy = { type: 'RollingUpdate' };
  const change = { container: 'main', image: 'consul:1.15' };
  await expect(changeSet({ change, isPaced: true }, context)).rejects.toThrow(
    'changed the update strategy',
  );
  expect(context.writes).toEqual([]);
});
