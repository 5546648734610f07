import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { Writable } from 'node:stream';
import { WebSocket } from 'ws';
import { UpstreamRequest } from './ApiServerClient';
import { frameToBuffer } from './body';
import { Connection } from './connection';
import { errorFromResponse } from './errors';
import { unreachableError } from './exchange';
import { ExecOutput } from './ExecOutput';
import { webSocketUrl } from './paths';

const STDIN = 0;
/** Only v5 of the protocol has it: the channel that it names is at its end. */
const CLOSE = 255;

/** As kubectl sends it; API servers take no frames of any size. */
const FRAME_BYTES = 32 * 1024;

/**
 * Gives a command its standard input, no faster than it is taken. Throws where
 * the input breaks off: the command must not take what came for the whole.
 */
async function sendInput(
  socket: WebSocket,
  input: AsyncIterable<Uint8Array>,
): Promise<void> {
  if (socket.protocol !== 'v5.channel.k8s.io') {
    throw new GatewayError(
      'server-error',
      "Sending data to a container requires Kubernetes 1.30 or newer: this API server cannot close a command's stdin. Run this step manually.",
    );
  }
  for await (const chunk of input) {
    for (let at = 0; at < chunk.length; at += FRAME_BYTES) {
      await send(socket, STDIN, chunk.subarray(at, at + FRAME_BYTES));
      // The command has ended without reading on; its exit code says why.
      if (socket.readyState !== WebSocket.OPEN) return;
    }
  }
  await send(socket, CLOSE, Buffer.of(STDIN));
}

function send(
  socket: WebSocket,
  channel: number,
  data: Uint8Array,
): Promise<void> {
  return new Promise(resolve =>
    socket.send(Buffer.concat([Buffer.of(channel), data]), () => resolve()),
  );
}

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
