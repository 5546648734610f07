import { commandBlock } from './text';

describe('commandBlock', () => {
  it('has nothing run after a command that fails, also in the background', () => {
    expect(commandBlock(['stage', 'end a & end b & wait', 'mend || say'])).toBe(
      'stage &&\n{ end a & end b & wait; } &&\n{ mend || say; }',
    );
  });
});
