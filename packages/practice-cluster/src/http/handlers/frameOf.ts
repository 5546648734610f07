import { RawData } from 'ws';

/** A WebSocket's message as one buffer. */
export function frameOf(data: RawData): Buffer {
  if (Array.isArray(data)) return Buffer.concat(data);
  return Buffer.isBuffer(data) ? data : Buffer.from(data);
}
