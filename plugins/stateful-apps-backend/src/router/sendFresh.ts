import { Response } from 'express';

/** Sends what is true at this moment only. */
export function sendUncached(response: Response, body: object): void {
  response.set('Cache-Control', 'no-store').json(body);
}
