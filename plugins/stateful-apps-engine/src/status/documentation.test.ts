import { readFileSync } from 'fs';
import { join } from 'path';
import { FAILURE_MODES } from '../common';

const PAGE = join(__dirname, '../../../../docs/failure-modes.md');

/** These come from a run instead of a check, so the page lists them by their state. */
const OF_A_RUN = ['OperationStalled', 'OperationUnfinished'];

const modesIn = text => [...text.matchAll(/^### (.*)$/gm)].map(it => it[1]);
const checked = modes => modes.filter(it => !OF_A_RUN.includes(it));

describe('the documentation of failure modes', () => {
  const page = readFileSync(PAGE, 'utf8');

  it('lists every mode in the order of the checks', () => {
    expect(checked(modesIn(page))).toEqual(checked(Object.keys(FAILURE_MODES)));
  });

  it('lists a stalled or unfinished operation under Action required', () => {
    const section = page
      .split(/^## /m)
      .find(it => it.startsWith('Action required'));
    expect(modesIn(section)).toEqual(expect.arrayContaining(OF_A_RUN));
  });
});
