import { readFileSync } from 'fs';
import { join } from 'path';
import { FAILURE_MODES } from '../model';

const PAGE = join(__dirname, '../../../../docs/failure-modes.md');

describe('the documentation of failure modes', () => {
  it('lists every mode in the order of the checks', () => {
    const headings = readFileSync(PAGE, 'utf8').matchAll(/^### (.*)$/gm);
    expect([...headings].map(([, heading]) => heading)).toEqual(
      Object.keys(FAILURE_MODES),
    );
  });
});
