import { ProcessContext } from '../../Command';
import { Connection } from '../../Network';
import { speakHttp } from '../../speakHttp';
import { TlsListener } from '../../TlsListener';
import { discover } from '../discover';
import { parseCertificates } from '../tls/parseCertificates';
import { verifyCertificate } from '../tls/verifyCertificate';
import { ClientError } from './ClientError';
import { ClientSettings } from './ClientSettings';

export interface AgentAnswer {
  status: number;
  text: string;
  body: Uint8Array;
}

export interface AgentCall {
  method: 'GET' | 'PUT' | 'POST' | 'DELETE';
  path: string;
  body?: Uint8Array;
  /** The prefix of the command's error message. */
  failure: string;
}

/**
 * Sends a request to an agent, like the CLI. If it is unreachable, the command
 * prints the error and exits.
 */
export function callAgent(
  context: ProcessContext,
  settings: ClientSettings,
  { method, path, body = new Uint8Array(), failure }: AgentCall,
  use: (answer: AgentAnswer) => void,
): void {
  const { scheme, host, port, token } = settings;
  const verb = method.charAt(0) + method.slice(1).toLowerCase();
  const url = `${scheme}://${host}:${port}${path}`;
  const fail = (why: string) => {
    context.stderr(`${failure}: ${verb} "${url}": ${why}\n`);
    context.clock.after(1, () => context.exit(1));
  };
  const connection = connect(context, host, port);
  if (typeof connection === 'string') {
    fail(connection);
    return;
  }
  const distrust = distrustOf(context, settings, connection.listener);
  if (distrust) {
    fail(`tls: failed to verify certificate: ${distrust}`);
    return;
  }
  const conversation = speakHttp(connection.listener, scheme);
  if (conversation.kind === 'failed') {
    fail(conversation.why);
    return;
  }
  conversation.handler(
    {
      method,
      scheme,
      port,
      path,
      headers: {
        'User-Agent': 'Go-http-client/1.1',
        ...(token ? { 'X-Consul-Token': token } : {}),
      },
      body,
    },
    ({ status, body: bytes }) =>
      use({ status, body: bytes, text: Buffer.from(bytes).toString('utf8') }),
  );
}

/** An open connection, or why there is none. */
function connect(
  { network, pod, api }: ProcessContext,
  host: string,
  port: number,
): Extract<Connection, { kind: 'open' }> | string {
  const isSelf = ['127.0.0.1', 'localhost', pod.ip, pod.hostname].includes(
    host,
  );
  const [address] = isSelf ? [pod.ip] : discover(host, api, pod);
  if (address === undefined) {
    return `dial tcp: lookup ${host} on 10.96.0.10:53: no such host`;
  }
  const connection = isSelf
    ? network.connectLoopback(pod.ip, port)
    : network.connect(pod.ip, address, port);
  if (connection.kind === 'open') return connection;
  const shown = isSelf && host === 'localhost' ? '127.0.0.1' : host;
  return `dial tcp ${isSelf ? shown : address}:${port}: ${
    connection.kind === 'refused'
      ? 'connect: connection refused'
      : 'i/o timeout'
  }`;
}

/** Why the listener's certificate is not trusted. */
function distrustOf(
  { files, clock }: ProcessContext,
  { scheme, host, caFile, verify }: ClientSettings,
  listener: unknown,
): string | undefined {
  if (scheme === 'http' || !(listener instanceof TlsListener)) return undefined;
  if (!verify || !listener.certificate) return undefined;
  if (caFile !== '' && files.kind(caFile) !== 'file') {
    throw new ClientError(
      `Error loading CA File: open ${caFile}: no such file or directory`,
    );
  }
  const authorities =
    caFile === '' ? [] : parseCertificates(files.readText(caFile));
  return verifyCertificate(
    listener.certificate,
    authorities,
    clock.now(),
    host,
  );
}
