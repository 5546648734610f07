import { keyRecord, stateOf } from '../../__testUtils__/snapshots';
import { StateCheck } from './StateCheck';

const RECORDS = [
  keyRecord('a', Buffer.alloc(300, 0xc1), { Flags: 2 ** 40 }),
  [22, Buffer.alloc(40)],
  [13, { List: Array(20).fill({ A: null }) }],
];

function passes(state: Buffer, chunkBytes: number): boolean {
  const check = new StateCheck();
  try {
    for (let at = 0; at < state.length; at += chunkBytes) {
      check.push(state.subarray(at, at + chunkBytes));
    }
    check.end();
    return true;
  } catch {
    return false;
  }
}

describe('StateCheck', () => {
  it.each([1, 7, 4096])('accepts only whole records, in chunks of %i', size => {
    const state = stateOf(RECORDS);
    const accepted = Array.from(
      { length: state.length + 1 },
      (_, at) => at,
    ).filter(length => passes(state.subarray(0, length), size));
    expect(accepted).toEqual(
      [0, 1, 2, 3].map(count => stateOf(RECORDS.slice(0, count)).length),
    );
  });
});
