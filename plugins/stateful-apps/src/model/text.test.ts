import { commandBlock } from './text';

describe('commandBlock', () => {
  it('runs nothing after a failed command, including background commands', () => {
    expect(commandBlock(['stage', 'end a & end b & wait', 'mend || say'])).toBe(
      'stage &&\n{ end a & end b & wait; } &&\n{ mend || say; }',
    );
  });
});
