import { WebSocket } from 'ws';
import { ResourceContext } from '../RequestContext';
import { parseExecRequest } from './ExecRequest';
import { ExecSession } from './ExecSession';
import { parsePortForward } from './parsePortForward';
import { PortForwardSession } from './PortForwardSession';

/**
 * WebSocket subresources. Each handler validates the request, throws 4xx with
 * the real API's message, and returns a function that serves the socket.
 */
export const webSocketHandlers: ReadonlyMap<
  string,
  (context: ResourceContext) => (socket: WebSocket) => void
> = new Map([
  [
    'pods/exec',
    (context: ResourceContext) => {
      const request = parseExecRequest(context);
      return (socket: WebSocket) =>
        ExecSession.start(socket, request, context.services.runtime);
    },
  ],
  [
    'pods/portforward',
    (context: ResourceContext) => {
      const request = parsePortForward(context);
      return (socket: WebSocket) =>
        PortForwardSession.start(socket, request, context.services.runtime);
    },
  ],
]);
