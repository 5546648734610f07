import { parseConsulAnswer } from './parseConsulAnswer';

// Constructed answers: no test cluster has this many members.
describe('a member list of more than 1000 entries', () => {
  const member = (role: string) => (_: unknown, index: number) => ({
    Name: `${role}-${index}`,
    Addr: '10.0.0.1',
    Status: 1,
    Tags: { role },
  });
  const parse = (members: object[]) =>
    parseConsulAnswer('consul-agent-members', 200, JSON.stringify(members));
  const clients = Array.from({ length: 1500 }, member('node'));
  const servers = Array.from({ length: 3 }, member('consul'));

  it('keeps every server, and counts the clients that it drops', () => {
    const { facts } = parse([...clients, ...servers]);
    expect(facts?.members?.filter(it => it.role === 'server')).toHaveLength(3);
    expect(facts?.members).toHaveLength(1000);
    expect(facts?.omittedClients).toBe(503);
  });

  it('keeps at most 1000 members, with clean and short texts', () => {
    const members = Array.from({ length: 1500 }, (_, index) => ({
      Name: `\u001b[2J\u202e${'n'.repeat(1000)}${index}`,
      Addr: '10.0.0.1',
      Status: 99,
      Tags: { role: ['consul'], build: { a: 1 } },
    }));
    const { facts } = parseConsulAnswer(
      'consul-agent-members',
      200,
      JSON.stringify(members.slice(0, 900)),
    );
    expect(facts?.members).toHaveLength(900);
    expect(facts?.members?.[0]).toMatchObject({
      role: 'client',
      status: 'none',
    });
    expect(facts?.members?.[0].name).toMatch(/^\[U\+202E\]n+…$/);
    expect(facts?.members?.[0].name.length).toBeLessThanOrEqual(256);
    const many = JSON.stringify(
      Array.from({ length: 1500 }, (_, index) => ({
        Name: `n${index}`,
        Addr: 'a',
      })),
    );
    expect(
      parseConsulAnswer('consul-agent-members', 200, many).facts?.members,
    ).toHaveLength(1000);
  });

  it('keeps the same clients in any order', () => {
    expect(parse([...clients].reverse())).toEqual(parse(clients));
  });

  it('is unreadable if the servers alone do not fit', () => {
    const many = Array.from({ length: 1001 }, member('consul'));
    expect(parse(many).error?.kind).toBe('malformed');
  });
});

describe('latest_configuration', () => {
  it.each([
    [
      '[{Suffrage:Voter ID:a Address:[fd00::1]:8300} {Suffrage:Nonvoter ID:b Address:10.0.0.2:8300}]',
      [
        { nodeId: 'a', address: '[fd00::1]:8300', voter: true },
        { nodeId: 'b', address: '10.0.0.2:8300', voter: false },
      ],
    ],
    ['[]', undefined],
    [
      '[{Suffrage:Voter ID:a Address:h:1} {Suffrage:Voter ID:$(x) Address:h:2}]',
      undefined,
    ],
  ])('is read whole or not at all: %s', (text, servers) => {
    const self = {
      Config: { NodeID: 'a' },
      Stats: { raft: { latest_configuration: text } },
    };
    const body = JSON.stringify(self);
    const { facts } = parseConsulAnswer('consul-agent-self', 200, body);
    expect(facts?.raft?.servers).toEqual(servers);
  });
});
