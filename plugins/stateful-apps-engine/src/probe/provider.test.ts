import { MemberReport } from '../common';
import { parseMemberAnswers } from './provider';

const REPORT = { role: 'leader', problems: [] };

function read(report: unknown) {
  return parseMemberAnswers(
    { id: 'db', paths: ['/health'], parse: () => report as MemberReport },
    new Map([['/health', { status: 200, body: '{}' }]]),
  );
}

describe("a provider's report", () => {
  it('may have a 64-bit index', () => {
    const report = { ...REPORT, committed: 2 ** 60 };
    expect(read(report)).toEqual({ report, errors: [] });
  });

  it.each([
    ['"committed"', { ...REPORT, committed: 1.5 }],
    ['"applied"', { ...REPORT, applied: Infinity }],
    ['"members.0.id"', { ...REPORT, members: [{ id: 1 }] }],
    ['"membersComplete"', { ...REPORT, membersComplete: true }],
    ['report', Promise.resolve(REPORT)],
    ['report', undefined],
  ])('is refused as an invalid %s', (what, report) => {
    expect(read(report).errors[0].message).toBe(
      `The member health provider db returned an invalid ${what}.`,
    );
  });
});
