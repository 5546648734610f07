import { actionContext } from '../../__testUtils__/actionContext';
import { setStrategy } from './borrowedFields';

let context;
beforeEach(() => {
  context = actionContext();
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
});
