import http from 'node:http';
import { Duplex } from 'node:stream';

/** Longer than the 10 s in which the servers of a watched app are asked again. */
const IDLE_MS = 15_000;
/** As many as questions to one server go out at once. */
const MAX_IDLE = 5;

/** A way to one member; requests with the same key share its connections. */
export interface Tunnel {
  key: string;
  open(): Promise<Duplex>;
}

/** Options of a request that goes through a tunnel. */
export interface TunnelRequestOptions extends http.RequestOptions {
  tunnel: Tunnel;
}

/** Sends HTTP through tunnels, and keeps them open between questions that follow each other. */
export class TunnelAgent extends http.Agent {
  constructor() {
    super({ keepAlive: true, maxFreeSockets: MAX_IDLE, timeout: IDLE_MS });
  }

  override getName(options?: object): string {
    return tunnelOf(options).key;
  }

  override createConnection(
    options: http.ClientRequestArgs,
    callback?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    tunnelOf(options)
      .open()
      .then(
        stream => callback?.(null, stream),
        error => callback?.(error, undefined!),
      );
  }
}

/** Node hands the options of a request on as they are. */
function tunnelOf(options: object | undefined): Tunnel {
  return (options as TunnelRequestOptions).tunnel;
}
