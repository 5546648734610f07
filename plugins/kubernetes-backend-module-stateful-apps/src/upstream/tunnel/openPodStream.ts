import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { WebSocket } from 'ws';
import { CredentialUse } from '../../config/CredentialSource';
import { Connection } from '../../apiServer/connection';
import { errorFromResponse } from '../failureOf';
import { unreachableError } from '../unreachable';
import { webSocketUrl } from '../webSocketUrl';
import { PodStream } from '../../consul/tunnel/PodStream';

const PROTOCOL = 'v4.channel.k8s.io';
/** Above what TLS and Kubernetes put into one frame. */
const MAX_FRAME_BYTES = 1024 * 1024;

/** A port of a pod. */
export interface PodPort {
  cluster: ClusterDetails;
  namespace: string;
  pod: string;
  port: number;
  /** The credential to name in errors. Default: `probe`. */
  use?: CredentialUse;
}

/**
 * Opens Kubernetes' port-forward to one port. client-node's `PortForward`
 * cannot be told to give up a handshake, and keeps to itself why the API server
 * refuses one.
 */
export function openPodStream(
  connection: Connection,
  { cluster, namespace, pod, port, use = 'probe' }: PodPort,
  timeoutMs: number,
): Promise<PodStream> {
  const path = ['api', 'v1', 'namespaces', namespace, 'pods', pod];
  const url = webSocketUrl(connection, [...path, 'portforward'], {
    ports: String(port),
  });
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, PROTOCOL, {
      headers: connection.headers,
      ...connection.tls,
      handshakeTimeout: timeoutMs,
      maxPayload: MAX_FRAME_BYTES,
      perMessageDeflate: false,
    });
    const fail = (error: unknown) => {
      reject(unreachableError(error, cluster));
      socket.terminate();
    };
    socket.on('unexpected-response', (_request, response) => {
      errorFromResponse(response, { cluster, use }).then(fail, fail);
    });
    socket.on('error', fail);
    socket.once('open', () => {
      socket.off('error', fail);
      resolve(new PodStream(socket));
    });
  });
}
