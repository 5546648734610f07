import { readFileSync } from 'fs';
import { join } from 'path';
import { REPAIR_GUARDS } from '../../common';

const ROOT = join(__dirname, '../../../../..');

/** The first cell of each row of the table below a heading. */
function rowsOf(heading: string): string[] {
  const page = readFileSync(join(ROOT, 'docs/reference/plans.md'), 'utf8');
  const section = page.split(/^#+ /m).find(it => it.startsWith(heading));
  const cells = [...section!.matchAll(/^\| (.+?) +\|/gm)];
  return cells.slice(2).map(([, cell]) => cell);
}

describe('the repair reference', () => {
  it('lists the prechecks of a quorum repair in order', () => {
    const names = Object.keys(REPAIR_GUARDS);
    expect(rowsOf('Prechecks of a quorum repair')).toEqual(
      names.slice(0, names.indexOf('Applies')).map(name => `\`${name}\``),
    );
  });
});
