import { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { RequestBody } from '../../apiServer/exchange';

/** What is asked of Consul's HTTP API. */
export interface ConsulRequest {
  /** `GET` if left out. */
  method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Below `/v1`, each segment checked by the caller. */
  path: readonly string[];
  query?: Readonly<Record<string, string>>;
  body?: RequestBody;
}

/** An answer whose body is still to be read. */
export type ConsulResponse = Readable &
  Pick<IncomingMessage, 'statusCode' | 'headers'>;

/** The HTTP API of one server, by whichever way leads there. */
export type ConsulApi = <T>(
  request: ConsulRequest,
  take: (response: ConsulResponse) => Promise<T>,
) => Promise<T>;
