import { ConsulTraits } from '../../model';
import { baseName } from './baseName';
import { ProbeQuestion, TemplateContainer } from './templateContainer';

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

/** The probes that kill a Consul container and miss the ports of its API. @internal */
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
