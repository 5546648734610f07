import { execFileSync } from 'node:child_process';
import { adviceOn } from '../__testUtils__/adviceOn';
import { AppObjects } from '../__testUtils__/AppObjects';
import { change } from '../__testUtils__/change';

/** As `consul operator raft list-peers` prints them. */
function peers(
  ...servers: Array<[id: string, votes: boolean, address?: string]>
): string {
  return servers
    .map(
      ([id, votes, address = '10.0.0.1']) =>
        `consul  ${id}  ${address}:8300  follower  ${votes}  3`,
    )
    .join('\n');
}

function lineFor(app: AppObjects): string {
  return adviceOn(app, 'NoPersistence')!.commands!.at(-1)!;
}

/** What stands in for a cluster: the line ends where it would wait. */
const CLUSTER = `
sleep() { exit 0; }
cat() { test "$1" = /consul/data/node-id && echo own; }
consul() { test -n "$PEERS" && echo "$PEERS"; }
sh() { script=$2; shift 3; eval "$script"; }
kubectl() {
  case "$3" in
    delete) echo "$5"; PEERS=$LATER; SILENT=$DIES ;;
    get) echo 10.0.0.1 ;;
    *) test "$4" != "$SILENT" && shift 7 && "$@" ;;
  esac
}
`;

const ALL = peers(['own', true], ['b', true], ['c', true]);

/** What the line deletes and says. The servers list `PEERS` at first, and `LATER` once one is deleted; `DIES` is `SILENT` from then on. */
function run(given: {
  PEERS?: string;
  LATER?: string;
  SILENT?: string;
  DIES?: string;
}): string[] {
  const { commands } = adviceOn(AppObjects.load('course-1'), 'NoPersistence')!;
  // Those with files make the StatefulSet anew.
  const line = commands!.filter(each => !each.includes('.yaml')).join(' &&\n');
  const script = `${CLUSTER}{ ${line}; } 2>&1 || echo failed`;
  const env = { ...process.env, PEERS: ALL, LATER: ALL, ...given };
  const output = execFileSync('sh', ['-c', script], { env });
  return output.toString().trim().split('\n');
}

describe('pods that get claims', () => {
  it.each([
    ['all vote', ALL, ['consul-0', 'consul-1', 'consul-2']],
    [
      'the new one does not vote',
      peers(['old', true], ['b', true], ['c', true], ['own', false]),
      ['consul-0'],
    ],
    [
      'the one before votes as well',
      peers(['old', true], ['b', true], ['c', true], ['own', true]),
      ['consul-0'],
    ],
    [
      'it is listed where it was before',
      peers(['own', true, '10.0.0.11'], ['b', true], ['c', true]),
      ['consul-0'],
    ],
  ])('are deleted in turn; where %s', (_, list, expected) => {
    expect(run({ LATER: list })).toEqual(expected);
  });

  it.each([
    ['Consul does not tell who votes', { PEERS: '' }, 'consul-0'],
    [
      'two of three vote',
      { PEERS: peers(['own', true], ['b', true]) },
      'consul-0',
    ],
    [
      'one that is listed as a voter is dead',
      { SILENT: 'consul-2' },
      'consul-2',
    ],
  ])('stay where %s', (_, given, named) => {
    expect(run(given)).toEqual([
      expect.stringContaining(`No server may go now: ${named} does not vote`),
      'failed',
    ]);
  });

  it('wait from the moment at which another server dies', () => {
    expect(run({ DIES: 'consul-2' })).toEqual([
      'consul-0',
      expect.stringContaining('consul-2 does not vote'),
    ]);
  });

  it('are asked before their StatefulSet is made anew', () => {
    const { commands } = adviceOn(
      AppObjects.load('course-1'),
      'NoPersistence',
    )!;
    expect(commands!.slice(2, 4)).toEqual([
      'all_vote',
      expect.stringMatching(/> before\.yaml$/),
    ]);
  });

  it('wait for each other to be ready where they are no servers of Consul', () => {
    const app = AppObjects.load('nginx').with(set => {
      delete set.spec.volumeClaimTemplates;
      const pod = change.podOf(set);
      delete pod.initContainers;
      pod.volumes = [{ name: 'www', emptyDir: {} }];
    });
    expect(lineFor(app)).toBe(
      '(for pod in nginx-0 nginx-1; do kubectl -n course delete pod $pod || exit; until kubectl -n course wait --for=condition=Ready pod/$pod; do sleep 2; done; done)',
    );
  });
});
