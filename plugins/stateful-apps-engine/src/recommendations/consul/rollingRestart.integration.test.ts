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

/** Shell stubs for a cluster. The command exits instead of waiting. */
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

/**
 * Runs the command and returns its output and deletions. The servers list
 * `PEERS`, then `LATER` after the first deletion, when `DIES` becomes `SILENT`.
 */
function run(given: {
  PEERS?: string;
  LATER?: string;
  SILENT?: string;
  DIES?: string;
}): string[] {
  const { commands } = adviceOn(AppObjects.load('course-1'), 'NoPersistence')!;
  // Skip the commands that recreate the StatefulSet from files.
  const line = commands!.filter(each => !each.includes('.yaml')).join(' &&\n');
  const script = `${CLUSTER}{ ${line}; } 2>&1 || echo failed`;
  const env = { ...process.env, PEERS: ALL, LATER: ALL, ...given };
  const output = execFileSync('sh', ['-c', script], { env });
  return output.toString().trim().split('\n');
}

describe('replacing pods to add PVCs', () => {
  it.each([
    ['all vote', ALL, ['consul-0', 'consul-1', 'consul-2']],
    [
      'the new one is not a voter',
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
  ])('deletes them one at a time if %s', (_, list, expected) => {
    expect(run({ LATER: list })).toEqual(expected);
  });

  it.each([
    ['Consul does not list the voters', { PEERS: '' }, 'consul-0'],
    [
      'two of three are voters',
      { PEERS: peers(['own', true], ['b', true]) },
      'consul-0',
    ],
    [
      'one that is listed as a voter is dead',
      { SILENT: 'consul-2' },
      'consul-2',
    ],
  ])('deletes no pod if %s', (_, given, named) => {
    expect(run(given)).toEqual([
      expect.stringContaining(
        `Cannot delete a server now: ${named} is not a voter`,
      ),
      'failed',
    ]);
  });

  it('pauses when another server fails', () => {
    expect(run({ DIES: 'consul-2' })).toEqual([
      'consul-0',
      expect.stringContaining('consul-2 is not a voter'),
    ]);
  });

  it('checks the voters before it recreates the StatefulSet', () => {
    const { commands } = adviceOn(
      AppObjects.load('course-1'),
      'NoPersistence',
    )!;
    expect(commands!.slice(2, 4)).toEqual([
      'all_vote',
      expect.stringMatching(/> before\.yaml$/),
    ]);
  });

  it('waits for readiness in apps other than Consul', () => {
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
