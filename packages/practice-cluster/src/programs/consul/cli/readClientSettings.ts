import { ProcessContext } from '../../Command';
import { ClientError } from './ClientError';
import { ClientSettings } from './ClientSettings';

const DEFAULT_ADDRESS = '127.0.0.1:8500';
const FLAGS = ['http-addr', 'token', 'token-file', 'ca-file'];

/**
 * The settings that all commands share, from their flags and else from the
 * environment, and the arguments that are left. Throws {@link ClientError}.
 */
export function readClientSettings(
  context: ProcessContext,
  args: readonly string[],
): { settings: ClientSettings; rest: string[] } {
  const flags = new Map<string, string>();
  const rest: string[] = [];
  for (let at = 0; at < args.length; at += 1) {
    const match = /^--?([a-z-]+)(?:=([\s\S]*))?$/.exec(args[at]);
    if (match && FLAGS.includes(match[1])) {
      flags.set(match[1], match[2] ?? args[(at += 1)] ?? '');
    } else {
      rest.push(args[at]);
    }
  }
  const { env } = context;
  const find = (flag: string, variable: string) =>
    flags.get(flag) || env.get(variable) || '';
  const tokenFile = find('token-file', 'CONSUL_HTTP_TOKEN_FILE');
  const secure = /^(1|t|true)$/i.test(env.get('CONSUL_HTTP_SSL') ?? '');
  const distrust = /^(0|f|false)$/i.test(
    env.get('CONSUL_HTTP_SSL_VERIFY') ?? '',
  );
  return {
    settings: {
      ...parseAddress(find('http-addr', 'CONSUL_HTTP_ADDR'), secure),
      token: tokenFile
        ? readToken(context, tokenFile)
        : find('token', 'CONSUL_HTTP_TOKEN'),
      caFile: find('ca-file', 'CONSUL_CACERT'),
      verify: !distrust,
    },
    rest,
  };
}

function parseAddress(
  text: string,
  secure: boolean,
): Pick<ClientSettings, 'scheme' | 'host' | 'port'> {
  const [, scheme, address] =
    /^(?:([a-z]+):\/\/)?(.*?)\/*$/.exec(text || DEFAULT_ADDRESS) ?? [];
  if (scheme && scheme !== 'http' && scheme !== 'https') {
    throw new ClientError(`Unknown protocol scheme: ${scheme}`);
  }
  const https = scheme ? scheme === 'https' : secure;
  const [, host, port] = /^(.*?)(?::(\d+))?$/.exec(address) ?? [];
  return {
    scheme: https ? 'https' : 'http',
    host,
    port: port ? Number(port) : (https && 443) || 80,
  };
}

function readToken({ files }: ProcessContext, path: string): string {
  if (files.kind(path) !== 'file') {
    throw new ClientError(
      `Error loading token file ${path} : open ${path}: no such file or directory`,
    );
  }
  return files.readText(path).trim();
}
