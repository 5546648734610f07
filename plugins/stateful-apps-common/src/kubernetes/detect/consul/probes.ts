import { VOTER_MARK } from '../../../members/consul/voterProbe';
import { ConsulTraits } from '../../../model';
import {
  baseName,
  ProbeQuestion,
  TemplateContainer,
} from '../templateContainer';

/** Consul commands that need a leader. */
const LEADER_COMMANDS = new Set([
  'acl',
  'catalog',
  'config',
  'intention',
  'kv',
  'operator',
  'session',
  'snapshot',
]);

/** The only arguments that are shown, because others may be keys or tokens. */
const SUBCOMMANDS = new Set([
  'autopilot',
  'get',
  'list',
  'list-peers',
  'nodes',
  'raft',
  'services',
  'state',
]);

/**
 * HTTP paths that need a leader. A server answers `/v1/status`, `/v1/agent` and
 * `?stale` itself.
 */
const LEADER_PATHS =
  /\/v1\/(?:acl|catalog|config|coordinate|health|kv|operator|query|session|snapshot)(?:[/?"']|$)/;

function leaderCommand(words: readonly string[]): string | undefined {
  // Whether `-stale` follows in the same command. One backward pass keeps this linear.
  const isStale = new Array<boolean>(words.length + 1).fill(false);
  for (let index = words.length - 1; index >= 0; index -= 1) {
    isStale[index] =
      words[index] !== ';' &&
      (isStale[index + 1] || /^--?stale(?:=true)?$/.test(words[index]));
  }
  for (const [index, word] of words.entries()) {
    const command = words[index + 1];
    if (baseName(word) !== 'consul' || !LEADER_COMMANDS.has(command)) continue;
    if (isStale[index]) continue;
    const named = words
      .slice(index + 2, index + 4)
      .filter(each => SUBCOMMANDS.has(each));
    return ['consul', command, ...named].join(' ');
  }
  return undefined;
}

function leaderPath(path: string): string | undefined {
  const found = LEADER_PATHS.exec(path)?.[0].replace(/[/?"']$/, '');
  return found && !/[?&]stale\b/.test(path) ? `GET ${found}` : undefined;
}

/**
 * The request of a probe that fails without a leader.
 *
 * `/v1/status/leader` returns `""` without a leader, so a script that greps for
 * an address fails too.
 *
 * @returns the command or path, without its values; `undefined` if the probe
 * needs no leader.
 */
export function leaderDependentRequest(
  probe: ProbeQuestion,
): string | undefined {
  if (probe.httpPath !== undefined) return leaderPath(probe.httpPath);
  const { words } = probe;
  const command = leaderCommand(words);
  if (command) return command;
  const address = words.find(word => word.includes('/v1/'));
  if (address === undefined) return undefined;
  const looksAtAnswer = words.some(word => baseName(word) === 'grep');
  return looksAtAnswer && address.includes('/v1/status/leader')
    ? 'GET /v1/status/leader with grep'
    : leaderPath(address);
}

/** The port that the `consul` command uses unless it is given an address. */
const CLI_PORT = 8500;
const API_URL = /:(\d{1,5})\/v1\//;

/** `undefined` if the probe does not query Consul's API, or the port is not visible. */
function apiPortOf(
  { httpPath, httpPort, words }: ProbeQuestion,
  { env, envIsOpen }: TemplateContainer,
): number | undefined {
  if (httpPath) return httpPath.startsWith('/v1/') ? httpPort : undefined;
  const inUrl = words.map(word => API_URL.exec(word)?.[1]).find(Boolean);
  if (inUrl) return Number(inUrl);
  const runsCli = words.some(
    (word, index) =>
      baseName(word) === 'consul' &&
      ['members', 'info', 'operator', 'catalog', 'kv'].includes(
        words[index + 1],
      ),
  );
  const hasAddress =
    envIsOpen ||
    env.has('CONSUL_HTTP_ADDR') ||
    words.some(word => /http[-_]addr/i.test(word));
  return runsCli && !hasAddress ? CLI_PORT : undefined;
}

/** The probes that kill a Consul container and miss the ports of its API. */
export function wrongPortProbes(
  container: TemplateContainer,
  served: ReadonlyArray<number | undefined>,
): Pick<ConsulTraits, 'wrongPortProbes'> {
  const wrong = container.killingProbes.flatMap(each => {
    const port = apiPortOf(each, container);
    return port === undefined || served.includes(port)
      ? []
      : [{ probe: each.probe, port }];
  });
  return wrong.length > 0 ? { wrongPortProbes: wrong } : {};
}

/** What keeps a new server's pod from being ready at once. */
export function readinessTraits({
  readinessProbe,
  killingProbes,
}: TemplateContainer): Pick<
  ConsulTraits,
  'waitsForVote' | 'readyDelaySeconds' | 'hasStartupProbe'
> {
  const probes = [
    readinessProbe ?? [],
    killingProbes.filter(it => it.probe === 'startupProbe'),
  ].flat();
  const script = probes
    .map(it => it.words.join(' '))
    .find(it => it.includes(VOTER_MARK));
  const readyDelaySeconds = Math.max(
    0,
    ...probes.map(it => it.initialDelaySeconds ?? 0),
  );
  return {
    ...(script && {
      waitsForVote: script.includes(' members ') ? 'unless-forming' : 'always',
    }),
    ...(readyDelaySeconds > 0 && { readyDelaySeconds }),
    ...(!script &&
      killingProbes.some(it => it.probe === 'startupProbe') && {
        hasStartupProbe: true,
      }),
  };
}
