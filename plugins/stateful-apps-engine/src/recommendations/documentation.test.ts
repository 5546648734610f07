import { readFileSync } from 'fs';
import { join } from 'path';
import { ADVICE_REASONS } from '../common';
import { ADVICE_CHECKS } from './advise';

const PAGE = join(__dirname, '../../../../docs/reference/recommendations.md');

describe('the documentation of advice', () => {
  // The drawer opens `?manual=advice#<code>` by its heading, so a table row would not do.
  it('has a heading and a description for every reason, in check order', () => {
    const entries = readFileSync(PAGE, 'utf8').matchAll(/^### (.*)\n\n[^#]/gm);
    expect([...entries].map(([, code]) => code)).toEqual(ADVICE_REASONS);
    expect(ADVICE_CHECKS.map(({ reason }) => reason)).toEqual(
      ADVICE_REASONS.filter(it => it !== 'SingleCopy'),
    );
  });
});
