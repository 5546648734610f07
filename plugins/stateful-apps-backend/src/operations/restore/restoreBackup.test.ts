import { keyRecord } from '../../__testUtils__/snapshots';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const pending = run => keyRecord('stateful-apps/restore-pending', run);

describe('a resumed restore', () => {
  let app;

  function resume(codes, live) {
    app = new ScriptedRestore([keyRecord('a', 'old')], live);
    const notes = codes.map(code => ({
      code,
      at: app.inputs.now,
      text: 'Noted.',
    }));
    app.run.steps.push({ notes });
    return app.perform({ type: 'restore-backup' }, true);
  }

  it('sends the backup again if the first attempt had no effect', async () => {
    await resume(['restore-sent'], [pending('run')]);
    expect(app.live).toBe(app.backup);
  });

  it("keeps newer writes if the backup brought an earlier restore's marker", async () => {
    const live = [keyRecord('a', 'new'), pending('earlier')];
    expect(await resume(Array(3).fill('restore-sent'), live)).toMatch(
      'restored the backup',
    );
    expect(app.live).toBe(live);
  });

  it.each([0, 6])(
    'sends nothing if the first attempt takes effect after %i checks',
    async checks => {
      const result = resume(['restore-sent'], []);
      const states = Array(checks).fill([pending('run')]);
      const replace = jest.fn();
      Object.defineProperty(app, 'live', {
        get: () => states.pop() ?? [],
        set: replace,
      });
      expect(await result).toMatch('restored the backup');
      expect(replace).not.toHaveBeenCalled();
    },
  );

  it('is not reported as done after it was abandoned', async () => {
    await expect(
      resume(['restore-sent', 'restore-abandoned'], []),
    ).rejects.toMatchObject({ name: 'ActionUndoneError' });
  });

  it('stops after three unanswered attempts', async () => {
    const live = [pending('run')];
    await expect(resume(Array(3).fill('restore-sent'), live)).rejects.toThrow(
      'outcome is unknown',
    );
    expect(app.live).toBe(live);
  });
});
