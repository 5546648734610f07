import { Exchange } from './Exchange';

/**
 * Parses the body. For invalid JSON, responds with 400 and returns undefined.
 */
export function readJson(exchange: Exchange): any {
  try {
    return JSON.parse(Buffer.from(exchange.request.body).toString('utf8'));
  } catch (error) {
    exchange.text(400, `Request decode failed: ${(error as Error).message}`);
    return undefined;
  }
}
