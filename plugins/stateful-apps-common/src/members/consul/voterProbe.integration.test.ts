import { spawnSync } from 'node:child_process';
import { voterProbe } from './voterProbe';

/** Runs the probe in a real shell, where `consul` is a function that prints these answers. */
function passes({
  state = 'Follower',
  leader = '10.0.0.9:8300',
  own = 'Voter ID:a Address:10.0.0.1',
  ip = '10.0.0.1',
  alive = 3,
  formsWith,
}) {
  const [, , script] = voterProbe({
    cli: 'consul',
    ipVariable: 'IP',
    formsWith,
  }).exec.command;
  const env = {
    PATH: process.env.PATH,
    IP: ip,
    info: `\tleader_addr = ${leader}\n\tlatest_configuration = [{Suffrage:Voter ID:b Address:10.0.0.9:8300} {Suffrage:${own}:8300}]\n\tstate = ${state}`,
    members: 'a  10.0.0.1:8301  alive   server  1.14.11\n'.repeat(alive),
  };
  return (
    spawnSync('sh', ['-c', `consul() { printenv "$1"; }\n${script}`], { env })
      .status === 0
  );
}

const OLD = 'Voter ID:a Address:10.0.0.12';

it.each([
  ['a voter that follows the leader', {}, true],
  [
    'a voter with IPv6',
    { ip: 'fd00::1', own: 'Voter ID:a Address:[fd00::1]' },
    true,
  ],
  [
    'a single server, which keeps its old address',
    { state: 'Leader', own: OLD },
    true,
  ],
  [
    'a survivor whose container has restarted',
    { state: 'Candidate', leader: '' },
    true,
  ],
  ['a non-voter', { own: 'Nonvoter ID:a Address:10.0.0.1' }, false],
  ['a voter at its old address', { own: OLD }, false],
  ['a voter that has not heard from the leader yet', { leader: '' }, false],
  ['a server that is alone', { leader: '', own: OLD, alive: 1 }, false],
  [
    'the first server of an ordered start',
    { leader: '', own: OLD, alive: 1, formsWith: 3 },
    true,
  ],
  [
    'the last server of an ordered start',
    { leader: '', own: OLD, formsWith: 3 },
    false,
  ],
  [
    'a non-voter of an incomplete cluster with a leader',
    { own: OLD, alive: 2, formsWith: 3 },
    false,
  ],
])('judges %s', (_, server, expected) => {
  expect(passes(server)).toBe(expected);
});
