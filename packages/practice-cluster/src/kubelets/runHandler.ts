import { Network } from '../programs/Network';
import { speakHttp } from '../programs/speakHttp';
import { Container } from './Container';

export interface HandlerOutcome {
  ok: boolean;
  /** The kubelet's failure message. */
  message: string;
}

/**
 * Runs what a probe or a hook names: a command in the container, a request or
 * a connection to the pod.
 */
export function runHandler(
  handler: any,
  container: Container,
  podIp: string,
  network: Network,
  ports: any[],
  done: (outcome: HandlerOutcome) => void,
): void {
  if (handler.exec) {
    container.exec(handler.exec.command ?? [], new Uint8Array(), result =>
      done({
        ok: result.exitCode === 0,
        message: Buffer.from(
          result.stderr.length > 0 ? result.stderr : result.stdout,
        )
          .toString('utf8')
          .trim(),
      }),
    );
    return;
  }
  const target = handler.httpGet ?? handler.tcpSocket;
  if (!target) {
    done({ ok: true, message: '' });
    return;
  }
  const port =
    typeof target.port === 'number'
      ? target.port
      : ports.find(({ name }) => name === target.port)?.containerPort;
  // Probes come from the node itself, so they work during a partition.
  const connection = network.connect(podIp, podIp, port);
  const address = `${podIp}:${port}`;
  const path = handler.httpGet?.path ?? '/';
  const scheme = handler.httpGet?.scheme === 'HTTPS' ? 'https' : 'http';
  const url = `${scheme}://${address}${path}`;
  // If the peer is silent, the caller's timeout reports the failure.
  if (connection.kind === 'silent') return;
  if (connection.kind === 'refused') {
    const refused = `dial tcp ${address}: connect: connection refused`;
    done({
      ok: false,
      message: handler.httpGet ? `Get "${url}": ${refused}` : refused,
    });
    return;
  }
  if (!handler.httpGet) {
    done({ ok: true, message: '' });
    return;
  }
  const headers = new Map<string, string>([
    ['Host', address],
    ['User-Agent', 'kube-probe/1.34'],
  ]);
  for (const { name, value } of handler.httpGet.httpHeaders ?? []) {
    headers.set(name, value);
  }
  // The kubelet does not verify the certificate.
  const conversation = speakHttp(connection.listener, scheme);
  if (conversation.kind === 'failed') {
    done({ ok: false, message: `Get "${url}": ${conversation.why}` });
    return;
  }
  conversation.handler(
    {
      method: 'GET',
      scheme,
      port,
      path,
      headers: Object.fromEntries(headers),
      body: new Uint8Array(),
    },
    ({ status }) =>
      done({
        ok: status >= 200 && status < 400,
        message: `HTTP probe failed with statuscode: ${status}`,
      }),
  );
}
