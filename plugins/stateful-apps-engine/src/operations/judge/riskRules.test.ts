import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { REPAIR_RISKS, RepairRiskCode } from '../../common';
import { createRisk, RISK_CONDITIONS, RISK_RULES, RiskRule } from './riskRules';

const DOCS = join(__dirname, '../../../../../docs');
const PAGE = 'reference/plans.md';
const TABLE = /^\| Code +\| The plan .*\n(?:\|.*\n)+/m;

function kindOf(code: RepairRiskCode, { advice }: RiskRule): string {
  if (!advice) return REPAIR_RISKS[code].isLoss ? 'Loss' : 'Required';
  return advice === 'always'
    ? 'Advice'
    : `Required if ${RISK_CONDITIONS[advice.unless]}, otherwise advice`;
}

/** The table, padded as Prettier pads it, with links that are relative to its page. */
function riskTable(): string {
  const linked = (text: string) =>
    text.replace(/(?<=\]\()[\w/-]+\.md/g, page =>
      posix.relative(posix.dirname(PAGE), page),
    );
  const header = ['Code', 'The plan', 'To avoid it', 'Kind'];
  const rows = Object.entries(RISK_RULES).map(([code, rule]) => [
    `\`${code}\``,
    linked(rule.meaning),
    linked(rule.remedy),
    kindOf(code as RepairRiskCode, rule),
  ]);
  const widths = header.map((_, i) =>
    Math.max(...[header, ...rows].map(cells => cells[i].length)),
  );
  return [header, widths.map(it => '-'.repeat(it)), ...rows]
    .map(cells => cells.map((cell, i) => cell.padEnd(widths[i])))
    .map(cells => `| ${cells.join(' | ')} |\n`)
    .join('');
}

describe('the table of risks', () => {
  it('is in the manual, where UPDATE_DOCS=1 rewrites it', () => {
    const file = join(DOCS, PAGE);
    const read = () => readFileSync(file, 'utf8');
    if (process.env.UPDATE_DOCS === '1')
      writeFileSync(file, read().replace(TABLE, riskTable));
    expect(TABLE.exec(read())?.[0]).toBe(riskTable());
  });

  it.each([
    ['EmptyDirCleared', {}, true],
    ['MajorityRemoved', {}, true],
    ['DataUnavailable', { votes: true }, false],
    ['VoterNotRemoved', { votes: false }, false],
    ['VoterNotRemoved', { votes: true }, true],
  ] as const)('decides if %s with %j is required', (code, holds, required) => {
    expect(createRisk(code, { sentence: 'Harm.', ...holds })).toStrictEqual({
      code,
      sentence: 'Harm.',
      ...(required && { isRequired: true }),
    });
  });
});
