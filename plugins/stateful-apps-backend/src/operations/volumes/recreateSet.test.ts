import { swapContext } from './__testUtils__/swapContext';
import { recreateSet } from './recreateSet';

let context;
let objects;
beforeEach(() => {
  context = swapContext();
  objects = context.objects;
});

describe('recreating a StatefulSet', () => {
  const recreate = () =>
    recreateSet(
      {
        setUid: context.run.setUid,
        generation: 1,
        storage: {
          volume: 'data',
          size: '1Gi',
          container: 'main',
          mountPath: '/data',
        },
      },
      context,
    );

  beforeEach(() => {
    context.recreations = { announce: async () => 'id' };
    context.backups = { save: jest.fn(), read: jest.fn() };
  });

  it('deletes nothing if it was changed after the approval', async () => {
    objects.db.metadata.generation = 2;
    await expect(recreate()).rejects.toThrow('changed after the approval');
    expect(context.writes).toEqual([]);
  });

  it('deletes nothing if the saved manifest is damaged', async () => {
    context.backups.save = (_hold, _file, _bytes, verify) => verify(['{']);
    await expect(recreate()).rejects.toThrow('could not be read back');
    expect(context.writes).toEqual([]);
  });

  it('is retried if the database fails while the StatefulSet is absent', async () => {
    delete objects.db;
    context.backups.read.mockRejectedValue(new Error('Down.'));
    await expect(recreate()).rejects.toMatchObject({
      name: 'UnconfirmedError',
    });
  });
});
