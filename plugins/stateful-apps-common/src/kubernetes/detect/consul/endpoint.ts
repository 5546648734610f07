import { DetectedSetting } from '../../../model';
import { TemplateContainer } from '../templateContainer';
import { ConsulConfig } from './config';
import { readHcl } from './hcl';

type Source = DetectedSetting['source'];

interface FoundPort {
  port: number;
  source: Source;
}

const HTTP_PORT = 8500;
const HTTPS_PORT = 8501;

/** Conventional port names. */
const PORT_NAMES = { http: /^http$/, https: /^https(?:-|$)/ };

function portOfAddress(
  address: string | undefined,
  scheme: 'http' | 'https',
): string | undefined {
  const match = /^(https?):\/\/[^/]*:(\d+)/.exec(address ?? '');
  return match && match[1] === scheme ? match[2] : undefined;
}

function firstPort(
  candidates: Array<[Source, string | number | undefined]>,
): FoundPort | undefined {
  for (const [source, value] of candidates) {
    const port = value === undefined || value === '' ? NaN : Number(value);
    if (Number.isInteger(port) && port <= 65535) return { port, source };
  }
  return undefined;
}

function declaredPort(
  { ports }: TemplateContainer,
  name: 'http' | 'https',
  usual: number,
): number | undefined {
  return (
    ports.find(port => port.port === usual) ??
    ports.find(port => port.name && PORT_NAMES[name].test(port.name))
  )?.port;
}

/** The port at which the kubelet's probes request Consul's API. */
function probedPort(
  { readinessProbe, killingProbes }: TemplateContainer,
  scheme: 'http' | 'https',
): number | undefined {
  return [readinessProbe, ...killingProbes].find(
    probe => probe?.httpScheme === scheme && probe.httpPath?.startsWith('/v1/'),
  )?.httpPort;
}

/** Where Consul's HTTP API listens. */
export interface ConsulEndpoint {
  scheme: 'http' | 'https';
  port: number;
  source: Source;
  /** The HTTPS API, if it is served in addition to HTTP. */
  tls?: FoundPort;
}

/**
 * Where Consul's API listens. HTTP is preferred, because it needs no
 * certificate.
 */
export function consulEndpoint(
  container: TemplateContainer,
  flags: ReadonlyMap<string, readonly string[]>,
  config: ConsulConfig,
): ConsulEndpoint {
  const hcl = readHcl(flags.get('hcl') ?? []);
  const address = container.env.get('CONSUL_HTTP_ADDR');
  const http = firstPort([
    ['args', flags.get('http-port')?.[0]],
    ['args', hcl.get('ports.http')],
    ['config', config.httpPort],
    ['env', container.env.get('CONSUL_HTTP_PORT_NUMBER')],
    ['env', portOfAddress(address, 'http')],
    ['ports', declaredPort(container, 'http', HTTP_PORT)],
    ['ports', probedPort(container, 'http')],
  ]);
  const https = firstPort([
    ['args', flags.get('https-port')?.[0]],
    ['args', hcl.get('ports.https')],
    ['config', config.httpsPort],
    ['env', portOfAddress(address, 'https')],
    [
      'env',
      container.env.get('CONSUL_HTTP_SSL') === 'true' ? HTTPS_PORT : undefined,
    ],
    ['ports', declaredPort(container, 'https', HTTPS_PORT)],
    ['ports', probedPort(container, 'https')],
  ]);
  const tls = https && https.port > 0 ? https : undefined;
  if (http && http.port > 0) return { scheme: 'http', ...http, tls };
  if (tls) return { scheme: 'https', ...tls };
  if (http) return { scheme: 'https', port: HTTPS_PORT, source: http.source };
  return { scheme: 'http', port: HTTP_PORT, source: 'default' };
}
