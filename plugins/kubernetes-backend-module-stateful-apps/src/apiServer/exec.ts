import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { Writable } from 'node:stream';
import { WebSocket } from 'ws';
import { UpstreamRequest } from './ApiServerClient';
import { Connection } from './connection';
import { ExecOutput } from './ExecOutput';
import { errorFromResponse } from '../upstream/failureOf';
import { frameToBuffer } from '../upstream/frameOf';
import { sendInput } from '../upstream/sendInput';
import { unreachableError } from '../upstream/unreachable';
import { webSocketUrl } from '../upstream/webSocketUrl';

/** Kubernetes' channels over one WebSocket; they differ only in that standard input has an end in the first. */
const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];

/** Above this no frame of a command within its limit gets. */
const FRAME_MARGIN = 128 * 1024;

/** One command in one container. */
export interface ExecCommand
  extends Pick<UpstreamRequest, 'cluster' | 'use' | 'segments' | 'signal'> {
  container: string;
  command: readonly string[];
  /** Of what is in the result. */
  maxBytes: number;
  /** Standard input; the command gets none without it. */
  stdin?: AsyncIterable<Uint8Array>;
  /** Takes standard output, which is not in the result then. */
  stdout?: Writable;
}

/**
 * Runs it and waits for its end. client-node's `Exec` cannot be told to give
 * up a handshake, and keeps to itself why the API server refuses one.
 */
export function execCommand(
  connection: Connection,
  exec: ExecCommand,
): Promise<ContainerResult> {
  const { cluster, signal, maxBytes, stdin, stdout } = exec;
  const output = new ExecOutput(maxBytes, stdout);
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(execUrl(connection, exec), PROTOCOLS, {
      headers: connection.headers,
      ...connection.tls,
      maxPayload: maxBytes + FRAME_MARGIN,
      perMessageDeflate: false,
    });
    const fail = (error: unknown) => {
      reject(unreachableError(error, cluster));
      socket.terminate();
    };
    const onAbort = () => fail(signal.reason);
    signal.addEventListener('abort', onAbort);
    socket.on('unexpected-response', (_request, response) => {
      errorFromResponse(response, exec).then(fail, fail);
    });
    socket.on('open', () => {
      if (stdin) sendInput(socket, stdin).catch(fail);
    });
    socket.on('message', data => {
      try {
        if (output.add(frameToBuffer(data))) return;
        socket.pause();
        stdout?.once('drain', () => socket.resume());
      } catch (error) {
        fail(error);
      }
    });
    socket.on('error', (error: NodeJS.ErrnoException) =>
      fail(
        error.code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH'
          ? output.tooLarge()
          : error,
      ),
    );
    socket.on('close', () => {
      signal.removeEventListener('abort', onAbort);
      try {
        resolve(output.result());
      } catch (error) {
        reject(error);
      }
    });
    if (signal.aborted) onAbort();
  });
}

function execUrl(
  connection: Connection,
  { segments, container, command, stdin }: ExecCommand,
): URL {
  const url = webSocketUrl(connection, segments, {
    container,
    ...(stdin && { stdin: 'true' }),
    stdout: 'true',
    stderr: 'true',
  });
  for (const word of command) url.searchParams.append('command', word);
  return url;
}
