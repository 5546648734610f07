import { parseVoters } from './consulMembers';

/** As Consul 1.22 prints it. */
const TABLE = `\
Node        ID                                    Address          State     Voter  RaftProtocol  Commit Index  Trails Leader By
registry-0  0b1a7c9e-5f5e-0b36-7d9c-1f4b5d2f6a01  10.244.1.5:8300  follower  true   3             41            1 commit
registry-1  2c5d8f10-93a4-4d1b-8a6e-7e3c9b0d4f12  10.244.2.5:8300  leader    true   3             42            -
(unknown)   9e8d7c6b-1a2b-3c4d-5e6f-0a1b2c3d4e5f  10.244.2.4:8300  follower  true   unknown       0             42 commits
registry-2  4f6e2a3b-0c1d-2e3f-4a5b-6c7d8e9f0a1b  10.244.3.5:8300  follower  false  3             0             42 commits
`;
const ROW = 'one-more  id  10.244.1.9:8300  follower  false  3\n';

describe('parseVoters', () => {
  it('lists the voters', () => {
    expect(parseVoters(TABLE)).toEqual([
      'registry-0',
      'registry-1',
      '(unknown)',
    ]);
  });

  it('parses the table of versions without the log columns', () => {
    const older = TABLE.replace(
      / +(Commit Index.*|\d+ +(-|\d+ commits?))$/gm,
      '',
    );
    expect(older).not.toMatch(/commit/i);
    expect(parseVoters(older)).toEqual(parseVoters(TABLE));
  });

  it.each([
    ['nothing', ''],
    ['no servers', TABLE.split('\n')[0]],
    ['another table', TABLE.replace('Voter', 'Votes')],
    ['a truncated line', TABLE.slice(0, TABLE.lastIndexOf('false'))],
    ['an invalid Voter value', TABLE.replace('false', 'maybe')],
    ['an overlong name', TABLE.replace('registry-0', 'x'.repeat(257))],
    [
      'a name with control characters',
      TABLE.replace('registry-0', '\u001b[31m'),
    ],
    ['more servers than a cluster has', TABLE + ROW.repeat(1000)],
  ])('returns undefined for %s', (_, table) => {
    expect(parseVoters(table)).toBeUndefined();
  });
});
